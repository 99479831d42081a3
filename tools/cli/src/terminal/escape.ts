/**
 * Makes untrusted text safe to print on one line. Replaces control and invisible characters with spaces, and breaks up
 * CI logging commands: GitHub Actions runs `::command::` at the start of a line and `##[command]` anywhere, and Azure
 * Pipelines runs `##vso[command]`.
 */
export const oneLine = (text: string): string =>
  text
    .replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu, " ")
    .replace(/^(\s*:)(?=:.*::)/, "$1 ")
    .replaceAll(/##(?=\w*\[)/g, "# #");

/** Returns a value as JSON with a trailing newline, and escapes CI logging commands in it (see `oneLine`). */
export const formatJson = (value: unknown): string =>
  `${JSON.stringify(value, null, 2).replaceAll(/(##\w*)\[/g, String.raw`$1\u005b`)}\n`;
