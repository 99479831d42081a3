import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type ControlPlane, startControlPlane } from "@gatewright/testing/control-plane";
import { formatTable } from "../markdown.ts";
import { REPOSITORY } from "../other-checkout.ts";
import { formatMedianAndRange, median } from "../statistics.ts";
import { toCommand } from "./jobs.ts";
import { createConfig, createTenants } from "./lifecycle-input.ts";
import { measureProcess } from "./measure-process.ts";

/** The user of the measured commands. The API server's audit log has only this user's calls. */
const USER = "bench";

interface Job {
  readonly name: string;
  readonly description: string;
  readonly args: readonly string[];
  readonly config: object;
  readonly tenants: number;
  /** Text that a complete run prints. */
  readonly expected: string;
}

// In ascending order, because the jobs share a cluster, and tenants stay.
const JOBS: readonly Job[] = [...[1, 100].map(createDeployJob), ...[50, 5000].map(createUninstallJob)];

export interface LifecycleOptions {
  /** Selects the jobs whose whole names match this regular expression. */
  readonly filter: string | undefined;
  readonly rounds: number;
  log(line: string): void;
}

/** Measures `deploy --dry-run` and `uninstall` as whole processes, against a real kube-apiserver. */
export async function benchLifecycle(folder: string, { filter, rounds, log }: LifecycleOptions): Promise<string> {
  const pattern = new RegExp(`^(?:${filter ?? ".*"})$`);
  const jobs = JOBS.filter(({ name }) => pattern.test(name));
  if (jobs.length === 0) throw new Error(`No job matches. Choose from: ${JOBS.map(({ name }) => name).join(", ")}.`);
  const auditLog = join(folder, "audit.log");
  const auditPolicy = join(folder, "audit-policy.json");
  const rules = [{ level: "Metadata", users: [USER], omitStages: ["RequestReceived"] }];
  writeFileSync(auditPolicy, JSON.stringify({ apiVersion: "audit.k8s.io/v1", kind: "Policy", rules }));
  await using plane = await startControlPlane({
    controllerManager: false,
    users: { [USER]: ["system:masters"] },
    apiServerArgs: [`--audit-policy-file=${auditPolicy}`, `--audit-log-path=${auditLog}`],
    log,
  });
  const countCalls = (): number => readFileSync(auditLog, "utf8").split("\n").length;
  const rows: string[][] = [];
  for (const job of jobs) {
    const samples: { cpu: number; wall: number; calls: number }[] = [];
    for (let round = 1; round <= rounds; round++) {
      log(`${job.name}: round ${round} of ${rounds}`);
      await install(plane, job, folder);
      const callsBefore = countCalls();
      const started = performance.now();
      const command = toCommand(REPOSITORY, ...job.args, "--kubeconfig", plane.kubeconfigFor(USER));
      const { seconds, exitCode, stdout, stderr } = measureProcess(command, folder);
      const wall = (performance.now() - started) / 1000;
      if (exitCode !== 0 || !stdout.includes(job.expected)) {
        throw new Error(`The job ${job.name} did not complete:\n${stdout.slice(-1000)}${stderr.slice(-1000)}`);
      }
      samples.push({ cpu: seconds, wall, calls: countCalls() - callsBefore });
    }
    rows.push([
      job.description,
      formatMedianAndRange(samples.map(({ cpu }) => cpu)),
      formatMedianAndRange(samples.map(({ wall }) => wall)),
      median(samples.map(({ calls }) => calls)).toFixed(0),
    ]);
  }
  return formatTable("Deploy and uninstall", ["Job", "CPU time (s)", "Wall time (s)", "API calls"], rows);
}

async function install(plane: ControlPlane, { name, config, tenants }: Job, folder: string): Promise<void> {
  writeFileSync(join(folder, "gatewright.yaml"), JSON.stringify(config));
  const [node = "", ...args] = toCommand(REPOSITORY, "manifests");
  const input = execFileSync(node, args, { cwd: folder, encoding: "utf8", stdio: "pipe" });
  const { exitCode, stderr } = await plane.kubectl(["apply", "--server-side", "-f", "-"], { input });
  if (exitCode !== 0) throw new Error(`Cannot install the server of ${name}: ${stderr}`);
  await createTenants(plane, `${name}-system`, tenants);
}

function createDeployJob(webhooks: number): Job {
  const name = `deploy-${webhooks}`;
  return {
    name,
    description: `\`deploy --dry-run\`, ${webhooks} ${webhooks === 1 ? "webhook" : "webhooks"}`,
    args: ["deploy", "--dry-run"],
    config: createConfig(name, webhooks, { plugin: "@gatewright/plugin-run-as-nonroot" }),
    tenants: 0,
    expected: "up to date",
  };
}

function createUninstallJob(tenants: number): Job {
  const name = `uninstall-${tenants}`;
  const plugin = { plugin: "@gatewright/plugin-namespace-tenancy", config: { allowedNames: ["team-*"] } };
  return {
    name,
    description: `\`uninstall\`, ${tenants.toLocaleString("en")} namespaces with namespace-tenancy`,
    args: ["uninstall", "--yes"],
    config: createConfig(name, 1, plugin),
    tenants,
    expected: `delete  ${tenants} Roles`,
  };
}
