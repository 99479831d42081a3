import { relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { type Server, serve } from "@gatewright/core";
import { loadConfigFile } from "gatewright";

const HELP = `Usage: [PORT=8443] npm start -- [--config FILE] [--kubeconfig FILE] [--context NAME] [--help]
  --config FILE      configuration file; by default examples/server/gatewright.yaml, or
                     examples/server/cluster/gatewright.yaml with --kubeconfig or --context
  --kubeconfig FILE  kubeconfig of the cluster, for plugins that need one; overrides the file
  --context NAME     context of the kubeconfig; by default the current one
PORT overrides the port of the file.
`;
const ALONE = "gatewright.yaml";
const WITH_CLUSTER = "cluster/gatewright.yaml";
const NOT_YET_CALLED = `The cluster does not call this server yet. To register the webhooks, see examples/server/README.md
`;
const NEED_CLUSTER = `These plugins need a cluster, and do not run: namespace-tenancy, namespace-quota. To run them with your cluster:
  npm start -- --kubeconfig ~/.kube/config    (see examples/server/README.md)
The plugin etcd-leader-guard needs an etcd cluster: see examples/server/etcd/README.md
`;
const SAMPLES = { mutate: ["defaults", "override"], validate: ["conflict"] };

// npm runs a script in the folder of its package. INIT_CWD is the folder of the user.
const userFolder = process.env["INIT_CWD"] || process.cwd();
const ownFile = (path: string) => fileURLToPath(new URL(`../${path}`, import.meta.url));

const importPlugin = (name: string) => import(name);

try {
  const text = { type: "string" } as const;
  const options = {
    config: text,
    kubeconfig: text,
    context: text,
    help: { type: "boolean" },
  } as const;
  const { help, ...given } = parseArgs({ options }).values;
  if (help) process.stdout.write(HELP);
  else await start(given);
} catch (error) {
  // Removes Node's advice about positional arguments, which this command does not take.
  const [message] = (error as Error).message.split(" To specify a positional", 1);
  process.stderr.write(`${message}\n`);
  process.exitCode = 1;
}

interface Given {
  config?: string | undefined;
  kubeconfig?: string | undefined;
  context?: string | undefined;
}

async function start({ config, kubeconfig, context }: Given): Promise<void> {
  const { PORT = "" } = process.env;
  if (!/^\d*$/.test(PORT) || Number(PORT) > 65_535) {
    throw new Error(`PORT must be a number from 0 to 65535, not "${PORT}"`);
  }
  const outside = kubeconfig !== undefined || context !== undefined;
  const own = ownFile(outside ? WITH_CLUSTER : ALONE);
  const file = config === undefined ? own : resolve(userFolder, config);
  const options = await loadConfigFile(file, { importPlugin });
  if (PORT !== "") options.port = Number(PORT);
  if (outside) {
    options.cluster = async () => {
      const { connectCluster } = await import("@gatewright/kubernetes");
      return connectCluster({
        ...(kubeconfig === undefined ? {} : { kubeconfig: resolve(userFolder, kubeconfig) }),
        ...(context === undefined ? {} : { context }),
      });
    };
  }
  const server = await serve(options);
  if (server === undefined) return;
  const more =
    file === ownFile(ALONE) ? NEED_CLUSTER : file === ownFile(WITH_CLUSTER) ? NOT_YET_CALLED : "";
  process.stdout.write(`${greeting(server, options.metrics?.host)}${more}Press Ctrl-C to stop.\n`);
}

function greeting({ url, caFile, metricsPort, endpoints }: Server, metricsHost = "127.0.0.1") {
  const lines = [`Gatewright listens on ${url}`];
  for (const { path, plugins } of endpoints) lines.push(`  ${path}: ${plugins.join(", ")}`);
  if (caFile !== undefined) lines.push(`  CA file: ${formatPath(caFile)}`);
  if (metricsPort) lines.push(`  metrics: http://${metricsHost}:${metricsPort}/metrics`);
  const curl = `curl -H 'Content-Type: application/json'${caFile ? ` --cacert ${formatPath(caFile)}` : ""}`;
  // The samples are Pods.
  const forPods = endpoints.filter(({ plugins }) => plugins.includes("run-as-nonroot"));
  if (forPods.length > 0) lines.push("Try it from another terminal:");
  for (const { phase, path } of forPods) {
    for (const sample of SAMPLES[phase].map((name) =>
      formatPath(ownFile(`reviews/${name}.json`)),
    )) {
      lines.push(`  ${curl} -d @${sample} ${url}${path}`);
    }
  }
  return `${lines.join("\n")}\n`;
}

/** Returns a path for a shell in the user's folder, with quotes if needed. */
function formatPath(path: string): string {
  const fromUser = relative(userFolder, path);
  const short = fromUser.startsWith("..") ? resolve(path) : fromUser;
  return /^[\w./-]+$/.test(short) ? short : `'${short.replaceAll("'", "'\\''")}'`;
}
