import { creates, PluginTester, updates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { pod } from "../../test/pod.ts";
import type { Pod } from "./control.ts";
import podSecurity from "./pod-security.ts";
import { findViolations } from "./standard.ts";

const safe = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ["ALL"] },
  runAsNonRoot: true,
  seccompProfile: { type: "RuntimeDefault" },
};
const contextField = "spec.containers[0].securityContext";
const podWithContext = (securityContext: object) => pod({ securityContext });

PluginTester.run("pod-security: baseline", podSecurity, {
  allows: [
    creates(pod()),
    {
      name: "a new label of a Pod that is older than the policy",
      request: updates(pod({}, { hostNetwork: true }), {
        ...pod({}, { hostNetwork: true }),
        metadata: { name: "web", labels: { team: "a" } },
      }),
    },
    {
      name: "a host in a probe, before v1.34",
      config: { version: "v1.33" },
      request: creates(pod({ livenessProbe: { tcpSocket: { host: "example.com", port: 80 } } })),
    },
  ],
  denies: [
    {
      name: "a Pod whose image Istio would replace",
      request: creates(pod({ image: "auto" }, { hostNetwork: true })),
      message: 'Pod Security "baseline" does not allow this field',
    },
    {
      name: "the Pod's host namespaces",
      request: creates(pod({}, { hostNetwork: true, hostPID: true })),
      messages: [
        { field: "spec.hostNetwork", message: 'Pod Security "baseline" does not allow this field' },
        { field: "spec.hostPID", message: 'Pod Security "baseline" does not allow this field' },
      ],
    },
    {
      name: "a forbidden capability beside an allowed capability",
      request: creates(podWithContext({ capabilities: { add: ["CHOWN", "SYS_ADMIN"] } })),
      field: `${contextField}.capabilities.add[1]`,
      message: /^Pod Security "baseline" does not allow SYS_ADMIN, only AUDIT_WRITE, CHOWN, /,
    },
    {
      name: "a privileged sidecar",
      request: creates(
        pod(
          {},
          {
            initContainers: [{ name: "log", restartPolicy: "Always", securityContext: { privileged: true } }],
          },
        ),
      ),
      field: "spec.initContainers[0].securityContext.privileged",
      message: /does not allow this field$/,
    },
    {
      name: "a host in a probe, in a version that is not known yet",
      config: { version: "v1.99" },
      request: creates(pod({ livenessProbe: { tcpSocket: { host: "example.com", port: 80 } } })),
      field: "spec.containers[0].livenessProbe.tcpSocket.host",
      message: /does not allow this field$/,
    },
    {
      name: "a new image of a Pod that is older than the policy",
      request: updates(pod({}, { hostIPC: true }), pod({ image: "nginx:2" }, { hostIPC: true })),
      field: "spec.hostIPC",
      message: /does not allow this field$/,
    },
  ],
  rejectsConfig: [
    { config: { level: "privileged" }, pointer: "/level", message: /must be/ },
    { config: { version: "1.34" }, pointer: "/version", message: /such as v1.34$/ },
  ],
});

const HERE = "here or in the Pod's securityContext";
const missing = [
  { field: `${contextField}.allowPrivilegeEscalation`, message: 'Pod Security "restricted" requires false' },
  { field: `${contextField}.capabilities.drop`, message: 'Pod Security "restricted" requires ALL' },
  { field: `${contextField}.runAsNonRoot`, message: `Pod Security "restricted" requires true, ${HERE}` },
  {
    field: `${contextField}.seccompProfile.type`,
    message: `Pod Security "restricted" requires RuntimeDefault or Localhost, ${HERE}`,
  },
];

PluginTester.run("pod-security: restricted", podSecurity, {
  config: { level: "restricted" },
  allows: [
    creates(podWithContext(safe)),
    {
      name: "a Windows Pod without settings that Windows does not have",
      request: creates(pod({}, { os: { name: "windows" }, securityContext: { runAsNonRoot: true } })),
    },
    {
      name: "root in a user namespace",
      request: creates(pod({ securityContext: { ...safe, runAsUser: 0 } }, { hostUsers: false })),
    },
  ],
  denies: [
    { name: "a Pod without settings", request: creates(pod()), messages: missing },
    {
      name: "a Deployment without settings",
      podTemplates: "deny",
      request: creates({
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata: { name: "web" },
        spec: { template: pod() },
      }),
      messages: missing.map(({ field, message }) => ({
        field: field.replace("spec.", "spec.template.spec."),
        message,
      })),
    },
    {
      name: "a new ephemeral container without settings",
      request: updates(
        podWithContext(safe),
        pod({ securityContext: safe }, { ephemeralContainers: [{ name: "a", image: "busybox" }] }),
        { subResource: "ephemeralcontainers" },
      ),
      messages: missing.map(({ field, message }) => ({
        field: field.replace("containers", "ephemeralContainers"),
        message,
      })),
    },
    {
      name: "a capability that baseline allows, with one message",
      request: creates(podWithContext({ ...safe, capabilities: { drop: ["ALL"], add: ["CHOWN"] } })),
      field: `${contextField}.capabilities.add[0]`,
      message: 'Pod Security "restricted" does not allow CHOWN, only NET_BIND_SERVICE',
    },
    {
      name: "a hostPath volume",
      request: creates(pod({ securityContext: safe }, { volumes: [{ name: "logs", hostPath: { path: "/var" } }] })),
      field: "spec.volumes[0].hostPath",
      message: /does not allow hostPath, only configMap, csi,/,
    },
  ],
});

describe("findViolations(pod, level, version)", () => {
  it("returns at most 200 violations, because thousands would block the server", () => {
    const add = Array.from({ length: 200_000 }, () => "SYS_ADMIN");
    const large = podWithContext({ capabilities: { add } }) as Pod;
    const found = findViolations(large, "restricted", "latest");
    expect(found).to.have.length.within(100, 200);
  });
});

describe("pod-security: the fields of Kubernetes 1.38", () => {
  for (const list of ["containers", "initContainers", "ephemeralContainers"]) {
    for (const version of ["v1.0", "v1.37", "latest"]) {
      const findFields = (level: "baseline" | "restricted", container: object) => {
        const spec = { [list]: [{ name: "a", securityContext: safe, ...container }] };
        return findViolations(pod({ securityContext: safe }, spec) as Pod, level, version).map(({ field }) => field);
      };

      it(`denies hostCgroupNamespace in ${list} at both levels of ${version}`, () => {
        for (const level of ["baseline", "restricted"] as const) {
          expect(findFields(level, { hostCgroupNamespace: true })).to.deep.equal([
            `spec.${list}[0].hostCgroupNamespace`,
          ]);
          expect(findFields(level, { hostCgroupNamespace: false })).to.deep.equal([]);
        }
      });

      it(`allows only read-only cgroups in ${list} at the restricted level of ${version}`, () => {
        const withMode = (mountMode: unknown) => ({ securityContext: { ...safe, cgroupOptions: { mountMode } } });
        for (const mode of ["Writable", ""]) {
          expect(findFields("restricted", withMode(mode))).to.deep.equal([
            `spec.${list}[0].securityContext.cgroupOptions.mountMode`,
          ]);
          expect(findFields("baseline", withMode(mode))).to.deep.equal([]);
        }
        for (const mode of ["ReadOnly", undefined, null])
          expect(findFields("restricted", withMode(mode))).to.deep.equal([]);
      });
    }
  }
});
