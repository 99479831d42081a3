import { definePlugin } from "@gatewright/core";
import { checkConfig, CONFIG, hasMember } from "./config.ts";
import { importEtcd3, withMembers } from "./etcd.ts";
import { reviewDeletion, toPod } from "./review-deletion.ts";

/** Controllers that remove the Pods of deleted namespaces and nodes. */
const CONTROLLERS = [
  "system:serviceaccount:kube-system:namespace-controller",
  "system:serviceaccount:kube-system:pod-garbage-collector",
];

/** Maximum number of reviews at the same time. Each review connects to all members. */
const MAX_REVIEWS = 10;

/**
 * Denies the deletion and the eviction of an etcd leader's Pod, and of a Pod that the quorum needs. See the package's
 * README for the configuration and the limits.
 */
export default definePlugin({
  name: "etcd-leader-guard",
  config: CONFIG,
  checkConfig,
  reads: ({ clusters }) => ({
    "v1/pods": {
      namespaces: [...new Set(clusters.map(({ namespace }) => namespace))],
      keep: toPod,
    },
  }),
  connects: ({ clusters }) => clusters.flatMap(({ members }) => Object.values(members)),
  async setup() {
    // A bundle without etcd3 must fail at its start, and not at the first deletion.
    await importEtcd3();
    return { reviews: 0 };
  },
  validate: {
    // An eviction deletes the Pod without a DELETE request.
    on: { "v1/pods": ["DELETE"], "v1/pods/eviction": ["CREATE"] },
    sideEffects: "NoneOnDryRun",
    mustReceive: ({ clusters }) => ({ namespaces: clusters.map(({ namespace }) => namespace) }),
    async handle(request, { cluster, config, state, deadline, deny, warn, audit, log }) {
      const { operation, namespace, userInfo, object, oldObject } = request;
      // An item of a deletecollection has its name only in the object.
      const name = request.name || (oldObject?.metadata.name ?? "");
      const guarded = config.clusters.find(
        (candidate) => candidate.namespace === namespace && hasMember(candidate, name),
      );
      if (guarded === undefined || CONTROLLERS.includes(userInfo.username ?? "")) return;
      // The kubelet's last DELETE must be allowed, or the Pod stays Terminating.
      if (oldObject?.metadata.deletionTimestamp) return;
      const pod = await cluster.get("v1/pods", name, { namespace });
      if (pod === undefined) return;

      const group = userInfo.groups?.find((userGroup) => config.breakGlass.includes(userGroup));
      // The cache may not have an annotation that was just added.
      const reason = (oldObject ? toPod(oldObject) : pod).breakGlass;
      const isReason = !/^(false|no|0|)$/i.test(reason);
      const exemption = isReason ? reason : group && `group ${group}`;
      if (exemption) {
        warn(`etcd-leader-guard did not check etcd cluster "${guarded.name}": ${exemption}`);
        audit("break-glass", exemption);
        return;
      }

      const reject = (why: string) =>
        deny(`etcd cluster "${guarded.name}": pod ${name} ${why}`, {
          // `kubectl drain` tries again only after 429.
          ...(operation === "CREATE" && { reason: "TooManyRequests" }),
        });
      if (state.reviews === MAX_REVIEWS) {
        reject("was not checked, because there are too many requests. Try again.");
        return;
      }
      state.reviews++;
      try {
        const isDryRun = request.dryRun || (operation === "CREATE" && !!object.deleteOptions?.dryRun?.length);
        const pods = await cluster.list("v1/pods", { namespace });
        // The review must end before its deadline.
        const end = deadline - (deadline - Date.now()) / 10;
        const { denial, newLeader } = await withMembers(guarded, end, (members) =>
          reviewDeletion({ pod, pods, members, config: guarded, isDryRun }),
        );
        if (denial !== undefined) reject(denial);
        if (newLeader !== undefined) {
          log.info({ cluster: guarded.name, from: name, to: newLeader }, "etcd leadership moved");
          warn(`etcd cluster "${guarded.name}": the leadership was moved to ${newLeader}`);
        }
      } finally {
        state.reviews--;
      }
    },
  },
});
