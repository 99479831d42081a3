/** The JSON Schemas of a server's options. Editors show their descriptions for the keys of a configuration file. */
import { closedObjectSchema, nameSchema, textSchema } from "../plugin/config/validate-schema.ts";

const hostSchema = { ...textSchema, description: "The address to listen on. Default: all addresses." } as const;

const portSchema = {
  type: "integer",
  minimum: 0,
  maximum: 65_535,
  errorMessage: "must be a port number from 0 to 65535",
  description: "The port to listen on. 0 selects a free port.",
} as const;

const secondsSchema = {
  type: "number",
  minimum: 0,
  maximum: 3600,
  errorMessage: "must be a number of seconds from 0 to 3600",
} as const;

const namesSchema = {
  type: "array",
  items: textSchema,
  minItems: 1,
  errorMessage: "must list at least one name",
} as const;

const addressSchema = {
  type: "string",
  pattern: "^[A-Za-z0-9*_.:-]+$",
  errorMessage: "must be a DNS name or an IP address",
} as const;

/** Rejects PEM text, also in a Secret's base64, because the error for a missing file would print the key. */
const pemPathSchema = {
  ...textSchema,
  pattern: "^(?!LS0tLS1CRUdJTi|[\\s\\S]*-----BEGIN )",
  errorMessage: "must be a string with the path to a PEM file",
} as const;

/** JSON Schemas of the options that `createServer` and configuration files share, except the webhooks. @internal */
export const serverSchemas = {
  host: hostSchema,
  port: { ...portSchema, default: 8443 },
  metrics: {
    ...closedObjectSchema,
    required: ["port"],
    description: "A separate port for GET /metrics, over plain HTTP. Default: none.",
    properties: { port: portSchema, host: hostSchema },
  },
  log: {
    enum: ["debug", "info", "warn", "error", "silent"],
    default: "info",
    description:
      "Log level. info logs mutations, denials and errors; debug also logs allowed requests. " +
      "Logs go to standard output as JSON, or as text in a terminal.",
  },
  tls: {
    ...closedObjectSchema,
    maxProperties: 1,
    errorMessage: "must have only one kind of certificate",
    properties: {
      files: {
        ...closedObjectSchema,
        required: ["cert", "key"],
        description: "PEM files. The server reloads them when they change. Default: none.",
        properties: {
          cert: { ...pemPathSchema, description: "The certificate chain, leaf first." },
          key: { ...pemPathSchema, description: "The private key, without a passphrase." },
          ca: {
            ...pemPathSchema,
            description: "The CAs that verify the certificate. registration needs them for caBundle. Default: none.",
          },
        },
      },
      development: {
        ...closedObjectSchema,
        description: "A generated certificate for local development. Default: see the nested keys.",
        properties: {
          folder: {
            ...textSchema,
            description:
              "Directory for the certificate, its CA and the keys. Keep it out of version control. " +
              "Default: .gatewright in the working directory.",
          },
          hosts: {
            ...namesSchema,
            items: addressSchema,
            default: ["localhost", "127.0.0.1", "::1"],
            description:
              "DNS names and IP addresses that the certificate is valid for. Your list replaces the default.",
          },
        },
      },
    },
  },
  clientCertificates: {
    ...closedObjectSchema,
    required: ["ca"],
    description:
      "Requires mutual TLS for admission webhooks, but not for probes or conversions. " +
      "Use gatewright certs create-client to issue a certificate for kube-apiserver. " +
      "Default: no client certificate is required.",
    properties: {
      ca: {
        type: "string",
        pattern: "^(?![\\s\\S]*PRIVATE KEY)[\\s\\S]*-----BEGIN CERTIFICATE-----",
        errorMessage: "must be a PEM-encoded CA certificate, without a private key",
        description: "PEM-encoded CAs that verify client certificates.",
      },
      names: {
        ...namesSchema,
        description: "Allowed common names or subject alternative names. Default: any certificate signed by the CAs.",
      },
    },
  },
  leaderElection: {
    ...closedObjectSchema,
    description:
      "Leader election for plugins that reconcile. Only the server that holds the Lease gatewright-<plugin> " +
      "reconciles. Default: see the nested keys.",
    properties: {
      namespace: {
        ...nameSchema,
        description:
          "Namespace of the Leases. It must be the same for all replicas. " +
          "A server that connects with a kubeconfig reconciles only if this is set, so set it only if no other " +
          "installation runs the same plugins. Default: the Pod's namespace.",
      },
      identity: {
        ...textSchema,
        description: "This server's unique identity in the Leases. Default: the hostname plus a random UUID.",
      },
    },
  },
  events: {
    type: "boolean",
    default: false,
    description:
      "Records denials as Kubernetes Events on the object, its workload or its namespace. Each replica writes at most " +
      "100 Events in ten minutes. Requires `cluster`.",
  },
  maxRequestBytes: {
    type: "integer",
    minimum: 1,
    default: 20_971_520,
    description: "Maximum size of a request body. Larger requests are rejected with status 413.",
  },
  watchdog: {
    type: "boolean",
    description:
      "Whether the server terminates a handler that blocks the event loop for 2.5 s of CPU time. Default: true.",
  },
  shutdown: {
    ...closedObjectSchema,
    description: "Graceful shutdown settings. Default: see the nested keys.",
    properties: {
      gracePeriodSeconds: {
        ...secondsSchema,
        default: 10,
        description:
          "How long the server keeps serving after it reports that it is not ready, in seconds. " +
          "This gives kube-proxy and kube-apiserver time to stop sending requests.",
      },
      drainSeconds: {
        ...secondsSchema,
        default: 30,
        description:
          "How long in-flight reviews then have to finish before the server closes their connections, in seconds.",
      },
    },
  },
} as const;
