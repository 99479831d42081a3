/** Runs kubectl commands that exercise each reference plugin, and prints their output. */

import { styleText } from "node:util";
import type { Kinds } from "@gatewright/core";
import { shellQuote } from "@gatewright/core/diagnostics";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { Help } from "commander";
import type { EtcdPods } from "./etcd-pods.ts";

/** The width of the left column, which labels each section with the name of its plugin. */
const LABEL_WIDTH = 19;
const MIN_TEXT_WIDTH = 40;
const MAX_LINE_WIDTH = 120;

/** The boilerplate that kubectl and the API server put before the reason for a denial. */
const DENIAL_PREFIX = /^.*? (?:denied the request|is forbidden): /;

export async function takeTour(plane: ControlPlane, etcd: EtcdPods): Promise<void> {
  // Only the first line of a section has a label.
  let label = "";
  const beginSection = (plugin: string) => {
    label = plugin;
    console.log("");
  };
  const print = (line: string) => {
    console.log(styleText("bold", label.padEnd(LABEL_WIDTH)) + line);
    label = "";
  };
  const show = async (command: string) => {
    const args = command.split(" ");
    print(`$ kubectl ${args.map(shellQuote).join(" ")}`);
    const { exitCode, stdout, stderr } = await plane.kubectl(args);
    const output = `${stdout}${stderr}`.trim().replace(DENIAL_PREFIX, "denied: ");
    for (const line of wrap(output)) {
      console.log(" ".repeat(LABEL_WIDTH) + styleText(exitCode === 0 ? "green" : "red", line));
    }
  };

  // Grant alice and bob all RBAC permissions, so that every denial comes from a plugin.
  await plane.kubectl(["create", "clusterrole", "developer", "--verb=*", "--resource=*.*"]);
  const users = ["--user=alice", "--user=bob"];
  await plane.kubectl(["create", "clusterrolebinding", "developers", "--clusterrole=developer", ...users]);

  beginSection("run-as-nonroot");
  await show("run web --image=nginx:1.29");
  await show("get pod web --output=jsonpath={.spec.securityContext}");
  const root = { spec: { securityContext: { runAsNonRoot: true, runAsUser: 0 } } };
  await show(`run root --image=nginx:1.29 --overrides=${JSON.stringify(root)}`);

  await waitUntil(() => canCreateNamespaces(plane, "alice"), { what: "the permissions of alice", timeoutMs: 120_000 });
  beginSection("namespace-tenancy");
  await show("create namespace team-a --as=alice");
  await show("create configmap mine --namespace=team-a --as=bob");

  await waitUntil(() => isQuotaReady(plane, "team-a"), {
    what: "the quota of team-a",
    timeoutMs: 120_000,
  });
  beginSection("namespace-quota");
  print("The quota allows one ConfigMap besides kube-root-ca.crt:");
  await show("create configmap first --namespace=team-a --as=alice");
  await show("create configmap second --namespace=team-a --as=alice");

  beginSection("etcd-leader-guard");
  const members = await etcd.listMembers();
  const leader = members.find(({ isLeader }) => isLeader);
  const [follower, nextLeader] = members.filter(({ isLeader }) => !isLeader);
  if (!leader || !follower || !nextLeader) throw new Error("etcd needs a leader and two followers for the tour");
  await show(`delete pod ${leader.name} --namespace=etcd`);
  print("A follower can be deleted, and its StatefulSet replaces it:");
  await show(`delete pod ${follower.name} --namespace=etcd`);
  const transferUrl = `${leader.clientUrl}/v3/maintenance/transfer-leadership`;
  const transfer = `curl ${transferUrl} -d '{"targetID":"${nextLeader.id}"}'`;
  console.log(`\nWithout etcdctl, this command makes ${nextLeader.name} the leader:\n  ${transfer}`);
}

/** Asks the API server's authorizer, whose cache lags behind a new role or binding. */
async function canCreateNamespaces(plane: ControlPlane, user: string): Promise<boolean> {
  const body = { spec: { user, resourceAttributes: { verb: "create", resource: "namespaces" } } };
  const response = await plane.request("/apis/authorization.k8s.io/v1/subjectaccessreviews", { body });
  return (response.body as { status: { allowed: boolean } }).status.allowed;
}

/** Returns whether the quota of a new namespace exists, and has counted the ConfigMap that each namespace gets. */
async function isQuotaReady(plane: ControlPlane, namespace: string): Promise<boolean> {
  const response = await plane.request(`/api/v1/namespaces/${namespace}/resourcequotas`);
  const { items } = response.body as { items: Kinds["v1/resourcequotas"][] };
  return items[0]?.status?.used?.["configmaps"] === "1";
}

/** Breaks a text between words, so that its lines fit beside the labels. */
function wrap(text: string): string[] {
  const width = Math.max(
    MIN_TEXT_WIDTH,
    Math.min(process.stdout.columns || MAX_LINE_WIDTH, MAX_LINE_WIDTH) - LABEL_WIDTH,
  );
  return new Help().boxWrap(text, width).split("\n");
}
