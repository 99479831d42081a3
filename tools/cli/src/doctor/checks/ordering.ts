import { type Check, type CheckContext, createProblem } from "../check.ts";
import { createExampleRequest } from "../request.ts";
import { getDisplayName, getServerId, isValidating } from "../webhooks.ts";
import { findRule } from "./find-rule.ts";

const REINVOCATION_DOCS =
  "kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#reinvocation-policy";

const listMutators = ({ webhooks }: CheckContext) => webhooks.filter((webhook) => !isValidating(webhook));

export const orderingChecks: readonly Check[] = [
  {
    id: "GWD301-not-reinvoked",
    severity: "warning",
    title: "a mutating webhook does not see later changes",
    why: "With reinvocationPolicy Never, a webhook does not see containers, volumes or labels that later webhooks add.",
    source: REINVOCATION_DOCS,
    fix: "If the webhook must see later changes and is idempotent, set reinvocationPolicy to IfNeeded.",
    *find(context) {
      const podCreation = createExampleRequest("v1/pods");
      const mutators = listMutators(context).filter((webhook) => findRule([webhook], podCreation, context));
      const servers = mutators.map(getServerId);
      // `mutators` is in the order in which the API server calls them. Only webhooks of other servers count.
      let laterIndex = 0;
      for (const [index, webhook] of mutators.entries()) {
        laterIndex = Math.max(laterIndex, index);
        while (servers[laterIndex] === servers[index]) laterIndex++;
        const later = mutators[laterIndex];
        if (later === undefined || webhook.reinvocationPolicy === "IfNeeded") continue;
        const description = `changes pods, but is not reinvoked after ${getDisplayName(later)}`;
        yield createProblem(webhook, "/reinvocationPolicy", description);
      }
    },
  },
  {
    id: "GWD304-mutates-deletion",
    severity: "warning",
    title: "a mutating webhook receives DELETE or CONNECT",
    why: "DELETE requests have no object to change, and CONNECT requests have only options. If a mutating webhook returns a patch for DELETE, the request fails, even with failurePolicy Ignore.",
    source: "k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go",
    fix: "If the webhook does nothing for DELETE and CONNECT, leave them out of this rule, and keep its other operations. If it needs them, make sure that it returns no patch for DELETE.",
    *find(context) {
      for (const webhook of listMutators(context)) {
        const rule = webhook.rules.find(({ operations }) =>
          operations.some((operation) => ["DELETE", "CONNECT", "*"].includes(operation)),
        );
        if (rule === undefined) continue;
        const description = `is called for ${rule.operations.join(", ")}`;
        yield createProblem(webhook, `${rule.pointer}/operations`, description);
      }
    },
  },
];
