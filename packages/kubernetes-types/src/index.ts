export type { Kinds, Scopes, ServedOperations } from "./kinds.ts";
