/**
 * Describes the built-in policies of `@gatewright/policies`: their definitions and their pages.
 *
 * @packageDocumentation
 */
export { readPolicies, readPolicyPage, suggestPolicy } from "../plugins/policies.ts";
