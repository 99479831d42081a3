const PLACEHOLDER = "<your reason>";
const ANY_LETTER = /\p{L}/u;

export function describeAcceptance(key: string): string {
  return `If this is intended, add to the suite: acceptedFindings: { ${JSON.stringify(key)}: "${PLACEHOLDER}" }`;
}

/** Returns an error message for each entry of `acceptedFindings` that matches no reported key, or has no reason. */
export function validateAcceptedFindings(
  accepted: Readonly<Record<string, unknown>>,
  reported: ReadonlySet<string>,
): string[] {
  return Object.entries(accepted).flatMap(([key, reason]) => {
    const entry = `acceptedFindings[${JSON.stringify(key)}]`;
    if (!reported.has(key)) {
      const known = [...reported].map((other) => JSON.stringify(other)).join(", ");
      return `${entry} matches no finding. Remove it${known && `, or use one of these keys: ${known}`}`;
    }
    const hasReason = typeof reason === "string" && ANY_LETTER.test(reason) && reason !== PLACEHOLDER;
    return hasReason ? [] : `${entry} has no reason. Explain why this is intended`;
  });
}
