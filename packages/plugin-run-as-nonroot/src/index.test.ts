import { creates, PluginTester, updates } from "@gatewright/testing";
import { createPod, type PodSecurity, pod, withManagedFields, withSpec } from "../test/pod.ts";
import plugin from "./index.ts";
import type { SecurityContext } from "./pod-security.ts";

const CONFLICT = "uid 0 is root, which contradicts runAsNonRoot: true";
const INHERITED = /^uid 0 is root, but the Pod has runAsNonRoot: true/;
const COULD_BE_ROOT = "must be true if runAsUser is not set, because the image could run as root";
const ROOT = "uid 0 is root, which is not allowed";
const POD_UID = "this container sets no runAsUser and inherits uid 0 from the Pod";
const POD_UID_CONFLICT = `${POD_UID}, which contradicts runAsNonRoot: true`;
const root = { runAsUser: 0 };
const asksForRoot = { runAsNonRoot: false, runAsUser: 0 };
const conflict = pod({ runAsNonRoot: true, runAsUser: 0 });
const defaults = { runAsNonRoot: true, runAsUser: 1234 };
/** The settings of a container whose image defines a user. */
const imageUser = { runAsNonRoot: true };
const uid7 = { runAsNonRoot: false, runAsUser: 7 };
const userNamespace = { hostUsers: false } as PodSecurity;
/** A database whose init container changes the owner of its volume. */
const withRootInit = withSpec(
  { initContainers: [{ name: "chown", securityContext: root }] },
  pod({ fsGroup: 1000 } as SecurityContext, [{ runAsUser: 1000 }]),
);

/** Returns a case in which the plugin changes only the pod's settings, to `after`. */
const sets = (
  name: string,
  own: SecurityContext | undefined,
  after: SecurityContext,
  containers: SecurityContext[] = [{}],
) => ({ name, request: creates(pod(own, containers)), object: pod(after, containers) });

/** Returns a case in which the plugin denies one field. */
const denies = (
  name: string,
  [own, ...containers]: [SecurityContext, ...SecurityContext[]],
  field: string,
  message: string | RegExp,
) => ({ name, request: creates(pod(own, containers)), field: `spec.${field}`, message });

PluginTester.run("run-as-nonroot", plugin, {
  acceptedFindings: {
    "override securityContext.runAsNonRoot": "In a container with a nonzero uid, runAsNonRoot: true is no conflict.",
  },
  patches: [
    {
      ...sets("a Pod without a securityContext", undefined, defaults),
      // The API server has added an empty securityContext.
      patch: [
        { op: "add", path: "/spec/securityContext/runAsNonRoot", value: true },
        { op: "add", path: "/spec/securityContext/runAsUser", value: defaults.runAsUser },
      ],
    },
    sets("a Pod with null instead of missing fields", { runAsNonRoot: null, runAsUser: null }, defaults),
    sets("a Pod with a uid", { runAsUser: 1000 }, { runAsNonRoot: true, runAsUser: 1000 }),
    sets("a Pod with uid 0, which asks for root", root, asksForRoot),
    sets("a Pod in which one container asks for root and another sets nothing", {}, defaults, [asksForRoot, {}]),
    ...[{}, { runAsUser: 1000 }].map((own) => ({
      name: `an init container and a container with only uid 0 beside a plain one, in a Pod with ${JSON.stringify(own)}`,
      request: creates(withSpec({ initContainers: [{ name: "i", securityContext: root }] }, pod(own, [{}, root]))),
      object: withSpec(
        { initContainers: [{ name: "i", securityContext: asksForRoot }] },
        pod({ ...defaults, ...own }, [{}, asksForRoot]),
      ),
    })),
    sets("a Pod with a container that sets runAsNonRoot: false, but no uid", {}, defaults, [{ runAsNonRoot: false }]),
    sets("a Pod without containers, to which a later webhook may add some", {}, defaults, []),
    {
      ...sets("a Pod in which only some containers are non-root, with a warning", {}, defaults, [imageUser, {}, uid7]),
      warnings: [
        'container "c0" runs as uid 1234 instead of the user of its image; to keep that user, set ' +
          "spec.securityContext.runAsNonRoot: true",
      ],
    },
    {
      name: "a Pod with hostUsers: false, like any other Pod",
      request: creates(withSpec(userNamespace, pod())),
      object: withSpec(userNamespace, pod(defaults)),
    },
  ],
  allows: [
    {
      name: "a Pod with a uid in each container",
      request: creates(pod(undefined, [{ runAsUser: 7 }])),
    },
    {
      name: "a Pod with a uid or runAsNonRoot: true in each container and init container",
      request: creates(withSpec({ initContainers: [{ name: "i", securityContext: imageUser }] }, pod({}, [uid7]))),
    },
    {
      name: "a container that keeps its image's user beside a service mesh's root init container",
      request: creates(
        withSpec({ initContainers: [{ name: "i", securityContext: asksForRoot }] }, pod({}, [imageUser])),
      ),
    },
    { name: "an init container with only uid 0, if the others have chosen a user", request: creates(withRootInit) },
    { name: "a Pod whose only container has uid 0", request: creates(pod({}, [root])) },
    { name: "a Pod with runAsNonRoot: false", request: creates(pod({ runAsNonRoot: false })) },
    {
      name: "a Pod with runAsNonRoot: true, whose containers keep their image's user",
      request: creates(pod(imageUser)),
    },
  ],
  denies: [
    denies(
      "a Pod with runAsNonRoot: true and uid 0, even if no container inherits them",
      [{ runAsNonRoot: true, runAsUser: 0 }, { runAsUser: 7 }],
      "securityContext.runAsUser",
      CONFLICT,
    ),
    denies(
      "a Pod with runAsNonRoot: true and uid 0 in a container",
      [{ runAsNonRoot: false }, {}, { runAsNonRoot: true, runAsUser: 0 }],
      "containers[1].securityContext.runAsUser",
      CONFLICT,
    ),
    denies(
      "a Pod with uid 0, and runAsNonRoot: true in a container",
      [root, {}, imageUser],
      "containers[1].securityContext.runAsUser",
      POD_UID_CONFLICT,
    ),
    {
      name: "a container with only uid 0, if another mutator has set runAsNonRoot",
      request: creates(withSpec({ securityContext: { runAsNonRoot: true } }, withManagedFields(pod({}, [root])))),
      field: "spec.containers[0].securityContext.runAsUser",
      message: INHERITED,
    },
    {
      name: "a container with only uid 0, if the Pod's creator has chosen the same values as the defaults",
      request: creates(withManagedFields(pod(defaults, [root, {}]))),
      field: "spec.containers[0].securityContext.runAsUser",
      message: INHERITED,
    },
    {
      name: "a root init container in a Pod that sets runAsNonRoot: true",
      request: creates(withSpec({ securityContext: imageUser }, withRootInit)),
      field: "spec.initContainers[0].securityContext.runAsUser",
      message: INHERITED,
    },
    {
      name: "a Pod with uid 0 in containers and init containers, with all fields in one response",
      request: creates(
        withSpec({ initContainers: [{ name: "i0" }, { name: "i1", securityContext: root }] }, pod(defaults, [root])),
      ),
      messages: ["spec.initContainers[1]", "spec.containers[0]"].map((at) => ({
        field: `${at}.securityContext.runAsUser`,
        message: INHERITED,
      })),
    },
    {
      name: "a Deployment with runAsNonRoot: true and uid 0 in the Pod template, with podTemplates",
      request: creates({
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata: { name: "web" },
        spec: { template: { spec: conflict.spec } },
      }),
      podTemplates: "deny",
      field: "spec.template.spec.securityContext.runAsUser",
      message: CONFLICT,
    },
  ],
});

PluginTester.run("run-as-nonroot: options", plugin, {
  config: { runAsUser: 10_001, skippedNamespaces: ["legacy"] },
  patches: [
    sets("a Pod with the uid in runAsUser", {}, { runAsNonRoot: true, runAsUser: 10_001 }),
    {
      ...sets("a Pod without a uid if runAsUser is null", undefined, imageUser, [
        { capabilities: { add: ["NET_ADMIN"] } },
      ]),
      config: { runAsUser: null },
    },
    {
      name: "a Pod in kube-system if skippedNamespaces does not list kube-system",
      webhook: { disableDefaultExclusions: ["kube-system"] },
      request: creates(pod(), { namespace: "kube-system" }),
      object: pod({ runAsNonRoot: true, runAsUser: 10_001 }),
    },
  ],
  allows: [
    {
      name: "a Pod in a namespace of skippedNamespaces",
      request: creates(conflict, { namespace: "legacy" }),
    },
    {
      name: "a Pod without a securityContext in kube-system by default",
      webhook: { disableDefaultExclusions: ["kube-system"] },
      config: {},
      request: creates(pod(), { namespace: "kube-system" }),
    },
    {
      name: "a Pod with runAsNonRoot: true and uid 0 in kube-public by default",
      config: {},
      request: creates(conflict, { namespace: "kube-public" }),
    },
  ],
  rejectsConfig: [
    { config: { runAsUser: 0 }, pointer: "/runAsUser", message: "must be >= 1" },
    { config: { runAsUser: 2 ** 31 }, pointer: "/runAsUser", message: "must be <= 2147483647" },
    {
      config: { skippedNamespaces: ["Kube-System"] },
      pointer: "/skippedNamespaces/0",
      message: "must be the name of a namespace, without wildcards",
    },
    { config: { strict: "false" }, pointer: "/strict", message: /boolean/ },
    { config: { stict: true }, pointer: "/stict", message: /did you mean "strict"/ },
  ],
});

PluginTester.run("run-as-nonroot: strict", plugin, {
  config: { strict: true },
  patches: [sets("a Pod without a securityContext", undefined, defaults)],
  allows: [
    {
      name: "a Pod with runAsNonRoot: false whose containers have runAsNonRoot: true",
      request: creates(pod({ runAsNonRoot: false }, [imageUser])),
    },
    {
      name: "a Pod with uid 0 whose containers have another uid",
      request: creates(pod(root, [{ runAsUser: 7 }])),
    },
  ],
  denies: [
    denies("uid 0 in a Pod, with one message for all containers", [root, {}, {}], "securityContext.runAsUser", ROOT),
    denies(
      "runAsNonRoot: false without a uid in a container",
      [imageUser, { runAsNonRoot: false }],
      "containers[0].securityContext.runAsNonRoot",
      COULD_BE_ROOT,
    ),
    {
      name: "the Pod of kubectl debug node that asks for root",
      request: creates(withSpec({ nodeName: "node-1" } as PodSecurity, pod({}, [asksForRoot]))),
      field: "spec.containers[0].securityContext.runAsUser",
      message: ROOT,
    },
    {
      name: "uid 0 in a Pod with hostUsers: false",
      request: creates(withSpec(userNamespace, pod(asksForRoot))),
      field: "spec.securityContext.runAsUser",
      message: ROOT,
    },
    {
      name: "an init container with only uid 0, although the others have chosen a user",
      request: creates(withRootInit),
      field: "spec.initContainers[0].securityContext.runAsUser",
      message: ROOT,
    },
    denies("uid 0 in a container beside a plain one", [{}, root, {}], "containers[0].securityContext.runAsUser", ROOT),
    denies("uid 0 in a container", [imageUser, root], "containers[0].securityContext.runAsUser", ROOT),
    denies(
      "runAsNonRoot: true and uid 0 in a Pod, with one message",
      [{ runAsNonRoot: true, runAsUser: 0 }, {}, { runAsNonRoot: false }],
      "securityContext.runAsUser",
      CONFLICT,
    ),
  ],
});

/** Returns a request like that of `kubectl debug`, with the ephemeral containers before and after. */
function debugRequest(own: SecurityContext, before: SecurityContext[], after: SecurityContext[]) {
  const [old, changed] = [before, after].map((all) => {
    const ephemeralContainers = all.map((securityContext, index) => ({
      name: `e${index}`,
      securityContext,
    }));
    return withSpec({ ephemeralContainers }, pod(own, [{ runAsNonRoot: true, runAsUser: 0 }]));
  });
  return updates(old ?? {}, changed ?? {}, { subResource: "ephemeralcontainers" });
}
const inEphemeral = (index: number, key = "runAsUser") => `spec.ephemeralContainers[${index}].securityContext.${key}`;

PluginTester.run("run-as-nonroot: ephemeral containers", plugin, {
  allows: [
    { name: "the Pod before it's debugged", request: creates(pod(defaults)) },
    {
      name: "an ephemeral container without settings in a Pod without settings",
      request: debugRequest({}, [], [{}]),
    },
    {
      name: "an ephemeral container with a uid, although an older ephemeral container has uid 0",
      request: debugRequest(defaults, [root], [root, { runAsUser: 7 }]),
    },
  ],
  denies: [
    {
      name: "an ephemeral container with uid 0",
      request: debugRequest(defaults, [{}], [{}, root]),
      field: inEphemeral(1),
      message: INHERITED,
    },
    {
      name: "an ephemeral container that was changed to uid 0",
      request: debugRequest(defaults, [{}], [root]),
      field: inEphemeral(0),
      message: INHERITED,
    },
    {
      name: "an ephemeral container with uid 0 that was changed to runAsNonRoot: true",
      request: debugRequest(defaults, [asksForRoot], [{ runAsNonRoot: true, runAsUser: 0 }]),
      field: inEphemeral(0),
      message: CONFLICT,
    },
    {
      name: "an ephemeral container that inherits runAsNonRoot: true and uid 0",
      request: debugRequest({ runAsNonRoot: true, runAsUser: 0 }, [], [{}]),
      field: inEphemeral(0),
      message: POD_UID_CONFLICT,
    },
    {
      name: "an ephemeral container that inherits uid 0, if strict is true",
      config: { strict: true },
      request: debugRequest(asksForRoot, [], [{}]),
      field: inEphemeral(0),
      message: `${POD_UID}, which is not allowed`,
    },
    {
      name: "an ephemeral container without settings in a Pod without settings, if strict is true",
      config: { strict: true },
      request: debugRequest({}, [root, {}], [root, {}, {}]),
      field: inEphemeral(2, "runAsNonRoot"),
      message: COULD_BE_ROOT,
    },
  ],
});

const adds = (...add: string[]) => ({ capabilities: { add } });
const debugging = { ...pod().spec, nodeName: "node-1" };
const debugged = createPod({ ...debugging, securityContext: defaults });

PluginTester.run("run-as-nonroot: warnings", plugin, {
  patches: [
    {
      ...sets("a container with added capabilities, with a warning", {}, defaults, [adds("NET_ADMIN", "NET_RAW")]),
      warnings: [
        "spec.containers[0] asks for NET_ADMIN, NET_RAW, which usually only root can use, but runs as uid 1234; " +
          "for root, set runAsNonRoot: false and runAsUser: 0 in its securityContext",
      ],
    },
    {
      ...sets("a privileged container, with a warning that does not advise root if strict is true", {}, defaults, [
        { privileged: true },
      ]),
      config: { strict: true },
      warnings: [/asks for privileged, .* but runs as uid 1234$/],
    },
    sets("a container with NET_BIND_SERVICE, without a warning", {}, defaults, [adds("NET_BIND_SERVICE")]),
    sets("a container with NET_ADMIN that asks for root, without a warning", {}, defaults, [
      { ...adds("NET_ADMIN"), ...asksForRoot },
      {},
    ]),
    sets("a container with runAsNonRoot: true and a uid, without a warning about its image's user", {}, defaults, [
      { runAsNonRoot: true, runAsUser: 7 },
      {},
    ]),
    {
      name: "a Pod with nodeName in which only some containers have a uid, with a warning",
      request: creates(withSpec({ nodeName: "node-1" } as PodSecurity, pod({}, [uid7, {}]))),
      object: withSpec({ nodeName: "node-1" } as PodSecurity, pod(defaults, [uid7, {}])),
      warnings: [/on node "node-1"/],
    },
    {
      name: "the Pod of kubectl debug node, with a warning that names a namespace for root",
      request: creates(createPod(debugging)),
      object: debugged,
      warnings: [
        `run-as-nonroot does not let this Pod run as root on node "node-1". If it needs root, as a controller's helper or kubectl debug node may, add its namespace to skippedNamespaces, or use --namespace kube-system`,
      ],
    },
    {
      name: "the Pod of kubectl debug node, with a short warning if skippedNamespaces is empty",
      config: { skippedNamespaces: [] },
      request: creates(createPod(debugging)),
      object: debugged,
      warnings: [/skippedNamespaces$/],
    },
  ],
  allows: [
    {
      name: "the Pod of kubectl debug node that asks for root, without a warning",
      request: creates(withSpec({ nodeName: "node-1" } as PodSecurity, pod({}, [asksForRoot]))),
    },
    {
      name: "a container with NET_ADMIN and a uid from the Pod, without a warning",
      request: creates(pod({ runAsNonRoot: true, runAsUser: 7 }, [adds("NET_ADMIN")])),
    },
  ],
  denies: [
    {
      name: "uid 0 beside a container with NET_ADMIN, without a warning",
      request: creates(pod(defaults, [root, adds("NET_ADMIN")])),
      message: INHERITED,
      warnings: [],
    },
  ],
});

const claim = { name: "data", persistentVolumeClaim: { claimName: "data" } };
const claimTemplate = { spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } } };
const ephemeralClaim = { name: "scratch", ephemeral: { volumeClaimTemplate: claimTemplate } };
const emptyDir = { name: "tmp", emptyDir: {} };
const withVolumes = (volumes: object[], own: object = {}, containers?: SecurityContext[]) =>
  withSpec({ volumes } as PodSecurity, pod(own, containers));

/** Returns a case in which the plugin changes the settings of a Pod with these volumes, without a warning. */
const setsWithVolumes = (name: string, volumes: object[], own: object, after: object, config = {}) => ({
  name,
  config,
  request: creates(withVolumes(volumes, own)),
  object: withVolumes(volumes, after),
  warnings: [],
});

PluginTester.run("run-as-nonroot: volumes", plugin, {
  patches: [
    ...[claim, ephemeralClaim].map((volume) => ({
      ...setsWithVolumes(`a Pod with the claim ${volume.name}, with a warning`, [emptyDir, volume], {}, defaults),
      warnings: [
        `run-as-nonroot runs this Pod as uid 1234, which may not be able to write to volume "${volume.name}"; ` +
          "set spec.securityContext.fsGroup",
      ],
    })),
    setsWithVolumes("a Pod without a claim", [emptyDir], {}, defaults),
    setsWithVolumes("a Pod with a claim and an fsGroup", [claim], { fsGroup: 0 }, { ...defaults, fsGroup: 0 }),
    setsWithVolumes("a Pod with a claim and its image's user", [claim], {}, imageUser, { runAsUser: null }),
    setsWithVolumes("a Pod with a claim and its own uid", [claim], { runAsUser: 1234 }, defaults),
    ...(
      [
        ["a claim", [claim], {}, { ...defaults, fsGroup: 2000 }],
        ["no volumes, to which a later webhook may add one", [], {}, { ...defaults, fsGroup: 2000 }],
        ["its own fsGroup", [claim], { fsGroup: 0 }, { ...defaults, fsGroup: 0 }],
        ["its own uid", [claim], { runAsUser: 7 }, { runAsNonRoot: true, runAsUser: 7 }],
      ] as const
    ).map(([what, volumes, own, after]) =>
      setsWithVolumes(`with the fsGroup option, a Pod with ${what}`, [...volumes], own, after, { fsGroup: 2000 }),
    ),
    {
      ...setsWithVolumes("with the fsGroup option and runAsUser: null", [claim], {}, { ...imageUser, fsGroup: 0 }),
      config: { runAsUser: null, fsGroup: 0 },
    },
  ],
  allows: [
    {
      name: "a Pod with a claim that sets runAsNonRoot",
      config: { fsGroup: 2000 },
      request: creates(withVolumes([claim], imageUser)),
      warnings: [],
    },
    {
      name: "a Pod with a claim and a uid in each container",
      request: creates(withVolumes([claim], {}, [uid7])),
      warnings: [],
    },
  ],
  rejectsConfig: [
    { config: { fsGroup: -1 }, pointer: "/fsGroup", message: "must be >= 0" },
    { config: { fsGroup: 2 ** 31 }, pointer: "/fsGroup", message: "must be <= 2147483647" },
  ],
});

const OS = "kubernetes.io/os";
const BETA_OS = "beta.kubernetes.io/os";
const BUILD = "node.kubernetes.io/windows-build";
type Operator = "In" | "NotIn" | "Exists" | "DoesNotExist";

/** Returns required node affinity. A node must match all expressions of one term. */
function affinity(...terms: [key: string, Operator, ...values: string[]][][]): PodSecurity {
  const nodeSelectorTerms = terms.map((term) => ({
    matchExpressions: term.map(([key, operator, ...values]) => ({ key, operator, values })),
  }));
  const requiredDuringSchedulingIgnoredDuringExecution = { nodeSelectorTerms };
  return { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution } } };
}

PluginTester.run("run-as-nonroot: Windows", plugin, {
  allows: Object.entries({
    "spec.os": { os: { name: "windows" } },
    "a node selector": { nodeSelector: { [OS]: "windows" } },
    "a node selector for a Windows build": { nodeSelector: { [BUILD]: "10.0.20348" } },
    "required affinity for a Windows build": affinity([[BUILD, "Exists"]]),
    "required affinity with several terms": affinity(
      [
        ["pool", "In", "a"],
        [OS, "In", "windows"],
      ],
      [[BETA_OS, "NotIn", "linux", "darwin"]],
    ),
  }).map(([by, spec]) => ({
    name: `a Pod that excludes Linux by ${by}`,
    request: creates(withSpec(spec, conflict)),
  })),
  patches: Object.entries({
    "one term allows Linux": affinity([[OS, "In", "windows"]], [["pool", "In", "a"]]),
    "the affinity excludes Windows": affinity([[OS, "NotIn", "windows"]]),
    "the affinity excludes one Windows build": affinity([[BUILD, "NotIn", "10.0.17763"]]),
    "the affinity excludes all Windows builds": affinity([[BUILD, "DoesNotExist"]]),
    "it has only Pod affinity": { affinity: { podAntiAffinity: {} } },
    "its affinity selects a node by name, as in a DaemonSet": {
      affinity: {
        nodeAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: {
            nodeSelectorTerms: [{ matchFields: [{ key: "metadata.name", operator: "In", values: ["node-1"] }] }],
          },
        },
      },
    } satisfies PodSecurity,
    "spec.os is linux": { os: { name: "linux" }, ...affinity([[OS, "In", "windows"]]) },
  }).map(([by, spec]) => ({
    name: `a Pod that can run on Linux, because ${by}`,
    request: creates(withSpec(spec, pod())),
    object: withSpec(spec, pod(defaults)),
  })),
});

const withGroup = (runAsGroup: number, context: SecurityContext = {}) =>
  ({ ...context, runAsGroup }) as SecurityContext;

PluginTester.run("run-as-nonroot: runAsGroup", plugin, {
  patches: [
    ...[
      sets("a Pod that gets the default uid", {}, withGroup(2000, defaults)),
      sets("a Pod with its own group", withGroup(7), withGroup(7, defaults)),
      sets("a Pod with group 0", withGroup(0), withGroup(0, defaults)),
      sets("a container with its own group", {}, withGroup(2000, defaults), [withGroup(7)]),
      sets("a Pod with its own uid", { runAsUser: 7 }, { runAsNonRoot: true, runAsUser: 7 }),
    ].map((testCase) => ({ ...testCase, config: { runAsGroup: 2000 } })),
    { ...sets("a Pod that keeps its image's user", {}, imageUser), config: { runAsUser: null, runAsGroup: 2000 } },
  ],
  allows: [{ name: "a Pod that sets runAsNonRoot", request: creates(pod(imageUser)), config: { runAsGroup: 2000 } }],
  rejectsConfig: [{ config: { runAsGroup: -1 }, pointer: "/runAsGroup", message: "must be >= 0" }],
});
