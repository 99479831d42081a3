import { admit, creates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { pod } from "../test/pod.ts";
import imagePullSecrets from "./images/image-pull-secrets.ts";
import ingressHosts from "./network/ingress-hosts.ts";
import loadBalancerClasses from "./network/load-balancer-classes.ts";
import namespaceLabels from "./objects/namespace-labels.ts";
import protectedObjects from "./objects/protected-objects.ts";
import requiredLabels from "./objects/required-labels.ts";
import requiredProbes from "./reliability/required-probes.ts";
import defaultResources from "./resources/default-resources.ts";
import requiredResources from "./resources/required-resources.ts";

const labels = { team: ["*"] };
const limits = { memory: "1Gi" };

describe("validation of policy options", () => {
  for (const [plugin, reason] of [
    [namespaceLabels({ labels: ["team-"] }), "label key"],
    [namespaceLabels({ labels: ["a".repeat(64)] }), "label key"],
    [requiredLabels({ labels: { "example..com/team": ["*"] } }), "label key"],
    [requiredLabels({ labels, resources: [] }), "/resources"],
    [requiredLabels({ labels, resources: ["apps/v1/deployments/scale"] }), "no subresource"],
    [requiredLabels({ labels, resources: ["v1/pods/status"] }), "no subresource"],
    [requiredLabels({ labels, resources: ["apps/v1/deployment"] }), "deployments"],
    [protectedObjects({ resources: ["v1/pods/status"] }), "no subresource"],
    [defaultResources({ namespaces: { "team-": { limits } } }), "must be a namespace"],
    [defaultResources({ namespaces: { "*": {} } }), "a request or a limit"],
    [requiredResources({ requests: [], limits: [] }), "must have a resource"],
    [requiredProbes({ ignoredContainers: ["*"] }), "all containers"],
    [ingressHosts({ sharedHosts: ["*"] }), "all hosts"],
    [loadBalancerClasses({ classes: ["internal, external"] }), "class name"],
    [imagePullSecrets({ secrets: { "example.com": "shop/key" } }), "name of a Secret"],
  ] as const) {
    it(`rejects ${JSON.stringify(plugin.config)} for ${plugin.name}`, async () => {
      const webhooks = { "a.example.com": { plugins: [plugin] } };
      const message = await admit(webhooks, creates(pod({}))).then(
        () => "accepted",
        (error: Error) => error.message,
      );
      expect(message).to.contain(reason);
    });
  }
});
