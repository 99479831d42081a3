// The entry point of `npm start`, which serves the plugins of webhooks.ts on a laptop.
import { serve } from "@gatewright/core";
import { startDemo } from "./demo/demo.ts";
import { getServerOptions } from "./demo/server-options.ts";

const demo = await startDemo();
const { options, getInspectorUrl } = await getServerOptions(demo);
const server = await serve(options);
// `serve` has reported why it couldn't start, and has set the exit code.
if (server === undefined) process.exit();
await demo.show(server, getInspectorUrl());
