import { relative, resolve } from "node:path";

/** The directory in which the user ran `npm start`. npm changes the working directory to that of the package. */
export const userFolder = process.env["INIT_CWD"] || process.cwd();

/** Matches a word in which no character has a special meaning for a shell. zsh expands a leading `=`. */
const SAFE_WORD = /^(?!=)[\w./:=-]+$/;

/** Quotes a shell argument if necessary. */
export function quote(word: string): string {
  return SAFE_WORD.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/** Formats a path as a shell argument, relative to the user's directory if it's inside it. */
export function formatPath(path: string): string {
  const fromUser = relative(userFolder, path);
  return quote(fromUser.startsWith("..") ? resolve(path) : fromUser);
}
