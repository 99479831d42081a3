/** Imports undici on demand, and leaves the application's global dispatcher as it is. @internal */
export async function importUndici(): Promise<typeof import("undici")> {
  await import("./load-undici.ts");
  return import("undici");
}
