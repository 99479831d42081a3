/** Returns whether a configuration file is TypeScript or JavaScript, and not YAML. */
export function isModule(path: string): boolean {
  return /\.[cm]?[jt]s$/.test(path);
}
