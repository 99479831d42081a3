const STALLED_ROLLOUT = "the rollout is not complete";

/**
 * Adapts a script that ends with `gatewright deploy` to a control plane without nodes. The command applies its objects,
 * but no replica starts, so the script succeeds only if the command fails for that reason. `cluster/journey.ts` runs it
 * to its end.
 *
 * @param separator - what precedes the command's flags, such as the `--` of `npm run`
 */
export function deployWithoutNodes(script: string, separator = ""): string {
  return `{ output=$(exec 2>&1\n${script.trim()} ${separator} --timeout 0) || true; echo "$output"
    case "$output" in *"${STALLED_ROLLOUT}"*) ;; *) false ;; esac; }`;
}
