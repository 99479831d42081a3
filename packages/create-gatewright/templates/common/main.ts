import { serve } from "@gatewright/core";
import config from "./gatewright.config.ts";

await serve(config);
