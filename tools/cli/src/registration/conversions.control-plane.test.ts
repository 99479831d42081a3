import { once } from "node:events";
import { get } from "node:https";
import { type ClusterConnection, createServer, definePlugin, type Server } from "@gatewright/core";
import { readCertificates } from "@gatewright/core/tls";
import {
  certificatePolicyRules,
  connectCluster,
  registerWebhooks,
  registrationPolicyRules,
  resolveRegistrationSettings,
  selfManagedCertificate,
} from "@gatewright/kubernetes";
import { CRDS, createReachabilityEndpoint, type LiveCrd } from "@gatewright/kubernetes/registration";
import { startTcpProxy, type TcpProxy } from "@gatewright/test-helpers";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { CRD_NAME, GROUP, widget, widgetCrd, widgets } from "../../../../packages/core/test/widgets.ts";
import { rotateCa } from "../certs/rotate.ts";
import { createConversionRegistration } from "../dev/register-conversions.ts";
import { register } from "./register.ts";
import { describeConversions, unregister } from "./unregister.ts";

const reader = definePlugin({
  name: "reader",
  reads: { "conversion.example.com/v2/widgets": (object) => object.spec },
  validate: { on: { "v1/limitranges": ["CREATE"] }, handle() {} },
});

const findCa = async () => ({ kind: "secret", name: "gatewright-tls" }) as const;
const NO_WAIT = { wait: false, timeoutSeconds: 0, showProgress() {} };

// Each test continues with the cluster of the test before it.
describe("a server with a conversion, on a real API server", () => {
  let plane: ControlPlane;
  let admin: ClusterConnection;
  let server: Server;
  let proxy: TcpProxy;
  let url: string;
  const lines: string[] = [];
  const record = (...line: unknown[]) => void lines.push(JSON.stringify(line));
  const log = { debug() {}, info: record, warn: record, error: record, child: () => log };
  const until = (what: string, isTrue: () => unknown) => waitUntil(async () => isTrue(), { what, timeoutMs: 60_000 });
  const untilLogged = (text: string) =>
    until(`the log line "${text}"`, () => lines.some((line) => line.includes(text)));
  const path = (version: string) => `/apis/${GROUP}/${version}/namespaces/default/widgets`;
  const getConversion = async () => ((await admin.get(CRDS, CRD_NAME)) as LiveCrd).spec?.conversion;
  const getCas = async () => {
    const pem = Buffer.from((await getConversion())?.webhook?.clientConfig?.caBundle ?? "", "base64").toString();
    return readCertificates(pem).certificates.map(String);
  };
  const kubectl = async (args: string[], input?: object) => {
    const { exitCode, stderr } = await plane.kubectl(args, input === undefined ? {} : { input });
    expect(exitCode, stderr).to.equal(0);
  };
  const patchCrd = (patch: object) => kubectl(["patch", "crd", CRD_NAME, "--type=merge", "-p", JSON.stringify(patch)]);
  const untilRegistered = () =>
    until("the conversion", async () => (await getConversion())?.webhook?.clientConfig?.url?.startsWith(`${url}/`));
  /** Writes and reads in a version that is not stored, so that no cache of the API server can respond. */
  const canConvert = async () => {
    const body = widget("v1alpha1", { count: "7" }, "probe");
    const { status, body: created } = await plane.request(`${path("v1alpha1")}?dryRun=All`, { body });
    return status === 201 && created.spec.count === "7";
  };
  const rotate = (settleMs: number, timeoutSeconds = 30) => {
    const names = { secret: { name: "gatewright-tls", namespace: "default" }, hosts: ["127.0.0.1"] };
    const service = { name: "gatewright", namespace: "default" };
    return rotateCa(admin, { ...names, service }, { showProgress() {}, timeoutSeconds, settleMs });
  };

  before(async () => {
    plane = await startControlPlane({ controllerManager: false, users: { server: [] } });
    admin = await connectCluster({ kubeconfig: plane.kubeconfig });
    const { cluster, namespace } = registrationPolicyRules({ conversions: [{ crd: CRD_NAME }] });
    const reads = { apiGroups: [GROUP], resources: ["widgets"], verbs: ["get", "list", "watch"] };
    const rules = [...cluster, ...namespace, ...certificatePolicyRules(), reads];
    const role = {
      apiVersion: "rbac.authorization.k8s.io/v1",
      kind: "ClusterRole",
      metadata: { name: "server" },
      rules,
    };
    await kubectl(["create", "-f", "-"], role);
    await kubectl(["create", "clusterrolebinding", "server", "--clusterrole=server", "--user=server"]);
    proxy = await startTcpProxy();
    url = `https://127.0.0.1:${proxy.port}`;
    server = await createServer({
      port: 0,
      host: "127.0.0.1",
      log,
      webhooks: { "widgets.example.com": { plugins: [reader()] } },
      conversions: [widgets],
      cluster: () => connectCluster({ kubeconfig: plane.kubeconfigFor("server") }),
      tls: selfManagedCertificate({ hosts: ["127.0.0.1"] }),
      registration: registerWebhooks({ url, settleSeconds: 0 }),
      shutdown: { gracePeriodSeconds: 0 },
    });
    proxy.target = server.port;
  });
  after(async () => {
    await server?.close();
    await proxy?.close();
    await admin?.close();
    await plane?.stop();
  });

  it("is ready while a plugin cannot read the resource that the server converts", async () => {
    await untilLogged("the CustomResourceDefinition does not exist");
    const [response] = await once(get(`${url}/readyz`, { rejectUnauthorized: false, agent: false }), "response");
    expect((await response.toArray()).join("")).to.equal("ok");
  });

  it("leaves a conversion that somebody's Service serves alone, until the user runs the advised command", async () => {
    const clientConfig = { service: { name: "operator", namespace: "shop", path: "/convert", port: 443 } };
    const conversion = { strategy: "Webhook", webhook: { conversionReviewVersions: ["v1"], clientConfig } };
    const crd = widgetCrd();
    await kubectl(["apply", "-f", "-"], { ...crd, spec: { ...crd.spec, conversion } });
    await untilLogged("Service shop/operator converts");
    expect(await getConversion()).to.deep.equal(conversion);
    const settings = resolveRegistrationSettings({ url }, { namespace: "default" });
    const plan = { settings, endpoints: [], conversions: server.conversions, port: 9, findCa, isSelfRegistering: true };
    const error = await register(admin, plan, NO_WAIT).then(() => "it was registered", String);
    const [, command = expect.fail(error)] = /Service shop\/operator converts .* run kubectl (.*)/.exec(error) ?? [];
    await kubectl(command.split(" "));
    await untilRegistered();
    await kubectl(["delete", "crd", CRD_NAME]);
  });

  it("registers in a CustomResourceDefinition that is installed later, without permission to patch others", async () => {
    await kubectl(["apply", "-f", "-"], widgetCrd());
    await untilRegistered();
    const { stdout } = await plane.kubectl(["auth", "can-i", "patch", "crd/other.example.com", "--as=server"]);
    expect(stdout.trim()).to.equal("no");
  });

  it("converts a server-side apply with a null label and annotation", async () => {
    await until("conversions", canConvert);
    await kubectl(["create", "-f", "-"], widget("v1alpha1", { count: "7" }, "nulls"));
    const metadata = { name: "nulls", labels: { team: null }, annotations: { note: null } };
    await kubectl(["apply", "--server-side", "-f", "-"], { ...widget("v2", { scale: { replicas: 7 } }), metadata });
    const { body } = await plane.request(`${path("v1")}/nulls`);
    await plane.request(`${path("v1")}/nulls`, { method: "DELETE" });
    expect(body.metadata.labels).to.deep.equal({ team: "" });
  });

  it("lets users write one version, and read and list the others, with exact integers", async () => {
    await until("conversions", canConvert);
    const body = JSON.stringify(widget("v2", { scale: { replicas: 0 } })).replace(":0", ":9007199254740993");
    await until("the new conversion", async () => {
      await plane.request(`${path("v1")}/a`, { method: "DELETE" });
      await plane.request(path("v2"), { body, contentType: "application/json" });
      return (await plane.request(`${path("v1")}/a`)).text.includes('"size":9007199254740993');
    });
    await plane.request(path("v1"), { body: widget("v1", { size: 2 }, "b") });
    expect((await plane.request(path("v2"))).text).to.match(/"replicas":9007199254740993\}.*"replicas":2\}/s);
    expect((await plane.request(`${path("v1alpha1")}/b`)).body.spec).to.deep.equal({ count: "2" });
  });

  // If its cache is behind, the API server reads from etcd and converts each object by its own call, for at most 60 s.
  it("lists 500 objects, a page of kubectl, in a version that is not stored", async () => {
    for (let start = 0; start < 500; start += 50) {
      const bodies = Array.from({ length: 50 }, (_, index) => widget("v1", { size: 5 }, `many-${start + index}`));
      await Promise.all(bodies.map((body) => plane.request(path("v1"), { body })));
    }
    const { status, text, body } = await plane.request(path("v1alpha1"));
    expect(status, text).to.equal(200);
    const { items } = body as { items: { spec: { count: string } }[] };
    expect(items.filter(({ spec }) => spec.count === "5")).to.have.length(500);
  });

  it("warns if the CustomResourceDefinition was installed without a conversion", async () => {
    await untilLogged("had no conversion webhook");
  });

  it("converts a stored object with 400,000 values", async () => {
    const body = { ...widget("v1", { size: 1 }, "wide"), padding: Array.from({ length: 400_000 }, () => ({})) };
    expect((await plane.request(path("v1"), { body })).status).to.equal(201);
    try {
      const { status, body: read } = await plane.request(`${path("v1alpha1")}/wide`);
      expect(status, read.message).to.equal(200);
      expect(read.padding).to.have.length(400_000);
    } finally {
      await plane.request(`${path("v1")}/wide`, { method: "DELETE" });
    }
  });

  it("has a value limit that no object small enough for etcd can exceed", async () => {
    // Three bytes have at most two values.
    const body = { ...widget("v1", { size: 1 }, "large"), padding: "a".repeat((1_572_864 / 2) * 3) };
    expect((await plane.request(path("v1"), { body })).text).to.match(/larger than max|too large/);
  });

  it("reports a stored object that is nested too deeply, which can still be deleted in the storage version", async () => {
    const padding: unknown = JSON.parse(`${"[".repeat(1_001)}${"]".repeat(1_001)}`);
    await plane.request(path("v1"), { body: { ...widget("v1", { size: 1 }, "deep"), padding } });
    const { text } = await plane.request(`${path("v1alpha1")}/deep`);
    expect(text).to.contain("default/deep to v1alpha1: it has more than 1000 levels");
    expect((await plane.request(`${path("v1")}/deep`, { method: "DELETE" })).status).to.equal(200);
  });

  it("shows the user why a conversion failed", async () => {
    const { body } = await plane.request(path("v1alpha1"), { body: widget("v1alpha1", { count: "many" }, "c") });
    expect(body.message, body.message).to.contain('v1alpha1.toHub failed: the value of "replicas" is not JSON: NaN');
  });

  it("reverts a change to the strategy None, and to a Service", async () => {
    const service = { name: "other", namespace: "default" };
    for (const conversion of [
      { strategy: "None", webhook: null },
      { webhook: { clientConfig: { url: null, service } } },
    ]) {
      await patchCrd({ spec: { conversion } });
      await untilRegistered();
    }
    await untilLogged("reverted another client's change to the conversion webhook");
  });

  it("reports a served version that the conversion does not know", async () => {
    await kubectl(["apply", "-f", "-"], widgetCrd(["v1", "v2", "v1alpha1", "v3"]));
    await untilLogged("serves or stores v3, but its conversion knows only v2, v1alpha1, v1");
    await kubectl(["apply", "-f", "-"], widgetCrd());
  });

  it("converts after gatewright certs rotate, with only the new CA", async () => {
    const [old] = await getCas();
    await rotate(500);
    await until("only the new CA", async () => {
      const cas = await getCas();
      return cas.length === 1 && cas[0] !== old;
    });
    await until("conversions with the new CA", canConvert);
  });

  it("keeps the conversion after gatewright unregister and after shutdown, and tells the user", async () => {
    const named = { name: "gatewright", installation: undefined };
    const conversion = await getConversion();
    await server.close();
    await untilLogged("the conversion webhooks stay registered");
    await unregister(admin, named);
    expect(await getConversion()).to.deep.equal(conversion);
    // An uninstall would delete the CustomResourceDefinition with its owner.
    expect((await admin.get(CRDS, CRD_NAME))?.metadata).not.to.have.property("ownerReferences");
    expect((await describeConversions(admin, named)).join()).to.contain(`${CRD_NAME}: the conversion webhooks stay`);
    expect((await plane.request(`${path("v1")}/b`)).body.spec).to.deep.equal({ size: 2 });
  });

  it("does not replace the CA while only the CustomResourceDefinition lacks the new one", async () => {
    const error = await rotate(0, 0).catch((thrown: unknown) => thrown);
    expect(String(error)).to.contain(`the caBundle of CustomResourceDefinition ${CRD_NAME} does not have the new CA`);
  });

  it("is registered by gatewright register, unless another installation has the CustomResourceDefinition", async () => {
    const run = (namespace: string) => {
      const settings = resolveRegistrationSettings({ url: "https://127.0.0.1:9" }, { namespace });
      const plan = { settings, endpoints: [], conversions: server.conversions, port: 9, findCa };
      return register(admin, plan, NO_WAIT);
    };
    await patchCrd({ metadata: { annotations: { "gatewright.dev/installation": "other/gatewright" } } });
    expect(String(await run("default").catch((error: unknown) => error))).to.contain("other/gatewright converts");
    await patchCrd({ metadata: { annotations: { "gatewright.dev/installation": null } } });
    await run("default");
    expect((await getConversion())?.webhook?.clientConfig?.url).to.equal(`https://127.0.0.1:9/convert/${CRD_NAME}`);
  });

  const registerWith = (connection: ClusterConnection, options: { certManagerCertificate?: string } = {}) => {
    const settings = resolveRegistrationSettings({ url: "https://127.0.0.1:10", ...options }, { namespace: "default" });
    const plan = { settings, endpoints: [], conversions: server.conversions, port: 10, findCa };
    return register(connection, plan, NO_WAIT);
  };

  it("is registered by gatewright register while another client changes the CustomResourceDefinition", async () => {
    let isChanged = false;
    const apply: ClusterConnection["apply"] = async (resource, ...rest) => {
      if (resource === CRDS && !isChanged) await patchCrd({ metadata: { labels: { changed: "true" } } });
      isChanged = true;
      return admin.apply(resource, ...rest);
    };
    await registerWith({ ...admin, apply });
    expect((await getConversion())?.webhook?.clientConfig?.url).to.equal(`https://127.0.0.1:10/convert/${CRD_NAME}`);
  });

  it("is registered by gatewright register although the API server cannot call a first installation", async () => {
    const settings = resolveRegistrationSettings({ url: "https://127.0.0.1:11" }, { namespace: "default" });
    await unregister(admin, settings);
    const endpoints = [{ ...createReachabilityEndpoint("gatewright"), name: "plugin.example.com" }];
    const plan = { settings, endpoints, conversions: server.conversions, port: 11, findCa };
    const error = await register(admin, plan, NO_WAIT).catch(String);
    expect(error).to.include("nothing is enforced yet");
    expect((await getConversion())?.webhook?.clientConfig?.url).to.equal(`https://127.0.0.1:11/convert/${CRD_NAME}`);
  });

  it("leaves the caBundle to cert-manager if the server does not register itself", async () => {
    const getInjected = async () =>
      (await admin.get(CRDS, CRD_NAME))?.metadata?.annotations?.["cert-manager.io/inject-ca-from"];
    await registerWith(admin, { certManagerCertificate: "gatewright" });
    expect(await getInjected()).to.equal("default/gatewright");
    await patchCrd({ metadata: { annotations: { "cert-manager.io/inject-ca-from": null } } });
  });

  it("is registered by gatewright dev, in place of the Service in the CustomResourceDefinition", async () => {
    const clientConfig = { url: null, service: { name: "gatewright", namespace: "default" } };
    await patchCrd({ spec: { conversion: { webhook: { clientConfig } } } });
    const registration = createConversionRegistration({ connection: admin, name: "dev", isLocal: true }, record);
    try {
      await registration.update(server.conversions, url, (await getCas()).join(""));
      await untilRegistered();
    } finally {
      await registration.close();
    }
  });
});
