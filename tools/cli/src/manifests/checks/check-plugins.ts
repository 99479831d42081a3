/** Looks at the settings and source files of plugins for things that won't work in a cluster. */
import { basename, isAbsolute } from "node:path";
import type { Plugin } from "@gatewright/core";
import { createIssue, type LocatedIssue } from "@gatewright/core/config";
import { listRequirements, NAME_LABEL } from "@gatewright/core/k8s";
import type { ConfigFile } from "@gatewright/server";
import type { InspectedConfigFile } from "@gatewright/server/config";
import { toPluginEntry } from "../../plugin-entry.ts";
import type { Installation, ReportIssue } from "../installation.ts";
import { isLoopback } from "../loopback.ts";
import { isSiblingFile, listModules } from "../plugin-modules.ts";
import { describeUnmountedFile } from "./check-deployment.ts";

/** Advice at the end of error messages about plugin files that cannot be loaded from the server's ConfigMap. */
const ADD_TO_IMAGE_HINT = 'add it to the image and to "exports" in package.json: my-policies/no-latest';

/** Checks that the server can load the plugins in its pods, and that no exception has expired. */
export function checkPlugins({ webhooks, conversions = [] }: ConfigFile, error: ReportIssue, warn: ReportIssue): void {
  const today = new Date().toISOString().slice(0, "2027-01-31".length);
  const checkExceptions = (pointer: string, exceptions: readonly { until: string }[] = []) => {
    for (const [index, { until }] of exceptions.entries()) {
      if (until >= today) continue;
      const message = "the exception has expired: remove it, or set a later date";
      warn(`${pointer}/exceptions/${index}/until`, message);
    }
  };
  const checkSpecifier = (specifier: string, pointer: string) => {
    const isRelative = specifier.startsWith("./") || specifier.startsWith("../");
    if (isRelative && !isSiblingFile(specifier)) {
      error(pointer, `is a file in another folder: move it to the folder of this file, or ${ADD_TO_IMAGE_HINT}`);
    } else if (isAbsolute(specifier) || specifier.startsWith("file:")) {
      warn(pointer, "must have the same path in the image");
    }
  };
  for (const [name, webhook] of Object.entries(webhooks)) {
    checkExceptions(`/webhooks/${name}`, webhook.exceptions);
    for (const [index, { plugin, exceptions }] of webhook.plugins.entries()) {
      checkExceptions(`/webhooks/${name}/plugins/${index}`, exceptions);
      checkSpecifier(plugin, `/webhooks/${name}/plugins/${index}/plugin`);
    }
  }
  for (const [index, specifier] of conversions.entries()) checkSpecifier(specifier, `/conversions/${index}`);
}

/** Matches a URL in JSON. */
const URL_VALUE = /"(https?:\/\/[^"\s]+)"/g;
/** Matches a JSON property that names a file by convention: `file`, `caFile` or `ca_file`, but not `profile`. */
const FILE_PROPERTY = /"(file|\w*(?:File|_file))":"([^"]+)"/g;

/**
 * Finds URLs and files in plugin configurations that the server's pods can't reach. These are only warnings, because a
 * plugin might never call the URL, and the image might contain the file.
 */
export function checkPluginConfigs({ file, options }: InspectedConfigFile): LocatedIssue[] {
  return Object.entries(options.webhooks).flatMap(([name, { plugins }]) =>
    plugins.map(toPluginEntry).flatMap(({ plugin }, index) => {
      const json = stringifyConfig(plugin);
      const messages = [...checkUrls(json), ...checkFilePaths(json, file)];
      return messages.map((message) => createIssue(`/webhooks/${name}/plugins/${index}/config`, message));
    }),
  );
}

/** Returns a plugin's options as JSON, to search them. Returns no text if they're circular or have a BigInt. */
export function stringifyConfig({ config }: Plugin): string {
  try {
    return JSON.stringify(config ?? {}) ?? "";
  } catch {
    // A Standard Schema accepts any value, and a search for warnings must not fail the command.
    return "";
  }
}

function checkUrls(json: string): string[] {
  return [...json.matchAll(URL_VALUE)].flatMap(([, url = ""]) => checkUrl(url) ?? []);
}

/** Returns a warning for a loopback URL. */
export function checkUrl(url: string): string | undefined {
  if (!URL.canParse(url) || !isLoopback(new URL(url).hostname)) return undefined;
  return `in a cluster, ${url} is the server's own pod: use the service's in-cluster address`;
}

/** Returns a warning for a file that no volume provides. */
export function checkFile(path: string | undefined, { deployment }: ConfigFile): string | undefined {
  // The kubelet mounts the ServiceAccount's token and the cluster's CA below `/var/run/secrets`.
  const mounted = ["/var/run/secrets", ...(deployment?.volumes ?? []).map((volume) => volume.path)];
  return path === undefined ? undefined : describeUnmountedFile(path, mounted);
}

function checkFilePaths(json: string, file: ConfigFile): string[] {
  return [...json.matchAll(FILE_PROPERTY)].flatMap(([, key, path = ""]) => {
    const reason = checkFile(path, file);
    return reason === undefined ? [] : `${key}: ${reason}`;
  });
}

/** Finds settings that seem to limit a plugin, but that its reconciler doesn't follow. */
export function checkReconcilerScopes({ options }: InspectedConfigFile): LocatedIssue[] {
  return Object.entries(options.webhooks).flatMap(([name, webhook]) =>
    webhook.plugins.map(toPluginEntry).flatMap(({ plugin, exceptions }, index) => {
      const { reconcile } = plugin.definition;
      if (reconcile === undefined || reconcile.alwaysApply) return [];
      const settings: string[] = [];
      if (exceptions?.length || webhook.exceptions?.length) settings.push("exceptions");
      if (listRequirements(webhook.objectSelector).length > 0) settings.push("objectSelector");
      if (listRequirements(webhook.namespaceSelector).some(({ key }) => key !== NAME_LABEL)) {
        settings.push("the labels in namespaceSelector");
      }
      if (settings.length === 0) return [];
      const message =
        `${settings.join(" and ")} can limit what ${plugin.name} reviews, but not what it reconciles: ` +
        "see docs/reference/reconcile.md#selectors-and-exceptions";
      return createIssue(`/webhooks/${name}/plugins/${index}`, message);
    }),
  );
}

/**
 * Captures the module in `import "m"`, `import … from "m"` and `export … from "m"`. Type imports and exports don't
 * match, because Node removes them.
 */
const IMPORT =
  /^\s*(?:import(?!\s+type\b)(?:[^"';]*?\bfrom)?\s*|export(?!\s+type\b)\s[^"';=(]*?\bfrom\s*)["']([^"']+)["']/gm;
/** Matches the modules that a plugin file can import, such as `node:crypto` and `@gatewright/core/k8s`. */
const ALLOWED_MODULE = /^(?:node:|@gatewright\/core(?:$|\/))/;

/**
 * Finds imports that fail when the server loads a plugin file in its pods. Plugin files can import only
 * `@gatewright/core` and Node's own modules.
 */
export function checkPluginFiles(file: ConfigFile, pluginFiles: Installation["pluginFiles"] = {}): LocatedIssue[] {
  return listModules(file).flatMap(({ specifier, pointer }) => {
    const text = isSiblingFile(specifier) ? (pluginFiles[basename(specifier)] ?? "") : "";
    return [...text.matchAll(IMPORT)]
      .map(([, module = ""]) => module)
      .filter((module) => !ALLOWED_MODULE.test(module))
      .map((module) =>
        createIssue(
          pointer,
          `imports "${module}", but a plugin file can import only @gatewright/core: ${ADD_TO_IMAGE_HINT}`,
        ),
      );
  });
}
