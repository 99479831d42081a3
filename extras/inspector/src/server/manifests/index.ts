/** Turns the YAML that users enter into admission requests, with the simulator. */
export { editRequest } from "./edit-request.ts";
export { explainManifest, explainRecorded } from "./explain.ts";
