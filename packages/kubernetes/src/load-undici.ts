// Import this before undici or client-node. Loading undici 8 can replace the dispatcher of the built-in `fetch`, and
// with it the application's proxy. Static imports run in order, so no other code sees the replacement.
import { restoreDispatcher } from "./save-dispatcher.ts";
import "undici";

restoreDispatcher();
