import { type ClusterConnection, ClusterError, type WebhookEndpoint } from "@gatewright/core";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { endpoint } from "../../test/endpoints.ts";
import { NAMESPACE, type RealInstallation, startRealInstallation } from "../../test/real-installation.ts";
import { CONFIGURATIONS, webhookConfigurations } from "../configurations/webhook-configurations.ts";
import { createValidityCheck, findInvalidConfiguration } from "./check-validity.ts";
import type { RegistrationTask } from "./registrar.ts";
import { resolveRegistrationSettings } from "./registration-settings.ts";
import { readConfigurations, removeConfigurations, writeConfigurations } from "./write-configurations.ts";

const API = "/apis/admissionregistration.k8s.io/v1";
const settings = resolveRegistrationSettings({}, { namespace: NAMESPACE });

const withCondition = (expression: string, phase: "mutate" | "validate" = "validate") =>
  endpoint("a.example.com", phase, { matchConditions: [{ name: "c", expression }] });
const VALID = withCondition("request.name.startsWith('a')");
const TYPO = withCondition("request.name.startswith('a')");

describe("createValidityCheck(task), on a real API server", () => {
  let cluster: RealInstallation;
  before(async () => {
    cluster = await startRealInstallation();
    await cluster.install();
    // Leave the rollout incomplete, so that the server registers nothing.
    await cluster.plane.kubectl(["scale", "deployment/gatewright", "--namespace", NAMESPACE, "--replicas=3"]);
  });
  after(() => cluster?.stop());
  afterEach(() => removeConfigurations(cluster.connection(), "gatewright", undefined));

  function createCheck(endpoints: WebhookEndpoint[], calls: Partial<ClusterConnection> = {}, more: object = {}) {
    const connection = { ...cluster.connection(), ...calls };
    const log = { debug() {}, error() {} };
    const task = { connection, settings, endpoints, conversions: [], log, ...more };
    return createValidityCheck(task as unknown as RegistrationTask);
  }
  const findInvalid = (endpoints: WebhookEndpoint[], calls: Partial<ClusterConnection> = {}) =>
    findInvalidConfiguration({ connection: { ...cluster.connection(), ...calls }, settings, endpoints });
  const read = () => readConfigurations(cluster.connection(), "gatewright");
  const register = async (...endpoints: WebhookEndpoint[]) =>
    writeConfigurations(cluster.connection(), webhookConfigurations(endpoints, settings), await read());
  /** Replaces the result of reading one resource. */
  const reading = (replaced: string, object: object): Pick<ClusterConnection, "get"> => ({
    get: async (resource, ...rest) =>
      resource === replaced ? (object as never) : cluster.connection().get(resource, ...rest),
  });

  it("returns and logs the API server's message for invalid webhooks", async () => {
    const { registration, lines } = await cluster.start([TYPO]);
    const reasons = await registration.checkValidity();
    await registration.close();
    expect(reasons?.join()).to.include("undeclared reference to 'startswith'");
    expect(lines.join("\n")).to.match(/^error: not ready, because .* undeclared reference/m);
    const [reason] = await createCheck([endpoint("a.example.com", "mutate", { path: "/mutate_pods" })])();
    expect(reason).to.include("webhooks[0].clientConfig.service.path");
  });

  it("accepts valid webhooks without storing them", async () => {
    expect(await createCheck([VALID])()).to.deep.equal([]);
    expect(await read()).to.deep.equal({ mutate: undefined, validate: undefined });
  });

  it("never stops an upgrade, whose old replicas may have lost their access, or a server with conversions", async () => {
    expect(await createCheck([TYPO], {}, { conversions: [{}] })()).to.deep.equal([]);
    const check = createCheck([TYPO]);
    expect(await check()).to.have.length(1);
    await register(VALID);
    expect(await check()).to.deep.equal([]);
  });

  it("lets a replica serve webhooks that an earlier version registered with another name or address", async () => {
    const check = createCheck([TYPO]);
    const admin = (args: string[], input?: object) => cluster.plane.kubectl(args, input && { input });
    for (const earlier of [{ deployment: "other" }, { clientConfig: { url: "https://127.0.0.1:9" } }]) {
      const [configuration] = webhookConfigurations([VALID], { ...settings, ...earlier, name: "earlier" });
      await admin(["create", "-f", "-"], configuration);
      expect(await check()).to.deep.equal([]);
      await admin(["delete", "validatingwebhookconfiguration", "earlier"]);
      expect(await check()).to.have.length(1);
    }
  });

  it("checks both configurations of an upgrade for gatewright register", async () => {
    const mutating = withCondition("true", "mutate");
    await register(mutating, withCondition("true"));
    expect(await findInvalid([mutating, VALID])).to.equal(undefined);
    expect(await findInvalid([mutating, TYPO])).to.include("startswith");
  });

  it("accepts an expression that is already stored", async () => {
    const [stored = {}] = webhookConfigurations([TYPO], settings);
    const added = endpoint("b.example.com", "validate");
    expect(await findInvalid([TYPO, added], reading(CONFIGURATIONS.validate, stored))).to.equal(undefined);
  });

  it("keeps its last answer if a call fails", async () => {
    let status: number | undefined;
    const check = createCheck([TYPO], {
      async create(...args) {
        if (status !== undefined) throw new ClusterError("failed", { status, reason: "Unknown" });
        return cluster.connection().create(...args);
      },
    });
    for (const length of [0, 1]) {
      for (status of [0, 403, 422, 429, 500]) expect(await check()).to.have.length(length);
      status = undefined;
      expect(await check()).to.have.length(1);
    }
  });

  it("ignores the denial of an admission policy", async () => {
    const metadata = { name: "guard" };
    const rule = { apiGroups: ["admissionregistration.k8s.io"], apiVersions: ["*"], resources: ["*"] };
    const matchConstraints = { resourceRules: [{ ...rule, operations: ["CREATE"] }] };
    const create = (resource: string, spec?: object) =>
      cluster.plane.request(`${API}/${resource}`, { body: { metadata, spec } });
    await create("validatingadmissionpolicies", { matchConstraints, validations: [{ expression: "false" }] });
    await create("validatingadmissionpolicybindings", { policyName: "guard", validationActions: ["Deny"] });
    const isDenied = async () => (await create("validatingwebhookconfigurations?dryRun=All")).status === 422;
    await waitUntil(isDenied, { what: "the policy to deny" });
    expect(await createCheck([VALID])()).to.deep.equal([]);
  });
});
