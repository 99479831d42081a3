import type { Terminal } from "./terminal.ts";

/** Moves the cursor to the start of the line, and erases the line. */
export const CLEAR_LINE = "\r\u001B[K";

const DEFAULT_DELAY_MS = 1000;
const REDRAW_INTERVAL_MS = 250;
const OBJECTS_PER_UPDATE = 1000;
const MAX_UPDATE_INTERVAL_MS = 5000;

/**
 * Function that shows the current step of a command, such as "waiting for 2 of 3 replicas". The new text replaces the
 * previous one.
 */
export type ShowProgress = (step: string) => void;

/** Returns a function that counts an object. It shows every thousandth count, and more if the objects are slow. */
export function createProgressCounter(show: (count: number) => void, now = () => performance.now()): () => void {
  let count = 0;
  let shownAt = now();
  return () => {
    if (++count % OBJECTS_PER_UPDATE !== 0 && now() - shownAt < MAX_UPDATE_INTERVAL_MS) return;
    shownAt = now();
    show(count);
  };
}

/**
 * Runs `work`, and shows the current step on standard error if the work takes long. On a terminal, the progress is one
 * line that disappears at the end.
 *
 * @param delayMs - delay before progress is shown; 1000 by default
 */
export async function withProgress<T>(
  { stderr, isTTY }: Terminal,
  step: string,
  work: (showProgress: ShowProgress) => Promise<T>,
  delayMs = DEFAULT_DELAY_MS,
): Promise<T> {
  const startedAt = Date.now();
  let currentStep = step;
  let shownStep: string | undefined;
  const show = (): void => {
    if (isTTY.stderr) {
      // `\r` moves to the start of the line. `\u001B[K` erases the rest of a longer old text.
      stderr.write(`\r${currentStep} … ${Math.floor((Date.now() - startedAt) / 1000)} s\u001B[K`);
    } else if (shownStep !== currentStep) {
      // Without a terminal, each step gets its own line.
      stderr.write(`${currentStep} …\n`);
    }
    shownStep = currentStep;
  };
  let redrawTimer: NodeJS.Timeout | undefined;
  const startTimer = setTimeout(() => {
    show();
    if (isTTY.stderr) redrawTimer = setInterval(show, REDRAW_INTERVAL_MS);
  }, delayMs);
  try {
    return await work((nextStep) => {
      currentStep = nextStep;
      if (shownStep !== undefined) show();
    });
  } finally {
    clearTimeout(startTimer);
    clearInterval(redrawTimer);
    if (isTTY.stderr && shownStep !== undefined) stderr.write(CLEAR_LINE);
  }
}
