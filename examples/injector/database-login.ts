import { definePlugin } from "@gatewright/core";

/** The annotation of a service account that names its Secret. */
const SECRET_ANNOTATION = "example.com/database";
const SECRET_TYPE = "example.com/postgresql";
/** Maps the environment variables of PostgreSQL clients to the keys of the Secret. */
const SECRET_KEYS = {
  PGHOST: "host",
  PGPORT: "port",
  PGDATABASE: "database",
  PGUSER: "username",
  PGPASSWORD: "password",
};
const VARIABLES = Object.keys(SECRET_KEYS);

export default definePlugin({
  name: "database-login",
  description: "Pods get the database login of their service account",
  reads: {
    "v1/serviceaccounts": ({ metadata }) => ({ secret: metadata.annotations?.[SECRET_ANNOTATION] }),
    "v1/configmaps": { cache: false, keep: ({ data = {} }) => ({ keys: Object.keys(data) }) },
    "v1/secrets": {
      cache: false,
      // Keep only the names of keys. The handler never sees the values, so it can't leak them into a Pod, a message or
      // a log.
      keep: ({ type, data = {} }) => ({
        keys: Object.keys(data),
        variables: type === SECRET_TYPE ? Object.entries(SECRET_KEYS).filter(([, key]) => data[key]) : undefined,
      }),
    },
  },
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    async handle({ object: { spec }, namespace }, { cluster, deny, log }) {
      const account = spec.serviceAccountName || "default";
      const { secret } = (await cluster.get("v1/serviceaccounts", account, { namespace })) ?? {};
      if (secret === undefined) return;
      const { variables } = (await cluster.get("v1/secrets", secret, { namespace })) ?? {};
      if (variables === undefined) {
        return deny(`service account ${account} needs the Secret "${secret}" of type ${SECRET_TYPE}`);
      }
      for (const container of [...(spec.initContainers ?? []), ...(spec.containers ?? [])]) {
        // Skip a container with its own connection settings, which could send the password to a different database.
        let hasOwnSettings = container.env?.some(({ name }) => VARIABLES.includes(name));
        for (const { configMapRef, secretRef, prefix = "" } of container.envFrom ?? []) {
          if (hasOwnSettings) break;
          const { name = "", optional } = configMapRef ?? secretRef ?? {};
          if (typeof name !== "string" || typeof prefix !== "string") throw new TypeError("envFrom is invalid");
          const source = `the ${configMapRef ? "ConfigMap" : "Secret"} "${name}" in envFrom`;
          try {
            const found = await cluster.get(configMapRef ? "v1/configmaps" : "v1/secrets", name, { namespace });
            if (found === undefined && !optional) return deny(`${source} does not exist: create it before the Pod`);
            // Don't prepend the prefix to each key, because both can be large.
            const names = VARIABLES.filter((variable) => variable.startsWith(prefix));
            hasOwnSettings = names.some((variable) => found?.keys.includes(variable.slice(prefix.length)));
          } catch (error) {
            log.error({ err: error }, "cannot read a source of envFrom");
            return deny(`cannot read ${source}, which may set PGHOST: the webhook server's log has the cause`);
          }
        }
        if (hasOwnSettings) continue;
        const env = variables.map(([name, key]) => ({ name, valueFrom: { secretKeyRef: { name: secret, key } } }));
        // Prepend the variables, so that the container's own can refer to them, as in `$(PGHOST)`.
        container.env = [...env, ...(container.env ?? [])];
      }
    },
  },
});
