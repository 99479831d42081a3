/** The parts of a request that the page's review and an exported project's command have in common. */
import type { State } from "./state.ts";

export const getNamespace = ({ namespace }: State): string => namespace.trim() || "default";

/** Returns undefined if both fields are empty, so that the review uses an administrator. */
export function getUserInfo({ user, groups }: State): { username: string; groups: string[] } | undefined {
  const groupNames = groups
    .split(",")
    .map((group) => group.trim())
    .filter(Boolean);
  if (user.trim() === "" && groupNames.length === 0) return undefined;
  return {
    username: user.trim() || "user",
    groups: [...new Set([...groupNames, "system:authenticated"])],
  };
}
