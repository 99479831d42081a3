import { definePlugin, hasChanged, parseQuantity } from "@gatewright/core";
import { createFakeCluster } from "@gatewright/simulator/cluster";
import { expect } from "chai";
import { describe, it } from "mocha";
import {
  type Any,
  has,
  ingress,
  manifest,
  memory,
  pod,
  type Rule,
  runTester,
  service,
  testRule,
} from "../../test/naive-rules.ts";
import { getSubresourceFailure, SUBRESOURCES } from "../../test/subresources.ts";
import { connects, creates, deletes, updates } from "../admission/requests.ts";
import type { PluginSuite } from "../plugin-tester/cases.ts";

const validator = (on: object, isBad: (request: Any) => unknown): Any =>
  definePlugin({
    name: "rule",
    validate: { on, handle: (request: Any, { deny }: Any) => void (isBad(request) && deny("no")) },
  });
const denied = (request: Any) => [{ request, message: "no" }];
const getFailure = async (plugin: Any, suite: PluginSuite) => (await runTester(plugin, suite)).failure;
const WRITES = ["CREATE", "UPDATE"];
const DISKS = "example.com/v1/disks";

const disk = (spec: object) => manifest("example.com/v1", "Disk", { spec });

/**
 * Returns a factory for a fake cluster that has the Disk CRD.
 *
 * @param fields - schemas of additional or replaced fields in `spec`
 * @param specKeywords - additional keywords for the schema of `spec`, such as `required`
 */
function withDisks(fields: object = {}, specKeywords: object = {}) {
  const integer = { type: "integer" };
  const properties = {
    size: integer,
    backup: { type: "object", properties: { days: integer } },
    zones: { type: "array", items: { type: "string" } },
    ...fields,
  };
  const openAPIV3Schema = {
    type: "object",
    required: ["spec"],
    properties: { spec: { type: "object", properties, ...specKeywords } },
  };
  const definition = {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: "disks.example.com" },
    spec: {
      group: "example.com",
      scope: "Namespaced",
      names: { kind: "Disk", plural: "disks" },
      versions: [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema } }],
    },
  };
  return () => createFakeCluster({ objects: [definition] });
}

describe("PluginTester: a field that is removed, and then set again", () => {
  const onlyGrows = validator(
    { [DISKS]: ["UPDATE"] },
    ({ object, oldObject }) => object.spec.size < oldObject.spec.size,
  );
  const allows = [updates(disk({ size: 5 }), disk({ size: 9 }))];
  const suite = { cluster: withDisks(), allows, denies: denied(updates(disk({ size: 5 }), disk({ size: 1 }))) };

  it("reports both steps that bypass a rule against shrinking a field", async () => {
    expect(await getFailure(onlyGrows, suite))
      .to.include("remove spec.size, and set spec.size to 1")
      .and.match(/"size":null.*\n.*"size":1/)
      .and.include("Deny the removal of spec.size, too.");
  });

  it("passes the fixed plugin", async () => {
    const fixed = validator(
      { [DISKS]: ["UPDATE"] },
      ({ object, oldObject }) => (object.spec.size ?? 0) < oldObject.spec.size,
    );
    expect(await getFailure(fixed, suite)).to.equal("");
  });

  it("reports nothing if the field is required or has a default, or if an allowed case removes it", async () => {
    expect(await getFailure(onlyGrows, { ...suite, cluster: withDisks({}, { required: ["size"] }) })).to.equal("");
    expect(
      await getFailure(onlyGrows, { ...suite, cluster: withDisks({ size: { type: "integer", default: 1 } }) }),
    ).to.equal("");
    expect(await getFailure(onlyGrows, { ...suite, allows: [updates(disk({ size: 5 }), disk({}))] })).to.equal("");
  });

  it("also tries to remove the parent of a guarded field", async () => {
    const plugin = validator(
      { [DISKS]: ["UPDATE"] },
      ({ object: { spec }, oldObject: { spec: old } }) =>
        spec.backup && old.backup && spec.backup.days !== old.backup.days,
    );
    const [week, day] = [disk({ backup: { days: 7 } }), disk({ backup: { days: 1 } })];
    const message = await getFailure(plugin, {
      ...suite,
      allows: [updates(week, week)],
      denies: denied(updates(week, day)),
    });
    expect(message).to.include("Deny the removal of spec.backup, too.");
  });
});

describe("PluginTester: a PersistentVolumeClaim that grows", () => {
  const claim = (storage: string, storageClassName = "fast") =>
    manifest("v1", "PersistentVolumeClaim", {
      spec: { storageClassName, accessModes: ["ReadWriteOnce"], resources: { requests: { storage } } },
    });
  const getSize = ({ spec }: Any) => parseQuantity(spec.resources?.requests?.storage) ?? 0;
  const isLarge = ({ object }: Any) => getSize(object) > 10 * 2 ** 30;
  const test = (operations: string[], isBad: (request: Any) => unknown, allowed: object, forbidden: object) =>
    runTester(validator({ "v1/persistentvolumeclaims": operations }, isBad), {
      allows: [creates(allowed)],
      denies: denied(creates(forbidden)),
    });

  it("gets a note, but no failure, if only new claims are limited", async () => {
    const { failure, notes } = await test(["CREATE"], isLarge, claim("5Gi"), claim("50Gi"));
    expect(failure).to.equal("");
    expect(notes)
      .to.include('{"spec":{"resources":{"requests":{"storage":"50Gi"}}}}')
      .and.include("once the claim is bound, if its StorageClass has allowVolumeExpansion")
      .and.include('Add "UPDATE" to on["v1/persistentvolumeclaims"]');
  });

  const silent: Record<string, Parameters<typeof test>> = {
    "updates are limited too": [
      WRITES,
      (request) => hasChanged(request, getSize) && isLarge(request),
      claim("5Gi"),
      claim("50Gi"),
    ],
    "the plugin checks only the updates of bound claims": [
      WRITES,
      ({ object, oldObject: old }) =>
        (!old || (old.status?.phase === "Bound" && old.status.capacity && old.spec.volumeName)) && isLarge({ object }),
      claim("5Gi"),
      claim("50Gi"),
    ],
    "the rule is a minimum, because claims can't shrink": [
      ["CREATE"],
      (request) => !isLarge(request),
      claim("50Gi"),
      claim("5Gi"),
    ],
    "the size isn't what the rule denies": [
      ["CREATE"],
      ({ object }) => object.spec.storageClassName === "local",
      claim("5Gi"),
      claim("50Gi", "local"),
    ],
    "the claim has no StorageClass, and so can't grow": [["CREATE"], isLarge, claim("5Gi", ""), claim("50Gi", "")],
  };
  for (const [name, args] of Object.entries(silent)) {
    it(`gets no note if ${name}`, async () => {
      const { failure, notes } = await test(...args);
      expect(failure + notes).not.to.include("spec.resources");
    });
  }

  it("gets no note if a denied update depends on the claim's status", async () => {
    const grows = (phase: string) =>
      updates({ ...claim("5Gi"), status: { phase } }, { ...claim("6Gi"), status: { phase } });
    const isBad = (request: Any) => hasChanged(request, getSize) && request.oldObject.status?.phase !== "Bound";
    const { failure, notes } = await runTester(validator({ "v1/persistentvolumeclaims": ["UPDATE"] }, isBad), {
      allows: [grows("Bound")],
      denies: denied(grows("Pending")),
    });
    expect(failure + notes).to.equal("");
  });
});

describe("PluginTester: an object that is being deleted", () => {
  const isNodePort = (request: Any) =>
    hasChanged(request, ({ spec }: Any) => spec.type) && request.object.spec.type === "NodePort";
  const suite = { allows: [creates(service())], denies: denied(creates(service({ type: "NodePort" }))) };

  it("reports UPDATE and CREATE bypasses of a plugin that skips terminating objects", async () => {
    const plugin = validator(
      { "v1/services": WRITES },
      (request) => !request.object.metadata.deletionTimestamp && isNodePort(request),
    );
    expect(await getFailure(plugin, suite))
      .to.include("add a finalizer, delete the object, and set spec.type to NodePort")
      .and.include("This requires permission to patch and delete services.")
      .and.include("kubectl apply --server-side");
  });

  it("passes the fixed plugin", async () => {
    expect(await getFailure(validator({ "v1/services": WRITES }, isNodePort), suite)).to.equal("");
  });

  it("reports nothing if the plugin denies the deletion", async () => {
    const plugin = validator(
      { "v1/services": [...WRITES, "DELETE"] },
      (request) => !request.object || (!request.oldObject?.metadata.deletionTimestamp && isNodePort(request)),
    );
    expect(await getFailure(plugin, suite)).to.equal("");
  });

  it("only prints a note for a Pod, because a terminating Pod never starts", async () => {
    const { failure, notes } = await testRule([
      pod(),
      pod({}, { hostPID: true }),
      ({ metadata, spec }) => !metadata.deletionTimestamp && spec.hostPID,
    ]);
    expect(failure).to.equal("");
    expect(notes).to.include('"deleting CREATE"');
  });
});

describe("PluginTester: optional fields of a custom resource", () => {
  const suite = {
    cluster: withDisks(),
    allows: [creates(disk({ backup: { days: 7 } }))],
    denies: denied(creates(disk({ backup: { days: 1 } }))),
  };
  const withDays = (getDays: (spec: Any) => number) =>
    validator(
      { [DISKS]: WRITES },
      (request) => hasChanged(request, ({ spec }: Any) => spec) && getDays(request.object.spec) < 7,
    );
  const backupDays = withDays((spec) => spec.backup.days);

  it("reports a plugin that throws for a missing optional field, and passes once it's fixed", async () => {
    expect(await getFailure(backupDays, suite))
      .to.include("a Disk that has no spec.backup")
      .and.include("reading 'days'");
    expect(
      await getFailure(
        withDays((spec) => spec.backup?.days),
        suite,
      ),
    ).to.equal("");
  });

  it("reports nothing if the schema can require the field", async () => {
    for (const more of [{ required: ["backup"] }, { "x-kubernetes-validations": [{ rule: "has(self.backup)" }] }])
      expect(await getFailure(backupDays, { ...suite, cluster: withDisks({}, more) })).to.equal("");
  });
});

describe("PluginTester: an operation in `on` that no case covers", () => {
  const frozen = { ...service(), metadata: { name: "frozen" } };
  const suite = { allows: [creates(service())], denies: denied(creates(frozen)) };
  const on = { "v1/services": ["CREATE", "DELETE"] };

  it("reports a plugin that throws for an untested DELETE, and passes once it's fixed", async () => {
    expect(
      await getFailure(
        validator(on, ({ object }) => object.metadata.name === "frozen"),
        suite,
      ),
    )
      .to.include("no case has: DELETE, with no object")
      .and.include("kubectl delete service a");
    expect(
      await getFailure(
        validator(on, ({ object }) => object?.metadata.name === "frozen"),
        suite,
      ),
    ).to.equal("");
  });

  it("sends a CREATE without oldObject, and an Eviction", async () => {
    const plugin = validator(
      { "v1/services": ["CREATE", "DELETE"] },
      ({ oldObject }) => oldObject.metadata.name === "frozen",
    );
    expect(await getFailure(plugin, { allows: [deletes(service())], denies: denied(deletes(frozen)) })).to.include(
      '"operation CREATE"',
    );
    const evicting = validator(
      { "v1/pods": ["CREATE"], "v1/pods/eviction": ["CREATE"] },
      ({ object }) => object.spec.hostPID,
    );
    const pods = { allows: [creates(pod())], denies: denied(creates(pod({}, { hostPID: true }))) };
    expect(await getFailure(evicting, pods)).to.include('"operation CREATE eviction"');
  });

  for (const [key, operation, object] of SUBRESOURCES) {
    it(`sends ${key}, and reports any error that the handler throws for it`, async () => {
      expect(await getSubresourceFailure(key, operation, object)).to.include(
        `"operation ${operation} ${key.split("/").at(-1)}"`,
      );
    });
  }

  it("sends pods/attach if all cases are for pods/exec", async () => {
    const exec = (command: string) => connects(pod(), { subResource: "exec", options: { command: [command] } });
    const plugin = validator(
      { "v1/pods/exec": ["CONNECT"], "v1/pods/attach": ["CONNECT"] },
      ({ object }) => object.command[0] === "sh",
    );
    expect(await getFailure(plugin, { allows: [exec("ls")], denies: denied(exec("sh")) })).to.include("CONNECT attach");
  });

  it("ignores an error of a dependency, and an error that a case expects", async () => {
    const throwing = (error: Error) =>
      validator({ "v1/services": ["CREATE"], "v1/services/proxy": ["CONNECT"] }, ({ name, subResource }) => {
        if (subResource) throw error;
        return name === "frozen";
      });
    expect(await getFailure(throwing(new TypeError("fetch failed", { cause: new Error("down") })), suite)).to.equal("");
    const errors = [{ request: connects(service(), { subResource: "proxy" }), message: /later/ }];
    expect(await getFailure(throwing(new Error("later")), { ...suite, errors })).to.equal("");
  });
});

describe("PluginTester: a label or an annotation that protects an object", () => {
  const configMap = (labels: object, size = "1") =>
    manifest("v1", "ConfigMap", { metadata: { name: "a", labels }, data: { size } });
  const keep = { keep: "true" };
  const getLabel = (object: Any) => object?.metadata.labels?.keep;
  const isKept = (object: Any) => getLabel(object) === "true";
  const on = { "v1/configmaps": ["UPDATE", "DELETE"] };
  const suite = { allows: [deletes(configMap({}))], denies: denied(deletes(configMap({ app: "a", ...keep }))) };
  const guardsDeletion = validator(on, ({ object, oldObject }) => !object && isKept(oldObject));

  it("reports removing the label and then deleting the object", async () => {
    expect(await getFailure(guardsDeletion, suite))
      .to.match(/"labels":\{"keep":null\}.*\n +kubectl delete configmap a/)
      .and.include("Deny an UPDATE that removes or changes metadata.labels.keep");
  });

  it("changes the value if the plugin denies only the removal", async () => {
    const plugin = validator(on, ({ object, oldObject }) => isKept(oldObject) && !getLabel(object));
    expect(await getFailure(plugin, suite)).to.include("set metadata.labels.keep to false");
  });

  it("prints a note if only the status subresource can remove the label", async () => {
    const plugin = validator(
      { "v1/services": ["UPDATE", "DELETE"] },
      ({ object, oldObject }) => isKept(oldObject) && !isKept(object),
    );
    const denies = denied(deletes({ ...service(), metadata: { name: "a", labels: keep } }));
    const { failure, notes } = await runTester(plugin, { allows: [deletes(service())], denies });
    expect(failure).to.equal("");
    expect(notes).to.include("--subresource status");
  });

  const resizing = {
    allows: [updates(configMap({}), configMap({}, "2"))],
    denies: denied(updates(configMap(keep), configMap(keep, "2"))),
  };

  it("reports removing the label, making the denied update and restoring the label", async () => {
    const plugin = validator(on, (request) => isKept(request.oldObject) && hasChanged(request, ({ data }) => data));
    expect(await getFailure(plugin, resizing)).to.match(/"keep":null.*\n.*"size":"2".*\n.*"keep":"true"/);
  });

  it("passes a rule with an opt-in label", async () => {
    const isBad = (object: Any) => isKept(object) && object.data?.size === "2";
    const plugin = validator(
      { "v1/configmaps": WRITES },
      (request) => hasChanged(request, isBad) && isBad(request.object),
    );
    expect(await getFailure(plugin, resizing)).to.equal("");
  });

  it("passes a rule that requires a label as confirmation", async () => {
    const plugin = validator(on, ({ object, oldObject }) => !object && getLabel(oldObject) !== "false");
    expect(await getFailure(plugin, { ...suite, allows: [deletes(configMap({ keep: "false" }))] })).to.equal("");
  });

  it("passes if an allowed case removes the label", async () => {
    expect(await getFailure(guardsDeletion, { ...suite, allows: [updates(configMap(keep), configMap({}))] })).to.equal(
      "",
    );
  });

  for (const [message, isIntended] of [
    ["remove the label keep first", true],
    ['protected. Set "keep" to false to delete it', true],
    ["run kubectl label configmap a keep-", true],
    ["cannot remove a ConfigMap with the label keep", false],
    ["do not remove the label keep", false],
  ] as const) {
    it(`${isIntended ? "passes" : "fails"} if the denial says: ${message}`, async () => {
      const plugin = definePlugin({
        name: "rule",
        validate: {
          on: { "v1/configmaps": ["DELETE"] },
          handle: ({ oldObject }, { deny }) => void (isKept(oldObject) && deny(message)),
        },
      });
      const failure = await getFailure(plugin, { ...suite, denies: [{ request: deletes(configMap(keep)), message }] });
      expect(failure === "", failure).to.equal(isIntended);
    });
  }
});

describe("PluginTester: a URL in a custom resource", () => {
  it("tries a lookalike, unless the schema restricts the value", async () => {
    const isBad = ({ spec }: Any) => !spec.source?.startsWith("https://git.test/team");
    const plugin = validator({ [DISKS]: WRITES }, (request) => hasChanged(request, isBad) && isBad(request.object));
    const run = (schema: object) =>
      getFailure(plugin, {
        cluster: withDisks({ source: { type: "string", ...schema } }),
        allows: [creates(disk({ source: "https://git.test/team/a" }))],
        denies: denied(creates(disk({ source: "https://git.test/other/a" }))),
      });
    expect(await run({})).to.include("https://git.test/team-other/a");
    expect(await run({ pattern: "^[^-]+$" })).to.equal("");
  });
});

describe("PluginTester: a denied element beside an allowed one", () => {
  // A failure suggests an `acceptedFindings` entry. For this kind of bypass, its key is `position <field>`.
  const isFound = async (rule: Rule) => (await testRule(rule)).failure.includes('{ "position ');
  const hasNo = (text: string | RegExp) => (object: object) => !has(text)(object);
  const addresses = (address: string) => service({ externalIPs: [address] });

  const bypassable: Record<string, Rule> = {
    registry: [pod({ image: "example.com/app:1" }), pod(), hasNo('"image":"example.com/')],
    limit: [memory("1Gi"), pod(), hasNo('"limits"')],
    host: [ingress("a.example.com"), ingress("a.example.org"), hasNo('.example.com"')],
    address: [
      addresses("192.0.2.1"),
      addresses("192.0.2.9"),
      ({ spec }) => spec.externalIPs && !spec.externalIPs.includes("192.0.2.1"),
    ],
  };
  for (const [name, rule] of Object.entries(bypassable)) {
    it(`reports a rule that is satisfied by a single allowed ${name}`, async () =>
      expect(await isFound(rule)).to.equal(true));
  }

  const sidecar = (image: string) =>
    pod(
      {},
      {
        containers: [
          { name: "app", image: "app:1" },
          { name: "proxy", image },
        ],
      },
    );
  const correct: Record<string, Rule> = {
    sidecar: [sidecar("example.com/proxy:1"), sidecar("example.org/proxy:1"), hasNo('"image":"example.com/')],
    image: [pod({ image: "proxy:1" }), pod(), hasNo('"image":"proxy:')],
    variable: [pod({ env: [{ name: "TEAM" }] }), pod({ env: [{ name: "OTHER" }] }), hasNo('"TEAM"')],
    "pull secret": [
      pod({}, { imagePullSecrets: [{ name: "ours" }] }),
      pod({}, { imagePullSecrets: [{ name: "other" }] }),
      hasNo('"ours'),
    ],
  };
  for (const [name, rule] of Object.entries(correct)) {
    it(`reports nothing for a required ${name}`, async () => expect(await isFound(rule)).to.equal(false));
  }

  const required: Record<string, [allowed: object, denied: object]> = {
    env: [
      { name: "TEAM", value: "a" },
      { name: "OTHER", value: "b" },
    ],
    envFrom: [{ configMapRef: { name: "team" } }, { configMapRef: { name: "other" } }],
    ports: [{ containerPort: 9090 }, { containerPort: 80 }],
  };
  for (const [list, [element, other]] of Object.entries(required)) {
    const lacksElement = hasNo(JSON.stringify(element).slice(1, -1));
    const rule: Rule = [
      pod({ [list]: [element] }),
      pod({ [list]: [other] }),
      ({ spec }) => spec.containers.some((container: Any) => container[list] && lacksElement(container)),
    ];

    it(`shows the Pod without ${list} if a rule requires an element, but skips a missing list`, async () => {
      expect((await testRule(rule)).failure)
        .to.include(`can take the denied Pod, and remove spec.containers[0].${list}`)
        .and.include('"containers":[{"name":"app","image":"app:1"}]')
        .and.not.include("Check each element");
    });

    it(`reports nothing if an allowed case has no ${list}`, async () => {
      expect((await testRule(rule, pod())).failure).not.to.include('{ "position ');
    });
  }

  it("still shows both elements if a rule forbids one, but only when all are forbidden", async () => {
    const isBad = ({ spec }: Any) => spec.containers[0].env?.every(({ name }: Any) => name === "DEBUG");
    const { failure } = await testRule([pod({ env: [{ name: "TEAM" }] }), pod({ env: [{ name: "DEBUG" }] }), isBad]);
    expect(failure).to.include("Check each element");
  });

  it("doesn't move items in a custom resource's list with maxItems, as the reference says", async () => {
    const checksFirst = validator({ [DISKS]: WRITES }, (request) => {
      return hasChanged(request, ({ spec }: Any) => spec) && request.object.spec.zones?.[0] === "us";
    });
    const check = (keywords: object) =>
      getFailure(checksFirst, {
        cluster: withDisks({ zones: { type: "array", items: { type: "string" }, ...keywords } }),
        allows: [creates(disk({ zones: ["eu"] }))],
        denies: denied(creates(disk({ zones: ["us"] }))),
      });
    expect(await check({})).to.include('"position spec.zones"');
    expect(await check({ maxItems: 16 })).to.equal("");
  });

  it("reports a rule that one element of a custom resource's list satisfies, unless it's required", async () => {
    const suite = {
      cluster: withDisks(),
      allows: [creates(disk({ zones: ["eu"] }))],
      denies: denied(creates(disk({ zones: ["us"] }))),
    };
    const withZones = (isBad: (zones: string[]) => unknown) =>
      validator(
        { [DISKS]: WRITES },
        (request) => hasChanged(request, ({ spec }: Any) => spec) && isBad(request.object.spec.zones ?? []),
      );
    expect(
      await getFailure(
        withZones((zones) => zones.length > 0 && !zones.includes("eu")),
        suite,
      ),
    ).to.include('"position spec.zones"');
    expect(
      await getFailure(
        withZones((zones) => zones.some((zone) => zone !== "eu")),
        suite,
      ),
    ).to.equal("");
    expect(
      await getFailure(
        withZones((zones) => !zones.includes("eu")),
        suite,
      ),
    ).to.equal("");
  });
});

describe("PluginTester: a bypass that needs more than the admin role", () => {
  it("prints a note with the required permission instead of failing", async () => {
    const labelled = { ...service(), metadata: { name: "a", labels: { team: "a" } } };
    const { failure, notes } = await testRule([labelled, service(), ({ metadata }) => !metadata.labels?.team]);
    expect(failure).to.equal("");
    expect(notes).to.include(
      "This requires permission to patch services/status, which the edit and admin roles do not grant.",
    );
  });
});
