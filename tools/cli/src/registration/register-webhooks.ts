import { type WebhookConfiguration, webhookConfigurations } from "@gatewright/kubernetes";
import {
  findPersistentReachabilityError,
  getReachabilityAdvice,
  isProbeRejected,
} from "@gatewright/kubernetes/registration";
import { type ClusterOptions, withCluster } from "../arguments/cluster.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import { type OutputFormat, writeOutput } from "../terminal/output.ts";
import type { Table } from "../terminal/table.ts";
import type { Terminal } from "../terminal/terminal.ts";
import type { RegistrationPlan } from "./plan-registration.ts";
import { type RegisterOptions, register } from "./register.ts";
import { findSharedNamespaceWarning } from "./shared-namespace.ts";

interface Options extends ClusterOptions {
  readonly caFile?: string;
  /** In seconds. */
  readonly timeout: number;
  readonly wait: boolean;
  readonly output: OutputFormat;
}

/** Prints the webhook configurations of a file, without a cluster. */
export async function showWebhooks(terminal: Terminal, plan: RegistrationPlan, output: OutputFormat): Promise<void> {
  const ca = await plan.findCa();
  const caBundle = ca.kind === "pem" ? ca.pem : undefined;
  if (caBundle === undefined) {
    terminal.stderr.write("caBundle is omitted because the CA is stored in a Secret in the cluster\n");
  }
  const items = webhookConfigurations(plan.endpoints, { ...plan.settings, caBundle });
  reportConversions(terminal, plan, "would get");
  return writeConfigurationList(terminal, output, items);
}

/** @throws CommandError if `--ca-file` would have no effect */
export function assertCaFileIsUsed({ isSelfRegistering }: RegistrationPlan, caFile: string | undefined): void {
  if (caFile !== undefined && isSelfRegistering === true) {
    const message = "the server registers its own CA: remove --ca-file, or set registration: false";
    throw new CommandError(message, exitCodes.wrongUsage);
  }
}

/** Registers the webhooks, prints them, and checks that the API server can call them. */
export async function registerWebhooks(
  terminal: Terminal,
  plan: RegistrationPlan,
  options: Options,
  hooks: Pick<RegisterOptions, "assertDeployment" | "onStaleImage"> = {},
): Promise<void> {
  let skipReason: string | undefined;
  const onCheckSkipped = (reason: string) => {
    skipReason = reason;
  };
  const warnings: string[] = [];
  const onWarning = (warning: string) => warnings.push(warning);
  let scope: string | undefined;
  const onCompared = (line: string) => {
    scope = line;
  };
  let namespaceWarning: string | undefined;
  const { registered, reachabilityError } = await withCluster(terminal, options, async (connection, showProgress) => {
    namespaceWarning = await findSharedNamespaceWarning(connection, plan.settings);
    const registerOptions = {
      ...hooks,
      wait: options.wait,
      timeoutSeconds: options.timeout,
      showProgress,
      onCheckSkipped,
      onWarning,
      onCompared,
    };
    const configurations = await register(connection, plan, registerOptions);
    const error = options.wait
      ? await findPersistentReachabilityError(connection, plan.settings, plan.endpoints).catch((thrown: unknown) => {
          if (!isProbeRejected(thrown)) throw thrown;
          onCheckSkipped(thrown.message);
        })
      : undefined;
    return { registered: configurations, reachabilityError: error };
  }).finally(() => {
    // Warn after a failure too, because the user's next step may be to uninstall.
    if (namespaceWarning !== undefined) terminal.stderr.write(`warning: ${namespaceWarning}\n`);
    for (const warning of warnings) terminal.stderr.write(`warning: ${warning}\n`);
  });
  if (scope !== undefined) terminal.stderr.write(`note: ${scope}\n`);
  if (skipReason !== undefined) {
    terminal.stderr.write(`warning: cannot check whether the API server can call the webhooks: ${skipReason}\n`);
  }
  reportConversions(terminal, plan, "has");
  await writeConfigurationList(terminal, options.output, registered);
  if (reachabilityError !== undefined) {
    let advice = getReachabilityAdvice(reachabilityError);
    if (options.caFile !== undefined && reachabilityError.includes("unknown authority")) {
      advice +=
        ". If you're replacing the CA, register both CAs again: pass --ca-file a file with the old and the new one";
    }
    const message = `the webhooks are registered, but the API server cannot call them: ${reachabilityError}\n${advice}. To stop the calls, run gatewright unregister`;
    throw new CommandError(message, exitCodes.rejected);
  }
}

/** Reports on stderr, because the output lists whole objects and only one field of each CRD changes. */
function reportConversions({ stderr }: Terminal, { conversions = [] }: RegistrationPlan, verb: string): void {
  for (const { crd } of conversions) {
    stderr.write(`CustomResourceDefinition ${crd} ${verb} this server as its conversion webhook\n`);
  }
}

function writeConfigurationList(
  terminal: Terminal,
  format: OutputFormat,
  items: readonly WebhookConfiguration[],
): Promise<void> {
  const list = { apiVersion: "v1", kind: "List", items };
  return writeOutput(terminal, format, list, () => createTable(items));
}

function createTable(items: readonly WebhookConfiguration[]): Table {
  return {
    columns: ["KIND", "NAME", "WEBHOOK", "FAILURE POLICY"],
    rows: items.flatMap(({ kind, metadata, webhooks }) =>
      webhooks.map((webhook) => [kind, metadata.name, webhook.name, webhook.failurePolicy]),
    ),
  };
}
