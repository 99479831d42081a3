/** Converts between the inputs of a form and the server's API. */
import type { UserInfo } from "@gatewright/core";
import type { Checked, InputIssue } from "../../src/protocol/api.ts";
import { post } from "../state/connection.ts";
import type { FormValues } from "./draft-store.ts";

type UserValues = Pick<FormValues, "user" | "groups">;

export function toUserValues({ username = "", groups = [] }: UserInfo): UserValues {
  return { user: username, groups: groups.join(", ") };
}

/** Returns the user in a form. Unedited groups stay as they are, because their names can contain a separator. */
export function toUserInfo({ user, groups }: UserValues, original: UserInfo): UserInfo {
  const isEdited = groups !== toUserValues(original).groups;
  return { ...original, username: user, ...(isEdited && { groups: groups.split(/[\s,]+/).filter(Boolean) }) };
}

/**
 * Sends the user's input to a route that checks it.
 *
 * @throws Error, which is also an `InputIssue`
 */
export async function postInput<Result>(path: string, body: object): Promise<Result> {
  const checked = await post<Checked<Result>>(path, body);
  if ("result" in checked) return checked.result;
  throw Object.assign(new Error(), checked.issue) satisfies InputIssue;
}
