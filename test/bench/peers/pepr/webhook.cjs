/**
 * The benchmark's webhook as a Pepr module. It's CommonJS, like the default output of `pepr build`.
 * Usage: node webhook.cjs PORT
 */
const { a, Capability, PeprModule } = require("pepr");

const SKIPPED_NAMESPACES = ["kube-system", "kube-public"];

const listContainers = (spec) => [...(spec.initContainers ?? []), ...spec.containers];
const isNonRoot = ({ securityContext }) => securityContext?.runAsNonRoot || securityContext?.runAsUser > 0;

/** Applies run-as-nonroot's defaults, without its warnings and its detection of Windows node selectors. */
function setDefaults(request) {
  const { spec } = request.Raw;
  if (SKIPPED_NAMESPACES.includes(request.Request.namespace) || spec.os?.name === "windows") return;
  if (spec.securityContext?.runAsNonRoot !== undefined || listContainers(spec).every(isNonRoot)) return;
  spec.securityContext ??= {};
  spec.securityContext.runAsUser ??= 1234;
  spec.securityContext.runAsNonRoot = spec.securityContext.runAsUser !== 0;
}

/** Applies the rules of pod-policy in gatewright-server.ts. */
function validate(request) {
  const { metadata, spec } = request.Raw;
  const errors = [];
  if (!metadata.labels?.["app.kubernetes.io/name"]) errors.push("the name label is required");
  for (const { name, image = "", resources, securityContext, env = [] } of listContainers(spec)) {
    if (!image.startsWith("example.com/")) errors.push(`${name}: untrusted registry`);
    if (image.endsWith(":latest")) errors.push(`${name}: the latest tag is forbidden`);
    if (!resources?.limits?.memory) errors.push(`${name}: a memory limit is required`);
    if (securityContext?.privileged) errors.push(`${name}: privileged mode is forbidden`);
    if (env.some((variable) => variable.name.endsWith("_PASSWORD") && variable.value))
      errors.push(`${name}: plaintext password`);
  }
  return errors.length === 0 ? request.Approve() : request.Deny(errors.join("; "));
}

const pods = new Capability({ name: "pods", description: "Defaults and validates Pods" });
pods.When(a.Pod).IsCreated().Mutate(setDefaults).Validate(validate);
// Pepr only registers its routes once the store is ready.
pods.Store.onReady(() => console.log("listening"));

const config = {
  description: "Benchmark",
  pepr: { uuid: "bench", onError: "reject", alwaysIgnore: { namespaces: [] } },
};
// Pepr has no host option, but passes this argument to `server.listen`.
new PeprModule(config, [pods], { deferStart: true }).start({ host: "127.0.0.1", port: Number(process.argv[2]) });
