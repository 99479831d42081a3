/** The step of `journey.ts` with a plugin that calls a service in the cluster. */
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createCa, createCertificate } from "@gatewright/core/tls";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { stringify } from "yaml";
import {
  type ConfigChange,
  expectFailure,
  expectStall,
  folder,
  image,
  install,
  namespace,
  run,
  serverLabel,
} from "./installation.ts";

const HOST = "catalog.catalog.svc";

/** An HTTPS service that knows one team, and requires a token. */
const SERVICE_CODE = `
  const read = (name) => fs.readFileSync("/etc/catalog/" + name, "utf8");
  https.createServer({ cert: read("tls.crt"), key: read("tls.key") }, ({ url, headers }, response) => {
    if (headers.authorization !== "Bearer " + read("token")) return response.writeHead(401).end();
    response.end(JSON.stringify({ exists: url === "/teams?name=shop" }));
  }).listen(8080);`;

/** It reviews ConfigMaps, so an outage blocks neither the service's own Pods nor those of the other clients. */
const PLUGIN_CODE = `
  import { definePlugin } from "@gatewright/core";
  const schema = { type: "object", required: ["exists"], properties: { exists: { type: "boolean" } } };
  export default definePlugin({ name: "known-team", services: ["catalog"], validate: {
    on: { "v1/configmaps": ["CREATE"] },
    async handle({ object }, { services, deny }) {
      const { exists } = await services.catalog.json("/teams", { query: { name: object.data?.team ?? "shop" }, schema });
      if (!exists) deny("the team is unknown");
    } } });`;

const addPlugin =
  (port: number, exceptions: object[] = []): ConfigChange =>
  (config) => {
    const catalog = { url: `https://${HOST}:${port}`, tokenFile: "/etc/catalog/token", caFile: "/etc/catalog/ca.crt" };
    config.deployment.volumes = [{ secret: "catalog", path: "/etc/catalog" }];
    config.webhooks["teams.example.com"] = {
      timeoutSeconds: 5,
      plugins: [{ plugin: "./known-team.ts", services: { catalog }, exceptions }],
    };
  };

const create = (team: string, name = team) =>
  `kubectl create configmap ${name} --namespace writes --from-literal team=${team} --dry-run=server`;

/** Whether a connection is refused or times out depends on the mode of kube-proxy. */
const OUTAGE = /service \\?"catalog\\?" (?:cannot be reached|did not answer)/;

/** Starts the service with the Node.js of the server's image, and gives the server its token and its CA. */
async function installService(token: string): Promise<void> {
  const files = { ...(await createCertificate(await createCa(90), [HOST], 90)), token };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const labels = { app: "catalog" };
  const container = {
    name: "catalog",
    image,
    command: ["/nodejs/bin/node", "--eval", SERVICE_CODE],
    readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 },
    volumeMounts: [{ name: "files", mountPath: "/etc/catalog" }],
  };
  const volumes = [{ name: "files", secret: { secretName: "catalog" } }];
  const template = {
    metadata: { labels },
    spec: { containers: [container], volumes, terminationGracePeriodSeconds: 1 },
  };
  const deployment = {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "catalog", namespace: "catalog" },
    spec: { selector: { matchLabels: labels }, template },
  };
  writeFileSync(join(folder, "catalog.yaml"), stringify(deployment));
  await run(`
    kubectl delete namespace catalog --ignore-not-found
    kubectl delete secret catalog --namespace ${namespace} --ignore-not-found
    kubectl create namespace catalog
    kubectl create secret generic catalog --namespace catalog --from-file token --from-file tls.crt --from-file tls.key
    kubectl create secret generic catalog --namespace ${namespace} --from-file token --from-file ca.crt
    kubectl create -f catalog.yaml
    kubectl expose deployment/catalog --namespace catalog --port 443 --target-port 8080
    kubectl rollout status -f catalog.yaml --timeout 180s`);
}

async function expectEnforced(): Promise<void> {
  await run(create("shop"));
  await expectFailure(create("other"), /denied the request.*the team is unknown/);
}

async function expectWrongPortToStall(): Promise<void> {
  await expectStall(addPlugin(444));
  const findFailure = async () =>
    /not ready: plugin known-team failed the self-test: .*/.exec(await run("gatewright status").catch(String))?.[0];
  expect(await waitUntil(findFailure, { what: "a failed self-test", timeoutMs: 180_000 })).to.match(OUTAGE);
  const deployment = `deployment/gatewright --namespace ${namespace}`;
  const replicas = "{.status.replicas} in all, {.status.updatedReplicas} new, {.status.readyReplicas} ready";
  expect(await run(`kubectl get ${deployment} --output jsonpath='${replicas}'`)).to.equal("3 in all, 1 new, 2 ready");
  await expectEnforced();
}

/** Rolls out a wrong port while the service works, and then a policy exception while it's down. */
export async function rollOutWithService(): Promise<void> {
  const token = randomUUID();
  await installService(token);
  writeFileSync(join(folder, "known-team.ts"), PLUGIN_CODE);
  await install(addPlugin(443));
  await expectEnforced();

  await expectWrongPortToStall();

  await run(`
    kubectl scale -f catalog.yaml --replicas 0
    kubectl wait pods --all --namespace catalog --for delete --timeout 60s`);
  await expectFailure(create("shop"), OUTAGE);
  await install(addPlugin(443, [{ namespace: "writes", name: "urgent", reason: "outage", until: "2099-12-31" }]));
  await expectFailure(create("shop"), OUTAGE);
  await run(create("shop", "urgent"));
  const logs = await run(`kubectl logs --namespace ${namespace} --selector ${serverLabel} --tail=-1`);
  expect(logs).to.match(OUTAGE).and.not.include(token);

  await run(`
    kubectl scale -f catalog.yaml --replicas 1
    kubectl rollout status -f catalog.yaml --timeout 180s`);
  await waitUntil(() => run(create("shop")), { what: "the end of the outage" });
  await expectEnforced();

  await install();
  await run(`
    kubectl delete secret catalog --namespace ${namespace}
    kubectl delete namespace catalog`);
}
