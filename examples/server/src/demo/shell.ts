import { relative, resolve } from "node:path";

/** The folder in which the user has typed `npm start`. npm runs a script in the folder of its package. */
export const userFolder = process.env["INIT_CWD"] || process.cwd();

/** Returns a word for a shell, with quotes if it needs them. */
export function quote(word: string): string {
  return /^[\w./:=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/** Returns a path for a shell in the user's folder. */
export function formatPath(path: string): string {
  const fromUser = relative(userFolder, path);
  return quote(fromUser.startsWith("..") ? resolve(path) : fromUser);
}
