import type { AdmissionRequest } from "@gatewright/core";
import type { Problem } from "./assertions.ts";

/**
 * Returns a problem if a value that a mutator adds in several reviews contains a name or a label of the request. The
 * server cannot see such a change if the mutator makes it before it first adds the value.
 */
export function checkSharedValue(
  { namespace, userInfo, object }: AdmissionRequest,
  path: string,
  value: object,
): Problem | undefined {
  const { name, labels, annotations } = object?.metadata ?? {};
  const texts = [namespace, name, userInfo.username, ...Object.values({ ...labels, ...annotations })];
  const toWords = (text: string) => ` ${text.split(/[^A-Za-z0-9]+/).join(" ")} `;
  const strings: string[] = [];
  JSON.stringify(value, (_key, member: unknown) => {
    if (typeof member === "string") strings.push(toWords(member));
    return member;
  });
  const found = texts.find(
    (text) => text && !/^(?:true|false|\d)$/.test(text) && strings.some((words) => words.includes(toWords(text))),
  );
  if (found === undefined) return undefined;
  return {
    key: "shared value",
    message: `the mutator adds the same value at ${path} in each review, and the value contains "${found}" of this request, which can reach other objects; copy the value with clone() from @gatewright/core, then change and add only the copy`,
  };
}
