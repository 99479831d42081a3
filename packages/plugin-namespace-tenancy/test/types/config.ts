import namespaceTenancy from "../../src/index.ts";

namespaceTenancy({ allowedNames: ["team-*"] });
// @ts-expect-error: allowedNames is required
namespaceTenancy();
