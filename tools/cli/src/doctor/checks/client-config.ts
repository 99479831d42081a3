import { isLoopback } from "../../manifests/loopback.ts";
import { type Check, createProblem } from "../check.ts";
import type { Webhook } from "../webhooks.ts";

/** Yields one webhook per URL origin, so that a server with several webhooks gets a single finding. */
function* listUrlsByOrigin(
  webhooks: readonly Webhook[],
): Iterable<{ webhook: Webhook; url: URL; description: string }> {
  const withUrl = webhooks.flatMap((webhook) => {
    const { url } = webhook.client;
    return URL.canParse(url) ? [{ webhook, url: new URL(url) }] : [];
  });
  for (const [first, ...others] of Map.groupBy(withUrl, ({ url }) => url.origin).values()) {
    if (first === undefined) continue;
    const suffix = others.length === 0 ? "" : `, as are ${others.length} other webhooks`;
    yield { ...first, description: `is called at ${first.url.href}${suffix}` };
  }
}

export const clientChecks: readonly Check[] = [
  {
    id: "GWD608-url-loopback",
    severity: "warning",
    title: "the webhook URL points to the API server's own machine",
    why: "This only works if the webhook runs on every API server host.",
    source: "kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#url",
    fix: "Unless the server runs on every API server host, use a Service or a URL that all API servers can reach. Keep the webhook's path.",
    *find({ webhooks }) {
      for (const { webhook, url, description } of listUrlsByOrigin(webhooks)) {
        if (!isLoopback(url.hostname)) continue;
        yield createProblem(webhook, "/clientConfig/url", description);
      }
    },
  },
];
