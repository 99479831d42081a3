import { createHash } from "node:crypto";
import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { createRedactor } from "./redact.ts";

interface Variable {
  readonly name: string;
  readonly value: string;
}

function createPod(env: readonly Variable[]) {
  const container = {
    name: "app",
    image: "registry.example.com/postgres:16",
    imagePullPolicy: "IfNotPresent",
    args: ["--auth", "password", "--password-file=/etc/db/password", "--log-level=debug", "--region=us-east-1"],
    env: [...env, { name: "URL", valueFrom: { secretKeyRef: { name: "db", key: "password" } } }],
    resources: { limits: { cpu: "1500m", memory: "512Mi" }, requests: { memory: "1073741824" } },
    readinessProbe: { exec: { command: ["pg_isready", "-U", "postgres"] } },
    livenessProbe: { httpGet: { path: "/api/v1/healthz", port: "metrics", scheme: "HTTPS" } },
    securityContext: { capabilities: { add: ["NET_BIND_SERVICE"] }, seccompProfile: { type: "RuntimeDefault" } },
    terminationMessagePath: "/dev/termination-log",
    terminationMessagePolicy: "FallbackToLogsOnError",
    volumeMounts: [{ name: "token", mountPath: "/var/run/secrets/kubernetes.io/serviceaccount" }],
  };
  const annotations = {
    "sidecar.istio.io/inject": "false",
    "prometheus.io/port": "15090",
    note: "rotate the password",
  };
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "web", annotations },
    spec: {
      containers: [container],
      dnsPolicy: "ClusterFirstWithHostNet",
      nodeSelector: { "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "us-east-1a" },
      restartPolicy: "Always",
      schedulerName: "default-scheduler",
      tolerations: [{ key: "node.kubernetes.io/not-ready", operator: "Exists", effect: "NoExecute" }],
    },
  };
}

function collectPod(env: readonly Variable[]) {
  const redactor = createRedactor();
  redactor.collect(createPod(env));
  return redactor;
}

const names = fc.constantFrom("MODE", "DB_PASSWORD", "API_KEY");
const randomValues = fc.uint8Array({ minLength: 12, maxLength: 32 }).chain((bytes) => {
  const digest = createHash("sha256").update(bytes).digest().subarray(0, bytes.length);
  return fc.constantFrom(digest.toString("hex"), digest.toString("base64"), digest.toString("base64url"));
});

describe("the redaction of repeated values", () => {
  it("keeps a Pod's other fields, whatever the values of its variables are", async () => {
    const texts = JSON.stringify(createPod([])).match(/(?<=")[^",:[{][^"]*(?=")/g) ?? [];
    const parts = texts.flatMap((text) => [text, ...text.split(/[/=]/), ...text.split(/\W/)]);
    // An argument that is a long password can't be told from a copy of that password.
    const ordinary = parts.filter((part) => !/^--|pg_isready|us-east-1$|the password/.test(part));
    const values = fc.oneof(fc.constantFrom(...ordinary), randomValues, fc.string());
    await fc.assert(
      fc.property(fc.array(fc.record({ name: names, value: values })), (env) => {
        const hidden = env.map(({ name }) => ({ name, value: "(removed)" }));
        expect(collectPod(env).redact(createPod(env))).to.deep.equal(createPod(hidden));
      }),
      { numRuns: 500 },
    );
  });

  it("hides a random value in any text", async () => {
    await fc.assert(
      fc.property(names, randomValues, (name, value) => {
        const { collect, redact, redactOutput } = collectPod([{ name, value }]);
        const copies = { field: value, args: [`-p${value}`], annotations: { a: `/${value}/` } };
        collect(copies);
        expect(JSON.stringify([redact(copies), redactOutput(`x${value}x`)])).not.to.include(value);
      }),
    );
  });

  it("keeps ordinary words in messages, configurations and patches", () => {
    const values = ["password", "Always", "512Mi", "required", "Never"];
    const { redact, redactOutput } = collectPod(values.map((value) => ({ name: "DB_PW", value })));
    for (const message of ["DB_PW: a password must come from a Secret", 'a limit is required, such as "512Mi"']) {
      expect(redactOutput(message)).to.equal(message);
    }
    expect(redact({ allowed: values })).to.deep.equal({ allowed: values });
    expect(redact("Never", false, ["spec", "restartPolicy"])).to.equal("Never");
  });

  it("hides a value that a message quotes", () => {
    for (const name of ["DB_PW", "MODE"]) {
      for (const value of ["hunter2", "password", "Always", "open-sesame", "on"]) {
        const { redactOutput } = collectPod([{ name, value }]);
        for (const message of [`${name} has the value "%"`, `${name} is %.`, `remove ${name}=% now`, `${name}: %`]) {
          expect(redactOutput(message.replace("%", value))).to.equal(message.replace("%", "(removed)"));
        }
      }
      expect(collectPod([{ name, value: "hunter2" }]).redactOutput("hunter2 is weak")).to.equal("(removed) is weak");
    }
    const { redactOutput } = collectPod([{ name: "DB_PW", value: "sesame" }]);
    expect(redactOutput({ got: "sesame", text: "'sesame' is weak" })).to.deep.equal({
      got: "(removed)",
      text: "'(removed)' is weak",
    });
  });

  it("hides even an ordinary password where a command passes it on", () => {
    const commands = [
      ["mysqladmin", "ping", "-p%"],
      ["redis-cli", "-a", "%", "ping"],
      ["sh", "-c", "mysql -uroot -p'%' && redis-cli -a % ping && curl -u admin:% localhost"],
      ["app", "--dsn=root:%@tcp(db)/shop"],
    ];
    const fill = (value: string) =>
      commands.map((command) => ({ command: command.map((arg) => arg.replace("%", value)) }));
    const record = (variable: Variable) => {
      const redactor = createRedactor();
      redactor.collect({ probes: fill(variable.value), env: [variable] });
      return redactor;
    };
    for (const value of ["changeme", "12345678", "supersecret", "password"]) {
      const { redact, redactOutput } = record({ name: "DB_PASSWORD", value });
      expect(redact(fill(value))).to.deep.equal(fill("(removed)"));
      expect(redactOutput(`"${value}" is weak`)).to.equal('"(removed)" is weak');
    }
    expect(record({ name: "DB_PASS_PROD", value: "changeme" }).redact(fill("changeme"))).to.deep.equal(
      fill("(removed)"),
    );
    expect(record({ name: "PORT", value: "15090" }).redact(fill("15090"))).to.deep.equal(fill("15090"));
  });

  it("hides a Secret's data in messages and patches, unless it's a value of the Pod", () => {
    const { collect, collectChange, redact, redactOutput } = collectPod([]);
    collect({ data: { a: btoa("sesame"), b: btoa("Always") } }, true);
    collectChange("sesame", false, ["spec", "hostname"]);
    expect(redact("sesame", false, ["spec", "hostname"])).to.equal("(removed)");
    expect(redactOutput("sesame opens it")).to.equal("(removed) opens it");
    expect(redact(createPod([]))).to.deep.equal(createPod([]));
  });
});
