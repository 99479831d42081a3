import { generateKeyPairSync } from "node:crypto";
import { mock } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { CRD_NAME, widgetCrd } from "../../../core/test/widgets.ts";
import { endpoint } from "../../test/endpoints.ts";
import { DEPLOYMENTS, untilCurrent } from "../../test/installation.ts";
import { NAMESPACE, type RealInstallation, startRealInstallation } from "../../test/real-installation.ts";
import {
  issueCertificate,
  readRegistered,
  startTestRegistration,
  type TestRegistration,
  untilRegistered,
} from "../../test/registering.ts";
import { connectCluster } from "../client/connect-cluster.ts";
import { CRDS, type LiveCrd } from "../registration/conversion-webhooks.ts";
import { readConfigurations, removeConfigurations } from "../registration/write-configurations.ts";

const PATH = "/apis/admissionregistration.k8s.io/v1";
/** Longer than a cache counts as current without its watch. */
const CACHE_EXPIRY_MS = 2_100;

describe("startRegistration(options, context), on a real API server, while no webhook responds", () => {
  let cluster: RealInstallation;
  let server: TestRegistration;
  before(async () => {
    cluster = await startRealInstallation();
  });
  after(() => cluster?.stop());
  afterEach(() => mock.restoreAll());
  afterEach(() => server?.registration.close());

  const untilBothRegistered = () =>
    untilRegistered(cluster.connection(), "both", ({ mutate, validate }) => mutate && validate);
  const untilGone = async () => {
    await waitUntil(
      async () => {
        for (const kind of ["mutating", "validating"]) {
          const { status } = await cluster.plane.request(`${PATH}/${kind}webhookconfigurations/gatewright`);
          if (status !== 404) return false;
        }
        return true;
      },
      { what: "the configurations to be gone", timeoutMs: 60_000 },
    );
    await waitUntil(cluster.allowsWrites, { what: "the cluster to be free" });
  };
  const kubectl = async (...args: string[]) => {
    const { exitCode, stderr } = await cluster.plane.kubectl(args);
    expect([exitCode, stderr]).to.deep.equal([0, ""]);
  };
  /** Starts a server whose registered webhooks block all requests that are not excluded. */
  const startBlockingServer = async () => {
    await cluster.install();
    server = await cluster.start();
    await untilBothRegistered();
    await waitUntil(async () => !(await cluster.allowsWrites()), { what: "the webhooks to block" });
  };
  const revokeRole = async (kind = "role") => {
    await kubectl("delete", kind, "gatewright", "-n", NAMESPACE);
    const isForbidden = () =>
      cluster
        .connection()
        .get("v1/namespaces", NAMESPACE)
        .then(
          () => false,
          ({ status }) => status === 403,
        );
    await waitUntil(isForbidden, { what: "a 403" });
    // The server can no longer release its Lease, which would delay the next test.
    await kubectl("delete", "leases", "--all", "-n", NAMESPACE);
  };

  it("registers the webhooks with only the permissions of `registrationPolicyRules`, and logs no warnings", async () => {
    await startBlockingServer();
    await untilCurrent(server);
    const loud = server.lines.filter((line) => /^(?:warn|error)/.test(line));
    expect(loud).to.deep.equal([]);
  });

  it("logs each warning of the API server once, although every write repeats it", async () => {
    await cluster.install();
    const name = "warned";
    // The API server warns that it calls no webhook for these.
    const reviews = { apiGroups: ["authentication.k8s.io"], apiVersions: ["v1"], resources: ["tokenreviews"] };
    const onReviews = { rules: [{ ...reviews, operations: ["CREATE" as const] }], allowExclusions: true };
    const connection = await connectCluster({ kubeconfig: cluster.plane.kubeconfig });
    const apply = mock.method(connection, "apply");
    server = await startTestRegistration({
      name,
      connection,
      certificate: await issueCertificate("127.0.0.1"),
      endpoints: [endpoint("a.example.com", "mutate", onReviews), endpoint("a.example.com", "validate", onReviews)],
      url: "https://127.0.0.1:9",
      deployment: { name: "gatewright", namespace: NAMESPACE },
      checkMs: 50,
    });
    try {
      await waitUntil(() => apply.mock.callCount() > 10, { what: "several writes" });
      const warnings = server.lines.filter((line) => line.startsWith("warn: the API server warns"));
      expect(warnings).to.have.lengthOf(2);
      for (const [index, phase] of ["Mutating", "Validating"].entries()) {
        const { warning } = JSON.parse(/\{.*/.exec(warnings[index] ?? "")?.[0] ?? "");
        expect(warning).to.match(RegExp(`^${phase}WebhookConfiguration ${name}: webhooks.*tokenreviews.* is excluded`));
      }
    } finally {
      await server.registration.close();
      await removeConfigurations(connection, name, undefined);
      await connection.close();
    }
  });

  it("publishes no private key from the CA's file, and removes one that is already published", async () => {
    await cluster.install();
    const name = "combined-pem";
    const connection = await connectCluster({ kubeconfig: cluster.plane.kubeconfig });
    // The webhooks of an earlier test would block the CRD.
    await removeConfigurations(connection, "gatewright", undefined);
    await untilGone();
    await connection.create(CRDS, widgetCrd(), { fieldManager: "test" });
    const { cert, ca } = await issueCertificate("127.0.0.1");
    const combined = ca + generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" });
    const start = () =>
      startTestRegistration({
        name,
        connection,
        certificate: { cert, ca: combined },
        endpoints: [endpoint("a.example.com", "mutate"), endpoint("a.example.com", "validate")],
        conversions: [{ crd: CRD_NAME, kind: "Widget", path: "/convert", versions: ["v1alpha1", "v1", "v2"] }],
        url: "https://127.0.0.1:9",
        deployment: { name: "gatewright", namespace: NAMESPACE },
      });
    const readBundles = async () => {
      const { mutate, validate } = await readConfigurations(connection, name);
      const { spec } = (await connection.get(CRDS, CRD_NAME)) as LiveCrd;
      const webhooks = [mutate?.webhooks?.[0], ...(validate?.webhooks ?? [undefined]), spec?.conversion?.webhook];
      return webhooks.map((webhook) => atob(webhook?.clientConfig?.caBundle ?? ""));
    };
    try {
      server = await start();
      await waitUntil(async () => !(await readBundles()).includes(""), { what: "the bundles" });
      expect(new Set(await readBundles())).to.deep.equal(new Set([ca]));

      await server.registration.close();
      for (const [kind, objectName, webhook] of [
        ["mutatingwebhookconfiguration", name, "/webhooks/0"],
        ["validatingwebhookconfiguration", name, "/webhooks/0"],
        ["crd", CRD_NAME, "/spec/conversion/webhook"],
      ] as const) {
        const patch = [{ op: "replace", path: `${webhook}/clientConfig/caBundle`, value: btoa(combined) }];
        await kubectl("patch", kind, objectName, "--type=json", "-p", JSON.stringify(patch));
      }
      server = await start();
      await waitUntil(async () => (await readBundles()).every((pem) => pem === ca), { what: "the key to be gone" });
    } finally {
      await server.registration.close();
      await removeConfigurations(connection, name, undefined);
      await connection.delete(CRDS, CRD_NAME);
      await connection.close();
    }
  });

  it("changes the order of the registered webhooks to the configured order", async () => {
    await startBlockingServer();
    const names = ["z.example.com", "all.example.com", "b.example.com"];
    for (const configured of [names, names.toReversed()]) {
      await server.registration.close();
      server = await cluster.start(configured.map((name) => endpoint(name, "validate")));
      await untilCurrent(server);
      const { validate } = await readRegistered(cluster.connection());
      expect(validate?.webhooks?.map(({ name }) => name)).to.deep.equal([
        ...configured,
        "gatewright.reachable.gatewright.dev",
      ]);
    }
  });

  it("removes a webhook of an earlier version, even if another client has changed this webhook", async () => {
    await cluster.install();
    const [a, b] = ["a.example.com", "b.example.com"].map((name) => endpoint(name, "validate"));
    if (a === undefined || b === undefined) throw new Error("no endpoints");
    server = await cluster.start([a, b]);
    await untilCurrent(server);
    await server.registration.close();
    const theirs = [{ name: "theirs", expression: "true" }];
    const patch = [{ op: "add", path: "/webhooks/1/matchConditions", value: theirs }];
    await kubectl("patch", "validatingwebhookconfiguration", "gatewright", "--type=json", "-p", JSON.stringify(patch));
    server = await cluster.start([a]);
    await untilCurrent(server);
    const { validate } = await readRegistered(cluster.connection());
    expect(validate?.webhooks?.map(({ name }) => name)).to.deep.equal([
      "a.example.com",
      "gatewright.reachable.gatewright.dev",
    ]);
    await kubectl("delete", "validatingwebhookconfiguration", "gatewright");
  });

  describe("if the Service is deleted", () => {
    const startBehindService = async () => {
      server = await cluster.startBehindService();
      await untilCurrent(server);
      await waitUntil(async () => !(await cluster.allowsWrites()), { what: "the webhooks to block" });
    };

    it("fails closed, lets a Service be created, and unregisters with the Deployment, as in Helm's order", async () => {
      await cluster.install();
      await startBehindService();
      await kubectl("delete", "service", "gatewright", "-n", NAMESPACE);
      await server.untilLogged("does not exist: create it");
      // This also allocates an IPAddress, which is cluster-scoped.
      await kubectl("create", "service", "clusterip", "other", "--tcp=443", "-n", NAMESPACE);
      expect(await cluster.allowsWrites()).to.equal(false);
      // The watch of the Deployment outlasts the Role.
      await revokeRole();
      await kubectl("delete", "deployment", "gatewright", "-n", NAMESPACE, "--cascade=foreground");
      await untilGone();
    });

    it("fails closed if the server may not watch its Deployment, until it shuts down without one", async () => {
      await cluster.install();
      const patch = [{ op: "replace", path: "/rules/1/verbs", value: ["get"] }];
      await kubectl("patch", "role", "gatewright", "-n", NAMESPACE, "--type=json", "-p", JSON.stringify(patch));
      await startBehindService();
      expect(server.registration.unready()).to.deep.equal([]);
      await server.untilLogged(`cannot watch the resource; retrying {"resource":"${DEPLOYMENTS}"`);
      await kubectl("delete", "service", "gatewright", "-n", NAMESPACE);
      await server.untilLogged("warn: the Service was deleted");
      expect(await cluster.allowsWrites()).to.equal(false);
      await kubectl("delete", "deployment", "gatewright", "-n", NAMESPACE, "--cascade=foreground");
      await server.registration.close();
      await untilGone();
    });
  });

  it("unregisters the webhooks on uninstall", async () => {
    await startBlockingServer();
    for (const kind of ["clusterrolebinding", "clusterrole"])
      await kubectl("delete", kind, "gatewright", "--ignore-not-found");
    await kubectl("delete", "deployment", "gatewright", "-n", NAMESPACE);
    await untilGone();
    await server.registration.close();
    await untilGone();
  });

  for (const kind of ["role", "rolebinding"]) {
    it(`unregisters the webhooks if an uninstall deletes the ${kind} before the Deployment`, async () => {
      await startBlockingServer();
      await revokeRole(kind);
      await kubectl("delete", "deployment", "gatewright", "-n", NAMESPACE, "--cascade=foreground");
      await server.registration.close();
      await untilGone();
    });
  }

  for (const kind of ["clusterrolebinding", "clusterrole"]) {
    it(`unregisters the webhooks when only the ${kind} is deleted while the server is down`, async () => {
      await startBlockingServer();
      await server.registration.close();
      await untilBothRegistered();
      await kubectl("delete", kind, "gatewright");
      await untilGone();
    });
  }

  for (const alive of [true, false]) {
    it(`unregisters the webhooks when the server's namespace is deleted while the server ${alive ? "runs" : "is down"}`, async () => {
      await startBlockingServer();
      // As after a crash: the server does not unregister its webhooks.
      if (!alive) await server.registration.close();
      await untilBothRegistered();
      await kubectl("delete", "namespace", NAMESPACE, "--timeout=60s");
      await untilGone();
      const { status } = await cluster.plane.request("/apis/rbac.authorization.k8s.io/v1/clusterroles/gatewright");
      if (!alive) expect(status).to.equal(404);
    });
  }

  describe("if a restarted API server knows the ClusterRole, but not the Role", () => {
    /** Makes that moment last: the Role is missing, and the caches don't reconnect. */
    const restart = async () => {
      mock.method(cluster.connection(), "list", () => Promise.reject(new Error("not reconnected yet")));
      await revokeRole();
      await cluster.plane.apiServer.stop();
      await Promise.all([cluster.plane.apiServer.start(), delay(CACHE_EXPIRY_MS)]);
    };
    const expectWebhooksKept = async () => {
      const { mutate, validate } = await readRegistered(cluster.connection());
      expect([mutate, validate]).not.to.include(undefined);
      await server.untilLogged("keeping the webhook configurations");
    };

    it("keeps the webhooks if the API server restarts during the shutdown", async () => {
      await startBlockingServer();
      await untilCurrent(server);
      const { get } = cluster.connection();
      let restarted: Promise<void> | undefined;
      mock.method(cluster.connection(), "get", async (...args: Parameters<typeof get>) => {
        if (args[0] === DEPLOYMENTS) await (restarted ??= restart());
        return get(...args);
      });
      await server.registration.close();
      await expectWebhooksKept();
    });

    it("keeps the webhooks on a later shutdown", async () => {
      await startBlockingServer();
      await restart();
      await server.registration.close();
      await expectWebhooksKept();
    });
  });
});
