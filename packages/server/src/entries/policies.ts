/**
 * Describes the built-in policies of `@gatewright/policies`: their definitions, their pages and their CEL.
 *
 * @packageDocumentation
 */
export { type CelSource, type NamedExpression, readCelSource } from "../plugins/cel-source.ts";
export { listMovable } from "../plugins/find-issues.ts";
export { readPolicies, readPolicyPage, suggestPolicy } from "../plugins/policies.ts";
