/**
 * The parts of a resource's name such as `apps/v1/deployments/scale`: API group, version, resource and subresource.
 * @internal
 */
export interface ResourceParts {
  /** The API group; `""` is the core group. */
  readonly group: string;
  readonly version: string;
  /** Plural name in lower case: `pods`. */
  readonly resource: string;
  /** Subresource such as `status`; undefined for the resource itself. */
  readonly subresource: string | undefined;
}

const VERSION = "v[1-9]\\d*(?:(?:alpha|beta)[1-9]\\d*)?";
// Custom groups, which contain a dot, also use versions such as `v1beta`, `v1p1beta1` and `v1api20200601`. A CRD allows
// any DNS label, but we require `v` and a digit, so that `example.com/widgets/status` is rejected for lacking a
// version.
const CUSTOM_VERSION = "(?<=\\.[^/]*/)v\\d[-a-z0-9]*";
const NAME = "[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?|\\*";
// A group can't look like a version, so `v1/*/status` parses as a subresource in the core group.
const GROUP = `(?!${VERSION}/)(?:${NAME})`;
/** Captures `[group/]version/resource[/subresource]`. */
const RESOURCE_PATTERN = new RegExp(
  `^(?:(${GROUP})/)?(${VERSION}|${CUSTOM_VERSION}|\\*)/(${NAME})(?:/(${NAME}))?$`,
  "i",
);

/**
 * Parses the name of a resource, such as `v1/pods`, `apps/v1/deployments` or `v1/namespaces/status`. Returns undefined
 * if the name is not valid.
 * @internal
 */
export function parseResourceKey(key: string): ResourceParts | undefined {
  return /[*A-Z]/.test(key) ? undefined : parseResourcePattern(key);
}

/** Like `parseResourceKey`, but also accepts uppercase letters and wildcards, as in `apps/v1/*`. */
export function parseResourcePattern(key: string): ResourceParts | undefined {
  const [, group = "", version, resource, subresource] = RESOURCE_PATTERN.exec(key) ?? [];
  return version === undefined || resource === undefined ? undefined : { group, version, resource, subresource };
}

/**
 * Splits a resource key without a subresource, such as `apps/v1/deployments`. Unlike `parseResourceKey`, it accepts any
 * version name.
 * @internal
 */
export function splitResourceKey(key: string): { group: string; version: string; resource: string } {
  const [resource = "", version = "", group = ""] = key.split("/").toReversed();
  return { group, version, resource };
}

/** Returns an `apiVersion` such as `apps/v1`, or `v1` for the core group. @internal */
export function toApiVersion(group: string, version: string | undefined): string {
  return [group, version].filter(Boolean).join("/");
}

/** Returns the name of a resource, such as `apps/v1/deployments`. The reverse of `parseResourcePattern`. */
export function formatResourceKey({ group, version, resource, subresource }: ResourceParts): string {
  return [group, version, resource, subresource].filter(Boolean).join("/");
}

/** Returns the key of the parent resource: `v1/namespaces` for `v1/namespaces/status`. Returns other keys unchanged. */
export function stripSubresource(key: string): string {
  const { subresource } = parseResourceKey(key) ?? {};
  return subresource === undefined ? key : key.slice(0, -subresource.length - 1);
}

/** An RBAC rule in a ClusterRole that allows verbs such as `get` for one resource. */
export interface PolicyRule {
  /** The API group; `""` is the core group. */
  readonly apiGroups: readonly [string];
  /** Resource, or subresource such as `namespaces/status`. */
  readonly resources: readonly [string];
  readonly verbs: readonly string[];
  /**
   * Names of the objects to which the rule applies.
   * @default all objects
   */
  readonly resourceNames?: readonly string[];
}
