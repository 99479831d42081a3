import { Environment } from "@marcbachmann/cel-js";
import type { MatchCondition } from "./admission-hooks.ts";
import type { Request } from "./request.ts";

/**
 * Answer `yes`, `no` or `maybe`. The answer is `maybe` if it depends on unknown data, such as the object's spec or a
 * user's permissions.
 */
export type TriState = "yes" | "no" | "maybe";

const environment = new Environment({
  unlistedVariablesAreDyn: true,
  enableOptionalTypes: true,
  homogeneousAggregateLiterals: false,
});

/** Value of the CEL variable `authorizer` in match conditions. */
class Authorizer {
  readonly isAuthorized: boolean | undefined;

  constructor({ groups, isAuthorized }: Request) {
    // RBAC is not evaluated, so by default only the permissions of administrators are known.
    this.isAuthorized = groups.includes("system:masters") || isAuthorized;
  }
}

environment.registerType("Authorizer", Authorizer);
environment.registerVariable("authorizer", "Authorizer");
// k8s.io/apiserver/pkg/cel/library/authz.go
for (const method of ["group", "resource", "subresource", "namespace", "name", "path", "check"]) {
  environment.registerFunction(`Authorizer.${method}(string): Authorizer`, (of: Authorizer) => of);
}
environment.registerFunction("Authorizer.allowed(): bool", ({ isAuthorized }: Authorizer) => {
  if (isAuthorized !== undefined) return isAuthorized;
  throw new Error("the RBAC rights of the requesting user are unknown");
});

/** Matches the parts of a CEL expression that read only known data of an object, such as `object.metadata.name`. */
const KNOWN_OF_OBJECTS = /\b(?:object|oldObject)(?:\.metadata(?:\.(?:name|namespace|labels)\b|\s*\))|\s*[!=]= *null)/g;
const OBJECT = /\b(?:object|oldObject)\b/g;
const OF_OBJECTS = /\b(?:object|oldObject|namespaceObject|params|variables)\b/;

const programs = new Map<string, ReturnType<Environment["parse"]>>();

/** Parses a CEL expression, and caches the result. Throws if the expression is invalid. */
function compiled(expression: string): ReturnType<Environment["parse"]> {
  let program = programs.get(expression);
  if (program === undefined) {
    program = environment.parse(expression);
    programs.set(expression, program);
  }
  return program;
}

/** Names of the admission request fields that some requests do not have. */
const SOMETIMES = ["subResource", "requestSubResource", "namespace", "name"];

/** Returns `yes` if all match conditions are true for a request, `no` if one is false, and otherwise `maybe`. */
export function evaluateMatchConditions(conditions: readonly MatchCondition[], request: Request): TriState {
  let answer: TriState = "yes";
  for (const { expression } of conditions) {
    const held = holds(expression, request);
    // One false condition is enough, even if other conditions fail (KEP-3716).
    if (held === "no") return "no";
    if (held === "maybe") answer = "maybe";
  }
  return answer;
}

/** Returns the name of a field, such as `namespace`, that a match condition reads but the request does not have. */
export function missingField(expression: string, request: Request): string | undefined {
  try {
    compiled(expression)(getVariables(request));
    return undefined;
  } catch (error) {
    const key = /^No such key: (\w+)/.exec(error instanceof Error ? error.message : "")?.[1];
    return key !== undefined && SOMETIMES.includes(key) && expression.includes(`request.${key}`) ? key : undefined;
  }
}

function holds(expression: string, request: Request): TriState {
  const known = request.object === undefined ? KNOWN_OF_OBJECTS : OBJECT;
  if (OF_OBJECTS.test(expression.replaceAll(known, ""))) return "maybe";
  try {
    const result: unknown = compiled(expression)(getVariables(request));
    return result === true ? "yes" : result === false ? "no" : "maybe";
  } catch {
    return "maybe";
  }
}

/** Returns the variables of match conditions, such as `request` and `object`. */
function getVariables(given: Request): Record<string, unknown> {
  const { operation, group, version, resource, subresource, name } = given;
  const namespace = group === "" && resource === "namespaces" ? name : given.namespace;
  const metadata = {
    name,
    ...(given.namespace !== "" && { namespace }),
    ...(given.labels !== undefined && { labels: given.labels }),
  };
  const object = given.object ?? (given.labels === undefined ? {} : { metadata });
  const oldObject = given.oldObject ?? object;
  const kind = given.kind === undefined ? undefined : { group, version, kind: given.kind };
  return {
    // Like the API server, this leaves out empty fields of the request (`omitempty` in `admission/v1`). Without `kind`,
    // the result of an expression that reads `kind` is unknown.
    request: {
      operation,
      ...(kind !== undefined && { kind, requestKind: kind }),
      resource: { group, version, resource },
      requestResource: { group, version, resource },
      ...(subresource !== "" && { subResource: subresource, requestSubResource: subresource }),
      ...(namespace !== "" && { namespace }),
      ...(name !== "" && { name }),
      dryRun: false,
      userInfo: { username: given.username, groups: given.groups },
    },
    authorizer: new Authorizer(given),
    object: operation === "DELETE" ? null : object,
    oldObject: operation === "UPDATE" || operation === "DELETE" ? oldObject : null,
  };
}
