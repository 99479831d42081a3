import { generateKeyPairSync } from "node:crypto";
import type { ClusterConnection } from "@gatewright/core";
import { CONFIGURATIONS } from "@gatewright/kubernetes/registration";
import { withReachability } from "@gatewright/test-helpers";
import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { ClassConnection } from "../../../../packages/testing/test/class-connection.ts";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { testCa, testCertificate } from "../../test/test-ca.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { planRegistration, type RegistrationPlan } from "./plan-registration.ts";
import { register } from "./register.ts";
import { findOnlyServer, unregister } from "./unregister.ts";

const NAMESPACE = "gatewright-system";
const AS_TEST = { fieldManager: "test" };
const serverNames = { name: "gatewright", installation: `${NAMESPACE}/gatewright` };

const FILE = `
tls: { files: { cert: tls.crt, key: tls.key, ca: ca.crt } }
deployment: {}
cluster: {}
registration: { settleSeconds: 0 }
webhooks:
  pods.example.com:
    plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot" }]
`;

function createCluster({ replicas = 2 } = {}): ClusterConnection {
  const metadata = { name: "gatewright", namespace: NAMESPACE };
  const status = { replicas, updatedReplicas: 2, availableReplicas: 2 };
  const labels = { app: "gatewright" };
  const containers = [{ name: "server", ports: [{ name: "https", containerPort: 8443 }] }];
  const deployment = {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata,
    spec: { replicas: 2, template: { metadata: { labels }, spec: { containers } } },
    status,
  };
  const objects = [
    { apiVersion: "v1", kind: "Namespace", metadata: { name: NAMESPACE } },
    deployment,
    ...["gatewright", "other"].map((name) => ({
      apiVersion: "v1",
      kind: "Service",
      metadata: { name, namespace: NAMESPACE },
      spec: { selector: labels, ports: [{ port: 443, targetPort: "https" }] },
    })),
  ];
  return withReachability(createFakeCluster({ objects }), true);
}

describe("webhook registration", () => {
  const folder = useConfigurationFolder();
  const plan = async (text = FILE): Promise<RegistrationPlan> => {
    await folder.write("ca.crt", await testCa());
    const config = await folder.write("gatewright.yaml", text);
    // A file with `registration: false` can't shorten `settleSeconds`.
    return { ...(await planRegistration(createTestTerminal(), config, undefined)), isSelfRegistering: false };
  };
  const options = { timeoutSeconds: 5, showProgress() {}, pollIntervalMs: 5 };
  const getValidatingConfiguration = (connection: ClusterConnection) =>
    connection.get(CONFIGURATIONS.validate, "gatewright");
  const rejection = (promise: Promise<unknown>) =>
    promise.then(
      () => expect.fail("it was done"),
      (error: Error & { exitCode: number }) => `${error.exitCode}: ${error.message}`,
    );

  const createSecret = (texts: Readonly<Record<string, string>>, name = "gatewright-tls") => {
    const metadata = { name, namespace: NAMESPACE };
    const data = Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, btoa(text)]));
    return { apiVersion: "v1", kind: "Secret", metadata, data };
  };

  it("uses the CA in the server's Secret if the certificate is valid for the server's host", async () => {
    const connection = createCluster();
    const text = FILE.replace(/tls: .*/, "tls: { secret: {} }");
    expect(await rejection(register(connection, await plan(text), options))).to.include(
      "the CA is unknown: Secret gatewright-system/gatewright-tls does not exist",
    );
    const certificate = await testCertificate();
    await connection.create("v1/secrets", createSecret(certificate), AS_TEST);
    const [result] = await register(connection, await plan(text), options);
    expect(atob(result?.webhooks[0]?.clientConfig.caBundle ?? "")).to.equal(certificate["ca.crt"]);
    const withSecretName = text.replace("secret: {}", "secret: { name: gatewright-tls }");
    const other = await plan(withSecretName.replace("Seconds: 0", "Seconds: 0, service: { name: other }"));
    expect(await rejection(register(connection, other, options))).to.match(
      /^1: Secret gatewright-system\/gatewright-tls: the certificate is valid for .*, but not for other\.gatewright-system\.svc: add this name$/,
    );
  });

  it("fails if the Service does not route to the server, even without waiting for the rollout", async () => {
    const connection = createCluster();
    const noWait = { ...options, wait: false };
    const missing = await plan(FILE.replace("Seconds: 0", "Seconds: 0, service: { name: hook }"));
    expect(await rejection(register(connection, missing, noWait))).to.include(
      "1: the webhooks were not registered: Service gatewright-system/hook does not exist",
    );
    expect(await rejection(register(connection, await plan(`port: 9443${FILE}`), noWait))).to.include(
      "forwards to port 8443, but the server listens on port 9443",
    );
    expect(await getValidatingConfiguration(connection)).to.equal(undefined);
  });

  it("omits the caBundle if cert-manager writes the CA later", async () => {
    const text = FILE.replace(/tls: .*/, "tls: { certManager: { issuerRef: { name: a } } }");
    const [result] = await register(createCluster(), await plan(text), options);
    expect(result?.metadata.annotations).to.include({
      "cert-manager.io/inject-ca-from": "gatewright-system/gatewright",
    });
    expect(result?.webhooks[0]?.clientConfig).to.not.have.property("caBundle");
  });

  it("uses the CA in cert-manager's Secret, and not the one that tls.secret left behind", async () => {
    const connection = createCluster();
    const issued = await testCertificate();
    await connection.create("v1/secrets", createSecret({ "ca.crt": "the old CA" }), AS_TEST);
    await connection.create("v1/secrets", createSecret(issued, "gatewright-issued"), AS_TEST);
    const text = FILE.replace(/tls: .*/, "tls: { certManager: { issuerRef: { name: a } } }");
    const [result] = await register(connection, await plan(text), options);
    expect(atob(result?.webhooks[0]?.clientConfig.caBundle ?? "")).to.equal(issued["ca.crt"]);
  });

  it("does not change webhook configurations of another client or another installation", async () => {
    const connection = createCluster();
    const metadata = { name: "gatewright" };
    const apiVersion = "admissionregistration.k8s.io/v1";
    const kind = "ValidatingWebhookConfiguration";
    await connection.create(CONFIGURATIONS.validate, { apiVersion, kind, metadata }, AS_TEST);
    expect(await rejection(register(connection, await plan(), options))).to.include(
      '1: the webhooks were not registered: the webhook configurations "gatewright" belong to another client: choose another registration.name',
    );
    expect(await rejection(unregister(connection, serverNames))).to.match(
      /^1: ValidatingWebhookConfiguration gatewright was not created by Gatewright and was not deleted/,
    );
    await connection.delete(CONFIGURATIONS.validate, "gatewright");
    await register(connection, await plan(), options);
    const other = { ...serverNames, installation: "elsewhere/gatewright" };
    expect(await rejection(unregister(connection, other))).to.include(
      "belongs to the installation gatewright-system/gatewright, not to elsewhere/gatewright",
    );
    expect(await getValidatingConfiguration(connection)).to.not.equal(undefined);
  });

  for (const [owner, registration, advice] of [
    ["elsewhere/gatewright", "", "deployment.name"],
    ["elsewhere/gatewright", "name: gates,", "deployment.name and registration.name"],
    ["elsewhere/other", "", "registration.name"],
  ] as const) {
    it(`advises another ${advice} if ${owner} has the same webhook configurations`, async () => {
      const connection = createCluster();
      const planned = await plan(FILE.replace("settleSeconds", `${registration} settleSeconds`));
      const metadata = { name: planned.settings.name, annotations: { "gatewright.dev/installation": owner } };
      const other = { apiVersion: "admissionregistration.k8s.io/v1", kind: "ValidatingWebhookConfiguration", metadata };
      await connection.create(CONFIGURATIONS.validate, other, AS_TEST);
      expect((await rejection(register(connection, planned, options))).split(": choose another ")[1]).to.equal(advice);
    });
  }

  describe("with automatic registration", () => {
    const planAutomatic = async (text = FILE) => ({ ...(await plan(text)), isSelfRegistering: true });
    const patient = { ...options, timeoutSeconds: 600, serverDelayMs: 0 };

    it("writes nothing, needs no CA, and gives up before the timeout if the server registers nothing", async () => {
      const connection = createCluster();
      const planned = await planAutomatic(FILE.replace("ca: ca.crt", "ca: /only/in/the/pod.crt"));
      expect(await rejection(register(connection, planned, patient))).to.match(
        /^1: the server has not registered its webhooks\nfor the cause, run gatewright status/,
      );
      expect(await getValidatingConfiguration(connection)).to.equal(undefined);
    });

    it("doesn't wait for the server with --no-wait during a rollout", async () => {
      const connection = createCluster({ replicas: 3 });
      const noWait = { ...patient, serverDelayMs: 600_000, wait: false };
      expect(await rejection(register(connection, await planAutomatic(), noWait))).to.include(
        "only after its rollout, and 1 old replicas",
      );
    });

    it("doesn't print a private key that an old replica has published", async () => {
      const connection = createCluster();
      const [{ webhooks }] = await register(connection, await plan(), options);
      const { caBundle } = webhooks[0].clientConfig;
      const key = generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" });
      const live = structuredClone(await getValidatingConfiguration(connection));
      live.webhooks[0].clientConfig.caBundle = btoa(atob(caBundle) + key);
      await connection.update(CONFIGURATIONS.validate, live, AS_TEST);
      const configurations = await register(connection, await planAutomatic(), patient);
      expect(configurations.at(-1)?.webhooks[0]?.clientConfig.caBundle).to.equal(caBundle);
    });

    it("warns, but succeeds, if the webhooks have no record of their plugins", async () => {
      const connection = createCluster();
      await register(connection, await plan(), options);
      const warnings: string[] = [];
      await register(connection, await planAutomatic(), { ...patient, onWarning: (text) => warnings.push(text) });
      expect(warnings.join()).to.match(/^the plugins were not compared[^,]*, because[^,]*$/);
    });
  });

  it("marks the Deployment as unregistered from unregister() until the next register()", async () => {
    const connection = createCluster();
    await register(connection, await plan(), options);
    const getAnnotation = async () => {
      const scope = { namespace: NAMESPACE };
      const deployment = await connection.get("apps/v1/deployments", "gatewright", scope);
      return deployment?.metadata?.annotations?.["gatewright.dev/unregistered"];
    };
    const { deleted, isMarked } = await unregister(connection, serverNames);
    expect([deleted.length, isMarked, await getAnnotation()]).to.deep.equal([2, true, "true"]);
    await register(connection, await plan(), options);
    expect(await getAnnotation()).to.equal("false");
  });

  it("deletes the configurations in unregister() even if the Deployment cannot be annotated", async () => {
    const connection = createCluster();
    await register(connection, await plan(), options);
    const apply = () => Promise.reject(new Error("forbidden"));
    const { deleted, isMarked, notes } = await unregister({ ...connection, apply }, serverNames);
    expect([deleted.length, isMarked]).to.deep.equal([2, false]);
    expect(notes).to.deep.equal([
      "the server may register its webhooks again, because its Deployment cannot be changed (forbidden)",
    ]);
  });
});

describe("findOnlyServer(connection)", () => {
  it("works with a connection that is a class instance", async () => {
    const connection = new ClassConnection(createCluster());
    await findOnlyServer(connection);
    await connection.close();
  });
});
