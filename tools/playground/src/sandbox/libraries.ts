/** The large libraries that the first view does not need. The page loads them when the worker asks for them. */
export { evaluateMatchConditions } from "@gatewright/simulator";
export { default as ipaddr } from "ipaddr.js";
export { compile } from "../compiler/compile.ts";
