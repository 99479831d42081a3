/**
 * Generates `packages/kubernetes-types/src` from a real kube-apiserver: `npm run generate types`. In the folder
 * `kubernetes-types`, `openapi.ts` reads the API, and `schema-files.ts` and `kinds-file.ts` create the files.
 * `shapes-file.ts` creates the simulator's table of fields, and needs `go` to read the source of Kubernetes.
 */
import { writeFileSync } from "node:fs";
import { fetchServedApi } from "./kubernetes-types/fetch-served-api.ts";
import { generateShapesFile, SHAPES_FILE } from "./kubernetes-types/shapes-file.ts";
import {
  generateFiles,
  readGeneratedFiles,
  replaceGeneratedFiles,
  TYPES_FOLDER,
} from "./kubernetes-types/write-files.ts";

const api = await fetchServedApi();
writeFileSync(SHAPES_FILE, generateShapesFile(api));
const files = generateFiles(api, readGeneratedFiles(TYPES_FOLDER));
replaceGeneratedFiles(TYPES_FOLDER, files);
console.log(`${files.size} files written to ${TYPES_FOLDER}`);
