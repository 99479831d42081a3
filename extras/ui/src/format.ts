const MAX_TEXT_LENGTH = 2000;

/** Shortens a long text, such as a message that contains a whole object. Browsers need seconds for such lines. */
export const shorten = (text: string) =>
  text.length > MAX_TEXT_LENGTH
    ? `${text.slice(0, MAX_TEXT_LENGTH)}… (${text.length - MAX_TEXT_LENGTH} more characters)`
    : text;

/** Formats a duration: `0.4 ms`, `12 ms`, `10 s`. */
export function formatDuration(milliseconds: number): string {
  if (milliseconds >= 1000) return `${Number((milliseconds / 1000).toFixed(1))} s`;
  return `${Number(milliseconds.toFixed(milliseconds < 10 ? 1 : 0))} ms`;
}

/** Formats the time of day in the browser's time zone: `14:03:38`. */
export const formatTimeOfDay = (time: string) => new Date(time).toLocaleTimeString("en-GB");
