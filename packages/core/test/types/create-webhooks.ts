import { createWebhooks } from "../../src/server/create-webhooks.ts";

await createWebhooks({ webhooks: {} });
// @ts-expect-error: only a server has a watchdog
await createWebhooks({ webhooks: {}, watchdog: true });
