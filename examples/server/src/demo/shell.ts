import { relative, resolve } from "node:path";
import { shellQuote } from "@gatewright/core/diagnostics";

/** The directory in which the user ran `npm start`. npm changes the working directory to that of the package. */
export const userFolder = process.env["INIT_CWD"] || process.cwd();

/** Formats a path as a shell argument, relative to the user's directory if it's inside it. */
export function formatPath(path: string): string {
  const fromUser = relative(userFolder, path);
  return shellQuote(fromUser.startsWith("..") ? resolve(path) : fromUser);
}
