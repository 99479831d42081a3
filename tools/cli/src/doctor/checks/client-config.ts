import { type Check, createProblem } from "../check.ts";
import { isLoopback } from "../../manifests/loopback.ts";
import type { Webhook } from "../webhooks.ts";

/** Finds the webhook servers with a URL. Several webhooks of one server are returned together, for one finding. */
function* findUrls(webhooks: readonly Webhook[]) {
  const withUrl = webhooks.flatMap((webhook) => {
    const { url } = webhook.client;
    return URL.canParse(url) ? [{ webhook, url: new URL(url) }] : [];
  });
  for (const [first, ...others] of Map.groupBy(withUrl, ({ url }) => url.origin).values()) {
    if (first === undefined) continue;
    const and = others.length === 0 ? "" : `, as are ${others.length} other webhooks`;
    yield { ...first, predicate: `is called at ${first.url.href}${and}` };
  }
}

export const clientChecks: readonly Check[] = [
  {
    id: "GWD608-url-loopback",
    severity: "warning",
    title: "the webhook URL points to the API server's own machine",
    why: "This only works if the webhook runs on every API server host.",
    source: "kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#url",
    fix: `clientConfig:
  service: { namespace: webhook-system, name: webhook }`,
    *find({ webhooks }) {
      for (const { webhook, url, predicate } of findUrls(webhooks)) {
        if (!isLoopback(url.hostname)) continue;
        yield createProblem(webhook, "/clientConfig/url", predicate);
      }
    },
  },
];
