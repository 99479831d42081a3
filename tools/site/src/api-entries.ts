/** The entry points that get a reference page. The site's test checks that these are the ones for users. */
export const apiEntries = [
  { specifier: "@gatewright/inspector", name: "inspector", types: "extras/inspector/dist/index.d.ts" },
  { specifier: "@gatewright/opentelemetry", name: "opentelemetry", types: "extras/opentelemetry/dist/index.d.ts" },
  { specifier: "@gatewright/core", name: "core", types: "packages/core/dist/index.d.ts" },
  { specifier: "@gatewright/server", name: "server", types: "packages/server/dist/index.d.ts" },
  { specifier: "@gatewright/testing", name: "testing", types: "packages/testing/dist/index.d.ts" },
  {
    specifier: "@gatewright/testing/control-plane",
    name: "testing-control-plane",
    types: "packages/testing/dist/control-plane/index.d.ts",
  },
];
