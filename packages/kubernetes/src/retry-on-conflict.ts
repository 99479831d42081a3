const MAX_ATTEMPTS = 5;

/** Repeats a read and its write while the write fails with 409, like `RetryOnConflict` in client-go. */
export async function retryOnConflict<T>(readAndWrite: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await readAndWrite();
    } catch (error) {
      if ((error as { status?: unknown }).status !== 409 || attempt === MAX_ATTEMPTS) throw error;
    }
  }
}
