import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createServer, type Server } from "@gatewright/core";
import { connectCluster, registerWebhooks, resolveRegistrationSettings } from "@gatewright/kubernetes";
import { createReachabilityEndpoint, registerManually } from "@gatewright/kubernetes/registration";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { createRecordingLogger } from "../../../../packages/core/test/log-recorder.ts";
import { createAuthority } from "../../../../packages/core/test/test-authority.ts";
import { pod } from "../pods.ts";
import { getWebhooks, MARKER, pods, type Release, type Traffic } from "./releases.ts";
import { type Router, type Service, startService } from "./service.ts";

const NAME = "gatewright";
const NAMESPACE = "gatewright-system";
const DEPLOYMENTS = `/apis/apps/v1/namespaces/${NAMESPACE}/deployments`;
const LEASE = `/apis/coordination.k8s.io/v1/namespaces/${NAMESPACE}/leases/${NAME}-registration`;
const CONFIGURATION = `/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/${NAME}`;
const TIMEOUT_MS = 120_000;

export type Problem = "denies a valid object" | "admits a forbidden object" | "fails a request";

/** The problems of one rollout. */
export interface RolloutResult {
  /** At any stage. */
  readonly problems: Problem[];
  /** While only the new replica is left, and the old webhooks are still registered. */
  readonly problemsBeforeRegistration: Problem[];
}

/** Runs a Deployment with one replica, or two during a rollout. The test plays the Deployment controller. */
export class Installation {
  readonly #plane: ControlPlane;
  readonly #files: { cert: string; key: string; ca: string };
  readonly #replicas: Server[] = [];
  readonly #log = createRecordingLogger();
  #service!: Service;
  /** The running release. Undefined after a failed rollout, so that the next test starts with a fresh one. */
  #release: Release | undefined;
  #revision = 0;
  #requestCount = 0;

  constructor(plane: ControlPlane) {
    this.#plane = plane;
    this.#files = {
      cert: join(plane.dir, "hook.crt"),
      key: join(plane.dir, "hook.key"),
      ca: join(plane.dir, "hook.ca"),
    };
  }

  get #newest(): Server {
    return this.#replicas.at(-1) as Server;
  }

  async start(): Promise<void> {
    const authority = await createAuthority();
    const tls = { ...(await authority.issue()), ca: authority.cert };
    for (const name of ["cert", "key", "ca"] as const) await writeFile(this.#files[name], tls[name]);
    this.#service = await startService(tls, () => this.#newest);
    const labels = { app: NAME };
    const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod("").spec } };
    await this.#plane.request("/api/v1/namespaces", { body: { metadata: { name: NAMESPACE } } });
    await this.#plane.request(DEPLOYMENTS, { body: { metadata: { name: NAME }, spec } });
  }

  async close(): Promise<void> {
    for (const replica of this.#replicas) await replica.close();
    this.#service.close();
  }

  /** Replaces the running release without any traffic, unless it's the same. */
  async deploy(release: Release): Promise<void> {
    if (release === this.#release) return;
    await this.#startReplica(release, { isManual: false });
    await this.#stopOldReplicas();
    await this.#completeRollout();
    await this.#waitForRegistration();
    this.#release = release;
  }

  /**
   * Replaces the running release, and sends traffic at each stage. Fails if a problem outlasts the rollout.
   *
   * @param options - `isRefused` is for a release whose webhooks the API server refuses
   */
  async rollOut(
    release: Release,
    traffic: Traffic,
    { isManual = false, isRefused = false } = {},
  ): Promise<RolloutResult> {
    const oldReplica = this.#newest;
    await this.#startReplica(release, { isManual });
    const newReplica = this.#newest;

    // While both replicas run, try every way to distribute the registered webhooks between them.
    const problems: Problem[] = [];
    const paths = oldReplica.endpoints.filter(({ name }) => name !== MARKER).map(({ path }) => path);
    for (const oldPaths of listSubsets(paths)) {
      problems.push(
        ...(await this.#findProblems(traffic, (path) => (oldPaths.includes(path) ? oldReplica : newReplica))),
      );
    }

    await this.#stopOldReplicas();
    const problemsBeforeRegistration = await this.#findProblems(traffic, () => newReplica);

    if (isManual) {
      await this.#registerManually();
      await this.#waitForRegistration();
    } else if (isRefused) {
      await this.#completeRollout();
      const what = "the API server's refusal";
      await waitUntil(() => JSON.stringify(this.#log.written()).includes("undeclared"), {
        what,
        timeoutMs: TIMEOUT_MS,
      });
    } else {
      problems.push(...(await this.#findProblemsDuringRegistration(traffic)));
    }
    expect(await this.#findProblems(traffic, () => newReplica), `after the rollout of ${release}`).to.deep.equal([]);
    this.#release = release;
    return { problems: [...new Set([...problems, ...problemsBeforeRegistration])], problemsBeforeRegistration };
  }

  /** Delays requests in their first webhook, so that they get the old mutating and the new validating webhooks. */
  async #findProblemsDuringRegistration(traffic: Traffic): Promise<Problem[]> {
    const registered = Promise.withResolvers<Server>();
    let waitingCount = 0;
    const problems = this.#findProblems(traffic, () => {
      waitingCount++;
      return registered.promise;
    });
    await waitUntil(() => waitingCount === 2, { what: "both requests", timeoutMs: TIMEOUT_MS });
    await this.#completeRollout();
    await this.#waitForRegistration();
    registered.resolve(this.#newest);
    return problems;
  }

  async #startReplica(release: Release, { isManual }: { isManual: boolean }): Promise<void> {
    this.#release = undefined;
    await this.#setStatus({ replicas: 2 });
    // Let the new replica lead at once. A regular handover takes seconds.
    await this.#plane.request(LEASE, { method: "DELETE" });
    const replica = await createServer({
      host: "127.0.0.1",
      port: 0,
      log: this.#log,
      tls: { files: this.#files },
      shutdown: { gracePeriodSeconds: 0 },
      cluster: () => connectCluster({ kubeconfig: this.#plane.kubeconfig }),
      webhooks: getWebhooks(release, String(++this.#revision)),
      ...(!isManual && {
        registration: registerWebhooks({
          url: this.#service.url,
          deployment: { name: NAME, namespace: NAMESPACE },
          settleSeconds: 0,
        }),
      }),
    });
    this.#replicas.push(replica);
    await waitUntil(() => this.#service.isReady(replica), { what: "the new replica", timeoutMs: TIMEOUT_MS });
  }

  async #stopOldReplicas(): Promise<void> {
    for (const replica of this.#replicas.splice(0, this.#replicas.length - 1)) await replica.close();
  }

  async #completeRollout(): Promise<void> {
    await this.#setStatus({ replicas: 1 });
    // Wake the leader, which polls the Deployment, but watches the webhook configurations.
    const metadata = { annotations: { "example.com/revision": String(this.#revision) } };
    await this.#plane.request(CONFIGURATION, { method: "PATCH", body: { metadata } });
  }

  async #setStatus({ replicas }: { replicas: number }): Promise<void> {
    const counts = { replicas, updatedReplicas: 1, readyReplicas: replicas, availableReplicas: replicas };
    // With this condition, replicas skip their self-test.
    const conditions = [{ type: "Progressing", status: "True", reason: "NewReplicaSetAvailable" }];
    const body = { status: { ...counts, observedGeneration: 1, conditions } };
    const { status, text } = await this.#plane.request(`${DEPLOYMENTS}/${NAME}/status`, { method: "PATCH", body });
    expect(status, text).to.equal(200);
  }

  /** Does what `gatewright register` does, whose file can't combine manual registration with a URL. */
  async #registerManually(): Promise<void> {
    const connection = await connectCluster({ kubeconfig: this.#plane.kubeconfig });
    const settings = resolveRegistrationSettings({ url: this.#service.url }, { namespace: NAMESPACE });
    const endpoints = [...this.#newest.endpoints, createReachabilityEndpoint(NAME)];
    const ca = await readFile(this.#files.ca, "utf8");
    try {
      const result = await registerManually(connection, { settings, endpoints }, ca, expect.fail);
      expect(result).to.include({ state: "registered" });
    } finally {
      await connection.close();
    }
  }

  /** Waits until the API server uses both webhook configurations of the newest revision. */
  async #waitForRegistration(): Promise<void> {
    const countMarkerPhases = async (revision: string) => {
      const paths = new Set<string>();
      const router = (path: string) => {
        if (path.endsWith(MARKER)) paths.add(path);
        return this.#newest;
      };
      const { status } = await this.#create(pods.path, pods.valid, router, { revision });
      // A rejected request may not have reached the second phase.
      return status === 201 ? paths.size : undefined;
    };
    await waitUntil(
      async () => (await countMarkerPhases("none")) === 2 && (await countMarkerPhases(String(this.#revision))) === 0,
      { what: "the new webhooks", timeoutMs: TIMEOUT_MS },
    );
  }

  async #findProblems({ path, valid, forbidden }: Traffic, router: Router): Promise<Problem[]> {
    const responses = await Promise.all([this.#create(path, valid, router), this.#create(path, forbidden, router)]);
    const [validStatus, forbiddenStatus] = responses.map(({ status }) => status);
    const problems: Problem[] = [];
    if (validStatus === 403) problems.push("denies a valid object");
    if (forbiddenStatus === 201) problems.push("admits a forbidden object");
    if (responses.some(({ status }) => status !== 201 && status !== 403)) problems.push("fails a request");
    return problems;
  }

  #create(path: string, spec: object, router: Router, labels = {}) {
    const name = `object-${this.#requestCount++}`;
    this.#service.routers.set(name, router);
    return this.#plane.request(`${path}?dryRun=All`, { body: { metadata: { name, labels }, spec } });
  }
}

function listSubsets([first, ...others]: string[]): string[][] {
  return first === undefined ? [[]] : listSubsets(others).flatMap((subset) => [subset, [first, ...subset]]);
}
