/** A line of `gatewright status`. */
export interface StatusRow {
  readonly subject: string;
  readonly status: "ok" | "warning" | "error" | "unknown";
  readonly details: string;
}

/** Returns the rows of `work`, or a row with the status `unknown` and the error. */
export async function attempt(subject: string, work: () => Promise<StatusRow[]>): Promise<StatusRow[]> {
  try {
    return await work();
  } catch (error) {
    return [{ subject, status: "unknown", details: (error as Error).message }];
  }
}
