import { mock } from "node:test";
import { createWebhooks } from "@gatewright/core";
import { admit, createFakeCluster, createPipeline, deletes, evicts, PluginTester } from "@gatewright/testing";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createRecordingLogger } from "../../core/test/log-recorder.ts";
import { ignoreCallDeadlines } from "../test/call-deadlines.ts";
import { type ClusterInput, createPod, createStatefulPod } from "../test/guarded-etcd.ts";
import { type StubbedEtcd, stubEtcd } from "../test/stub-etcd.ts";
import guard from "./index.ts";

// No etcd listens at these URLs, so the plugin denies each deletion that it checks.
const members = { "etcd-0": "http://127.0.0.1:1", "etcd-1": "http://127.0.0.1:2" };
const cluster = { name: "main", namespace: "etcd", members };
const config = { clusters: [cluster], breakGlass: ["admins"] };

const namespaces = ["etcd", "shop"].map((name) => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name },
}));
const annotations = { "etcd-leader-guard.gatewright.dev/break-glass": "its disk is broken" };
const podWithBreakGlassOff = createPod("etcd-3", {
  annotations: { "etcd-leader-guard.gatewright.dev/break-glass": "false" },
});
const pods = [
  createPod("etcd-0"),
  createPod("etcd-1", {}, { phase: "Failed" }),
  createPod("etcd-2", { annotations }),
  podWithBreakGlassOff,
  createPod("etcd-10"),
  createPod("etcd-backup-7d9f8b6c5-x2x4z"),
  createPod("etcd-0", { namespace: "shop" }),
];
const deletionTimestamp = "2026-01-02T03:04:05Z";
const unreachable =
  /^etcd cluster "main": pod etcd-\d+ may be needed, because no member is serving reads\. Pod etcd-0 is not responding \(.*ECONNREFUSED 127\.0\.0\.1:1\)\. .*To delete it anyway, which can stop etcd: kubectl annotate pod etcd-\d+ --namespace etcd 'etcd-leader-guard/;

describe("etcd-leader-guard", () => {
  ignoreCallDeadlines();
  PluginTester.run("when etcd is unreachable", guard, {
    cluster: () => createFakeCluster({ objects: [...namespaces, ...pods] }),
    allows: [
      {
        name: "a Pod of another application",
        request: deletes(createPod("etcd-backup-7d9f8b6c5-x2x4z")),
        config,
      },
      {
        name: "a Pod in another namespace",
        request: deletes(createPod("etcd-0", { namespace: "shop" })),
        config,
      },
      {
        name: "the kubelet's DELETE at the end of a Pod's deletion",
        request: deletes(createPod("etcd-0", { deletionTimestamp })),
        config,
      },
      {
        name: "a deletion by the namespace controller",
        request: deletes(createPod("etcd-0"), { serviceAccount: "kube-system:namespace-controller" }),
        config,
      },
      {
        name: "a deletion by the Pod garbage collector, after the removal of the node",
        request: deletes(createPod("etcd-0"), {
          serviceAccount: "kube-system:pod-garbage-collector",
        }),
        config,
      },
      { name: "the eviction of a Pod that no longer exists", request: evicts(createPod("etcd-4")), config },
      {
        name: "the eviction of a Pod with the break-glass annotation",
        request: evicts(createPod("etcd-2")),
        config,
        warnings: ['etcd-leader-guard did not check etcd cluster "main": its disk is broken'],
        auditAnnotations: { "break-glass": "its disk is broken" },
      },
      {
        name: "a deletion by a user of a group in breakGlass",
        request: deletes(createPod("etcd-0"), { groups: ["admins"] }),
        config,
        warnings: ['etcd-leader-guard did not check etcd cluster "main": group admins'],
        auditAnnotations: { "break-glass": "group admins" },
      },
    ],
    denies: [
      {
        name: "the deletion of a member's Pod",
        request: deletes(createPod("etcd-0")),
        config,
        message: unreachable,
      },
      {
        name: "the deletion of a member's Pod by a deletecollection",
        request: deletes(createPod("etcd-0"), { name: "" }),
        config,
        message: unreachable,
      },
      {
        name: "the eviction of a member's Pod",
        request: evicts(createPod("etcd-0")),
        config,
        message: unreachable,
        code: 429,
        reason: "TooManyRequests",
      },
      {
        name: "the deletion of a Pod whose break-glass annotation is false",
        request: deletes(podWithBreakGlassOff),
        config,
        message: unreachable,
      },
      ...["no", "0", "FALSE", ""].map((value) => ({
        name: `the deletion of a Pod whose break-glass annotation is "${value}"`,
        request: deletes(
          createPod("etcd-0", { annotations: { "etcd-leader-guard.gatewright.dev/break-glass": value } }),
        ),
        config,
        message: unreachable,
      })),
      ...["generic-garbage-collector", "statefulset-controller"].map((controller) => ({
        name: `a deletion by the ${controller}`,
        request: deletes(createPod("etcd-0"), { serviceAccount: `kube-system:${controller}` }),
        config,
        message: unreachable,
      })),
      {
        name: "the Pod of a new member that is not in the configuration",
        request: deletes(createPod("etcd-10")),
        config,
        message: unreachable,
      },
    ],
    rejectsConfig: [
      { config: { clusters: [{ ...cluster, namespace: "etcd-*" }] }, message: /without wildcards/ },
      {
        config: { clusters: [{ ...cluster, members: { "etcd-*": "http://a:1" } }] },
        message: /name of a Pod/,
      },
      { config: { clusters: [cluster, cluster] }, message: /already belongs/ },
      {
        config: { clusters: [cluster], breakGlass: ["system:serviceaccount:a:b"] },
        message: /is a user/,
      },
      {
        name: "a URL without a port",
        config: { clusters: [{ ...cluster, members: { "etcd-0": "http://etcd-0.etcd" } }] },
        message: /pattern/,
      },
      {
        name: "a certificate without its key",
        config: { clusters: [{ ...cluster, tls: { caFile: "/ca.crt", certFile: "/tls.crt" } }] },
        message: /keyFile/,
      },
    ],
  });
});

// Not a case above, because PluginTester expects the same warnings in a dry run.
describe("etcd-leader-guard for a terminated Pod, when etcd is unreachable", () => {
  ignoreCallDeadlines();
  it("allows the deletion, and says why in a dry run", async () => {
    const connect = () => createFakeCluster({ objects: [...namespaces, ...pods] });
    const review = (dryRun: boolean) =>
      admit([guard(config)], deletes(createPod("etcd-1"), { dryRun }), { cluster: connect });
    expect(await review(false)).to.deep.include({ allowed: true, warnings: [] });
    const warnings = ['etcd cluster "main": pod etcd-1 has terminated, and no member is serving reads.'];
    expect(await review(true)).to.deep.include({ allowed: true, warnings });
  });
});

describe("etcd-leader-guard's webhook", () => {
  it("must receive the requests in etcd's namespace, so that a registration can't exclude it", async () => {
    const connection = createFakeCluster({ objects: namespaces });
    const webhooks = { "etcd.example.com": { plugins: [guard(config)] } };
    const { reviewers, close } = await createPipeline({ webhooks, cluster: connection });
    await close();
    await connection.close();
    expect(reviewers.get("/validate/etcd.example.com")?.endpoint.mustReceive?.namespaces).to.deep.equal(["etcd"]);
  });
});

describe("etcd-leader-guard with a wrong configuration", () => {
  ignoreCallDeadlines();
  const unlisted = createPod("kamaji-etcd-0");
  const cleanups: (() => Promise<void>)[] = [];
  afterEach(async () => {
    for (const close of cleanups.splice(0)) await close();
  });

  async function start(objects: ReturnType<typeof createPod>[], clusters: ClusterInput[] = [cluster]) {
    const connection = createFakeCluster({ objects: [...namespaces, ...objects] });
    const log = createRecordingLogger();
    const webhooks = { "etcd.example.com": { plugins: [guard({ ...config, clusters })] } };
    const pipeline = await createPipeline({ webhooks, cluster: connection, log });
    cleanups.push(pipeline.close, () => connection.close());
    // On a busy machine, each plugin can be slow.
    const getLogged = () => log.lines.filter(({ level, message }) => level === "warn" && message !== "slow plugin");
    return { pipeline, connection, getLogged };
  }

  it("warns for each deletion if no listed member has a Pod, and logs that once a minute", async () => {
    const { pipeline, getLogged } = await start([unlisted]);
    for (const request of [deletes(unlisted), evicts(unlisted), deletes(unlisted, { dryRun: true })]) {
      const { allowed, warnings } = await admit(pipeline, request);
      expect(allowed).to.equal(true);
      expect(warnings.join()).to.match(/^etcd cluster "main" is not guarded.*etcd is stopped, or "members" is wrong/);
    }
    expect(getLogged()).to.have.length(1);
    const later = Date.now() + 60_000;
    mock.method(Date, "now", () => later);
    await admit(pipeline, deletes(unlisted));
    expect(getLogged()).to.have.length(2);
  });

  const likelyMembers = {
    "etcd's ports": createStatefulPod("my-etcd-0"),
    "etcd's client port, and any name": createStatefulPod("store-0", [2379]),
    "the port of a URL": createStatefulPod("store-0", [2]),
    "etcd's name, and no ports": createStatefulPod("my-etcd-0", []),
    "etcd's gRPC gateway": createStatefulPod("store-0", [2379], { command: ["etcd", "--enable-grpc-gateway"] }),
  };
  for (const [what, pod] of Object.entries(likelyMembers)) {
    it(`denies the deletion and the eviction of an unlisted StatefulSet's Pod with ${what}`, async () => {
      const { pipeline, getLogged } = await start([pod]);
      const { status } = await admit(pipeline, deletes(pod));
      expect(status?.code).to.equal(403);
      expect(status?.message)
        .to.include(`pod ${pod.metadata.name} may be a member`)
        .and.include(`kubectl annotate pod ${pod.metadata.name} --namespace etcd`);
      expect((await admit(pipeline, deletes(pod, { name: "" }))).status).to.deep.equal(status);
      expect((await admit(pipeline, evicts(pod))).status).to.deep.include({ code: 429, message: status?.message });
      expect(getLogged()).to.have.length(1);
    });
  }

  it("denies the deletion of an unlisted Pod that a URL names, even if the listed Pods exist", async () => {
    const pod = createPod("store-0");
    const misnamed = { ...cluster, members: { ...members, "etcd-0": "http://store-0.store.invalid:2379" } };
    const { pipeline } = await start([pod, createPod("etcd-0"), createPod("etcd-1")], [misnamed]);
    expect((await admit(pipeline, deletes(pod))).status?.message).to.include("pod store-0 may be a member");
  });

  it("allows break-glass for an unlisted Pod that may be a member", async () => {
    const pod = createStatefulPod("my-etcd-0");
    const other = createStatefulPod("my-etcd-1");
    const annotated = { ...other, metadata: { ...other.metadata, annotations } };
    const { pipeline } = await start([pod, annotated]);
    for (const request of [deletes(annotated), evicts(annotated), evicts(pod, { groups: ["admins"] })]) {
      const { allowed, auditAnnotations } = await admit(pipeline, request);
      expect(allowed).to.equal(true);
      expect(Object.keys(auditAnnotations).join()).to.include("break-glass");
    }
  });

  it("allows the deletion of restore Pods, proxies and other StatefulSets if no listed member has a Pod", async () => {
    const { spec } = createStatefulPod("any");
    const others = [
      { ...createPod("restore-etcd-0"), spec },
      { ...createPod("etcd-proxy-7d9f8b6c5-x2x4z"), spec },
      createStatefulPod("etcd-proxy-0"),
      createStatefulPod("front-0", [2379], { command: ["etcd"], args: ["grpc-proxy", "start"] }),
      createStatefulPod("front-etcd-0", [2379], { command: ["sh", "-c", "exec etcd gateway start"] }),
      createStatefulPod("postgres-0", [5432]),
      createStatefulPod("etcd-backup-0", []),
      { ...createStatefulPod("my-etcd-0"), status: { phase: "Failed", conditions: [] } },
    ];
    const { pipeline } = await start(others);
    for (const pod of others) {
      for (const request of [deletes(pod), evicts(pod)]) {
        expect(await admit(pipeline, request), pod.metadata.name).to.include({ allowed: true });
      }
    }
  });

  it("allows the deletion of another etcd's Pod, even while a listed Pod is being replaced", async () => {
    const pod = createStatefulPod("other-etcd-0");
    for (const listed of [["etcd-0", "etcd-1"], ["etcd-1"]]) {
      const { pipeline } = await start([pod, ...listed.map((name) => createStatefulPod(name))]);
      expect(await admit(pipeline, deletes(pod))).to.deep.include({ allowed: true, warnings: [] });
    }
  });

  it("warns only about the cluster that has no Pods", async () => {
    const events = { ...cluster, name: "events", members: { "events-0": "http://127.0.0.1:1" } };
    const { pipeline } = await start([unlisted, createPod("etcd-1")], [cluster, events]);
    expect((await admit(pipeline, deletes(unlisted))).warnings.join())
      .to.include('"events"')
      .and.not.include('"main"');
  });

  it("doesn't warn for cleanup controllers, terminating Pods or other namespaces", async () => {
    const terminating = createPod("kamaji-etcd-1");
    const { pipeline, connection } = await start([unlisted, terminating]);
    await connection.delete("v1/pods", "kamaji-etcd-1", { namespace: "etcd" });
    for (const request of [
      deletes(unlisted, { serviceAccount: "kube-system:namespace-controller" }),
      deletes(createPod("kamaji-etcd-0", { deletionTimestamp })),
      deletes(createPod("web", { namespace: "shop" })),
      evicts(terminating),
    ]) {
      expect(await admit(pipeline, request)).to.deep.include({ allowed: true, warnings: [] });
    }
  });

  it("warns even if another Pod is terminating", async () => {
    const { pipeline, connection } = await start([unlisted, createPod("kamaji-etcd-1")]);
    await connection.delete("v1/pods", "kamaji-etcd-1", { namespace: "etcd" });
    expect((await admit(pipeline, evicts(createPod("kamaji-etcd-1")))).warnings).to.deep.equal([]);
    expect((await admit(pipeline, evicts(unlisted))).warnings.join()).to.include('"main" is not guarded');
  });

  let hasWaited: boolean;
  const brokenReads = {
    fails: () => Promise.reject(new Error("forbidden")),
    hangs() {
      // The review has 10 s, and must respond well before they're over.
      if (!hasWaited) mock.timers.tick(6_000);
      hasWaited = true;
      return new Promise<never>(() => {});
    },
  };
  for (const [name, get] of Object.entries(brokenReads)) {
    /** Starts the plugin with an API server that responds to this many reads, and then breaks. */
    async function startBroken(goodReadCount = 0) {
      let readCount = 0;
      const webhooks = await createWebhooks({
        webhooks: { "etcd.example.com": { plugins: [guard(config)] } },
        cluster: () => createFakeCluster({ objects: [...namespaces, ...pods] }),
        log: "silent",
        aroundHandler: ({ context }, next) => {
          const read = (...args: [never, never]) =>
            readCount++ < goodReadCount ? context.cluster.get(...args) : get();
          return next({ ...context, cluster: { get: read } as never });
        },
      });
      cleanups.push(webhooks.close);
      return (request: ReturnType<typeof deletes>) => {
        hasWaited = false;
        mock.timers.enable({ apis: ["setTimeout"] });
        return webhooks.review("/validate/etcd.example.com", request).finally(() => mock.timers.reset());
      };
    }

    it(`allows another Pod's deletion without a warning if reading the Pods ${name}`, async () => {
      const review = await startBroken();
      expect(await review(deletes(unlisted))).to.deep.include({ kind: "allow", warnings: [] });
    });

    it(`allows break-glass if reading the Pods ${name}`, async () => {
      const review = await startBroken();
      expect(await review(deletes(createPod("etcd-2", { annotations })))).to.include({ kind: "allow" });
      expect(await review(evicts(createPod("etcd-0"), { groups: ["admins"] }))).to.include({ kind: "allow" });
    });

    it(`denies an eviction with 429 if reading its Pod or the other Pods ${name}`, async () => {
      for (const goodReadCount of [0, 1]) {
        const review = await startBroken(goodReadCount);
        expect(JSON.stringify(await review(evicts(createPod("etcd-0")))))
          .to.include("can't read etcd's Pods")
          .and.include("TooManyRequests");
      }
    });
  }

  const unreadableFiles: Record<string, Partial<ClusterInput>> = {
    "/missing/password": { login: { username: "root", passwordFile: "/missing/password" } },
    "/missing/ca.crt": { tls: { caFile: "/missing/ca.crt" } },
    [import.meta.dirname]: { tls: { caFile: import.meta.dirname } },
  };
  it("logs the path of a file that it can't read, and names the options in the denial", async () => {
    for (const [path, options] of Object.entries(unreadableFiles)) {
      const { pipeline, getLogged } = await start(
        [createPod("etcd-0"), createPod("etcd-1")],
        [{ ...cluster, ...options }],
      );
      const { status } = await admit(pipeline, deletes(createPod("etcd-0")));
      expect(status?.message)
        .to.match(/network.*"members", "tls" or "login"/)
        .and.not.include("Wait until");
      expect(getLogged().map((line) => line["path"])).to.deep.equal([path]);
    }
  });
});

describe("etcd-leader-guard when etcd is healthy", () => {
  let etcd: StubbedEtcd;
  beforeEach(() => {
    etcd = stubEtcd();
  });
  afterEach(() => mock.restoreAll());

  const leader = createPod("etcd-0");
  const follower = createPod("etcd-1");
  const connect = (...others: ReturnType<typeof createPod>[]) =>
    createFakeCluster({ objects: [...namespaces, ...others, leader, follower, createPod("etcd-2")] });
  const configure = (overrides: Partial<ClusterInput> = {}) => ({
    ...cluster,
    members: Object.fromEntries(etcd.members.map(({ name, endpoint }) => [name, endpoint])),
    ...overrides,
  });
  const review = (request: ReturnType<typeof deletes>, overrides?: Partial<ClusterInput>) =>
    admit([guard({ clusters: [configure(overrides)] })], request, { cluster: () => connect() });

  it("denies the deletion of the leader by default", async () => {
    const { status } = await review(deletes(leader));
    expect(status?.message).to.include("pod etcd-0 is the leader; 3 of 3 voters are healthy. First transfer");
    expect(etcd).to.include({ leaderId: "1", recordCount: 0 });
  });

  it("recognizes swapped URLs by the peer URLs, if the members aren't named like their Pods", async () => {
    const { members: urls } = configure();
    for (const [index, member] of etcd.members.entries()) Object.assign(member, { name: `member-${index}` });
    const swapped = { ...urls, "etcd-0": urls["etcd-1"], "etcd-1": urls["etcd-0"] };
    expect((await review(deletes(leader), { members: swapped })).status?.message).to.include(
      'Pod etcd-0 has the URL of etcd-1 in the "members" option.',
    );
    expect(await review(deletes(follower), { members: urls })).to.include({ allowed: true });
  });

  const removals = {
    "a deletion": deletes(leader),
    "an eviction": evicts(leader),
    "an eviction with a grace period": evicts(leader, { deleteOptions: { gracePeriodSeconds: 5 } }),
  };
  for (const [name, request] of Object.entries(removals)) {
    it(`records ${name} and moves the leadership, with leader: transfer`, async () => {
      const { allowed, warnings } = await review(request, { leader: "transfer" });
      expect(allowed).to.equal(true);
      expect(warnings).to.deep.equal(['etcd cluster "main": the leadership was moved to etcd-1']);
      expect(etcd).to.include({ leaderId: "2", transferCount: 1 });
      expect(etcd.record?.lease).to.equal("30");
    });
  }

  describe("after a leadership transfer", () => {
    let connection: ReturnType<typeof connect>;
    let log: ReturnType<typeof createRecordingLogger>;
    beforeEach(() => {
      connection = connect();
      log = createRecordingLogger();
    });
    afterEach(() => connection.close());

    /** Returns the message of the denial, or undefined. */
    async function evict(name: string) {
      const plugin = guard({ clusters: [configure({ leader: "transfer" })] });
      const webhooks = { "etcd.example.com": { plugins: [plugin] } };
      const pipeline = await createPipeline({ webhooks, cluster: connection, log });
      try {
        return (await admit(pipeline, evicts(createPod(name)))).status?.message;
      } finally {
        await pipeline.close();
      }
    }

    /** Evicts the leader, and lets the time run out after the plugin has checked the members twice more. */
    async function evictUntilDeadline(getReportedLeader: StubbedEtcd["getReportedLeader"]) {
      let now = Date.now();
      const clock = mock.method(Date, "now", () => now);
      let responsesAfterTransfer = 0;
      etcd.getReportedLeader = (id) => {
        if (etcd.transferCount > 0 && ++responsesAfterTransfer > 2 * etcd.members.length) now += 10_000;
        return getReportedLeader(id);
      };
      return evict("etcd-0").finally(() => clock.mock.restore());
    }

    /** Evicts the leader while etcd-2 never learns of a new one, and then lets etcd-2 catch up. */
    async function evictWithDisconnectedFollower() {
      const message = await evictUntilDeadline((id) => (id === "3" ? "1" : etcd.leaderId));
      etcd.getReportedLeader = () => etcd.leaderId;
      return message;
    }

    it("waits for a follower to catch up", async () => {
      let staleResponses = 3;
      etcd.getReportedLeader = (id) => (id === "3" && staleResponses-- > 0 ? "1" : etcd.leaderId);
      expect(await evict("etcd-0")).to.equal(undefined);
      expect(staleResponses).to.be.below(0);
      expect(etcd.transferCount).to.equal(1);
    });

    it("denies the deletion if a follower doesn't catch up, and reports that the leadership has moved", async () => {
      expect(await evictWithDisconnectedFollower())
        .to.include("pod etcd-0 was the leader. The leadership was moved to etcd-1, but ")
        .and.include("Without it, 1 would be left, and the quorum is 2. Pod etcd-2 does not know the latest leader.");
      expect(JSON.stringify(log.lines)).to.include("etcd leadership moved");
      expect(etcd.transferCount).to.equal(1);
    });

    it("denies the deletion without a second transfer if the Pod leads again", async () => {
      let newLeaderResponses = 1;
      const message = await evictUntilDeadline(() => (etcd.transferCount > 0 && newLeaderResponses-- > 0 ? "2" : "1"));
      expect(message).to.match(/was moved to etcd-1, but .* It is the leader again\./);
      expect(etcd.transferCount).to.equal(1);
    });

    for (const ageSeconds of [0, 4, 10]) {
      it(`allows a retry ${ageSeconds} s after a denial, and records it for the full time`, async () => {
        expect(await evictWithDisconnectedFollower()).to.include("The leadership was moved");
        etcd.recordAgeSeconds = ageSeconds;
        expect(await evict("etcd-0")).to.equal(undefined);
        expect(await evict("etcd-2")).to.include("Pod etcd-0 is being deleted. Try again in 20 s.");
      });
    }

    it("allows a retry if the call timed out, although it has moved the leadership", async () => {
      etcd.transferError = new Error("Deadline exceeded");
      expect(await evict("etcd-0")).to.include("A call to etcd failed");
      etcd.recordAgeSeconds = 10;
      expect(await evict("etcd-0")).to.equal(undefined);
    });

    it("delays other Pods for only 5 s after a transfer whose deletion was denied", async () => {
      await evictWithDisconnectedFollower();
      etcd.recordAgeSeconds = 4;
      expect(await evict("etcd-2")).to.include("Pod etcd-0 is transferring its leadership. Try again.");
      etcd.recordAgeSeconds = 5;
      expect(await evict("etcd-2")).to.equal(undefined);
    });

    it("denies the deletion if another Pod's deletion was allowed during the wait", async () => {
      const other = await connection.get("v1/pods", "etcd-2", { namespace: "etcd" });
      const value = Buffer.from(JSON.stringify({ state: "allowed", name: "etcd-2", uid: other?.metadata.uid }));
      etcd.getReportedLeader = () => {
        if (etcd.transferCount > 0) etcd.record = { value, lease: "30" };
        return etcd.leaderId;
      };
      expect(await evict("etcd-0")).to.match(/was moved to etcd-1, but .* Pod etcd-2 is being deleted\./);
    });

    it("still delays a retry if the deletion was allowed", async () => {
      expect(await evict("etcd-0")).to.equal(undefined);
      etcd.recordAgeSeconds = 10;
      expect(await evict("etcd-0")).to.include("Its deletion was allowed 10 s ago");
    });
  });

  const dryRuns = {
    "a dry run of a deletion": deletes(leader, { dryRun: true }),
    "an eviction whose body asks for a dry run": evicts(leader, { deleteOptions: { dryRun: ["All"] } }),
  };
  for (const [name, request] of Object.entries(dryRuns)) {
    it(`allows ${name} without changing etcd`, async () => {
      expect(await review(request, { leader: "transfer" })).to.include({ allowed: true });
      expect(etcd).to.include({ leaderId: "1", recordCount: 0 });
    });
  }

  it("names the Pod and its role in a warning when it allows a dry run", async () => {
    const toWarnings = (summary: string) => [`etcd cluster "main": pod ${summary}; 3 of 3 voters are healthy.`];
    expect((await review(deletes(follower, { dryRun: true }))).warnings).to.deep.equal(
      toWarnings("etcd-1 is a follower"),
    );
    for (const request of Object.values(dryRuns)) {
      expect((await review(request, { leader: "transfer" })).warnings).to.deep.equal(
        toWarnings("etcd-0 is the leader"),
      );
    }
    expect((await review(deletes(follower))).warnings).to.deep.equal([]);
  });

  it("reports no finding for an allowed deletion in warn mode, in audit mode or under an exception", async () => {
    const plugin = guard({ clusters: [configure()] });
    const exceptions = [{ namespace: "etcd", reason: "a test", until: "2999-01-01" }];
    const cases = [
      [{ plugin, enforcement: "warn" }, deletes(follower)],
      [{ plugin, enforcement: "audit" }, evicts(follower)],
      [{ plugin, enforcement: "audit" }, deletes(follower, { dryRun: true })],
      [{ plugin, exceptions }, deletes(follower)],
    ] as const;
    for (const [entry, request] of cases) {
      const result = await admit([entry], request, { cluster: () => connect() });
      expect(result).to.deep.include({ allowed: true, warnings: [], auditAnnotations: {} });
    }
  });

  it("ignores the Pods of another namespace's etcd cluster, although they have the same names", async () => {
    const plugin = guard({ clusters: [configure({ name: "shop", namespace: "shop" }), configure()] });
    const inShop = (name: string) => createPod(name, { namespace: "shop" });
    const request = deletes(inShop("etcd-1"));
    const { status } = await admit([plugin], request, { cluster: () => connect(inShop("etcd-0"), inShop("etcd-1")) });
    expect(status?.message).to.include("Pod etcd-2 does not exist.");
  });

  it("gives up on etcd before the review times out, so that a hanging etcd causes a denial", async () => {
    await review(deletes(follower));
    const finishedAt = Date.now();
    mock.method(Date, "now", () => finishedAt + 60_000);
    // The review has 10 s, and a tenth is reserved for the response.
    expect(etcd.getCallOptions?.().deadline).to.be.at.most(finishedAt + 9_001);
  });

  it("checks ten requests at a time, and denies an eleventh", async () => {
    const connection = connect();
    const webhooks = { "etcd.example.com": { plugins: [guard({ clusters: [configure()] })] } };
    const pipeline = await createPipeline({ webhooks, cluster: connection });
    try {
      for (const burst of ["the first burst", "the next burst"]) {
        const { promise, resolve: respond } = Promise.withResolvers<void>();
        etcd.available = promise;
        const reviews = Array.from({ length: 11 }, () => admit(pipeline, deletes(follower)));
        const { status } = await Promise.race(reviews);
        respond();
        const allowedCount = (await Promise.all(reviews)).filter(({ allowed }) => allowed).length;
        expect(status?.message, burst).to.include("there are too many requests");
        expect(allowedCount, burst).to.equal(10);
      }
    } finally {
      await pipeline.close();
      await connection.close();
    }
  });
});
