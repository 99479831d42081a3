import { expect } from "chai";
import { describe, it } from "mocha";
import { measureKeptMegabytes } from "../../../../packages/core/test/kept-memory.ts";
import { createRedactor } from "./redact.ts";

describe("createRedactor()", () => {
  const redact = (value: unknown, { isSecret = false, at = [] }: { isSecret?: boolean; at?: string[] } = {}) =>
    createRedactor().redact(value, isSecret, at);

  it("removes the values of fields such as password and apiKey", () => {
    const spec = { password: "a", apiKey: "b", "client-secret": "c", token: "d", secretName: "e" };
    expect(redact({ kind: "Database", spec })).to.deep.equal({
      kind: "Database",
      spec: {
        password: "(removed)",
        apiKey: "(removed)",
        "client-secret": "(removed)",
        token: "(removed)",
        secretName: "e",
      },
    });
  });

  it("removes the values of password and key fields with a prefix, but not of a field such as bypass", () => {
    for (const field of ["DB_PASS", "STRIPE_API_KEY", "AWS_SECRET_ACCESS_KEY", "X-Api-Key"]) {
      expect(redact({ [field]: "a" })).to.deep.equal({ [field]: "(removed)" });
    }
    expect(redact({ bypass: "a" })).to.deep.equal({ bypass: "a" });
  });

  it("removes tokens, private keys and passwords of URLs from any text", () => {
    const jwt = "eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJ4In0.c2lnbmF0dXJl";
    expect(redact({ text: `Bearer ${jwt}!` })).to.deep.equal({ text: "Bearer (removed)!" });
    expect(redact("postgres://app:hunter2@db/app")).to.equal("postgres://app:(removed)@db/app");
    const key = "-----BEGIN RSA PRIVATE KEY-----\nMIIE\n-----END RSA PRIVATE KEY-----";
    expect(redact({ data: { "tls.key": key } })).to.deep.equal({
      data: { "tls.key": "(removed)" },
    });
  });

  it("removes the data of Secrets in lists and patches, and environment variables in patches", () => {
    const secret = { kind: "Secret", metadata: { name: "s" }, data: { kind: "x", name: "y" } };
    expect(redact({ kind: "List", items: [secret] })).to.deep.equal({
      kind: "List",
      items: [{ ...secret, data: { kind: "(removed)", name: "(removed)" } }],
    });
    expect(redact("b", { isSecret: true, at: ["data", "a"] })).to.equal("(removed)");
    expect(redact({ name: "A", value: "b" }, { at: ["spec", "env", "0"] })).to.deep.equal({
      name: "A",
      value: "(removed)",
    });
  });

  it("removes the annotations of Secrets, also in patches and in lists of Secrets without a kind", () => {
    const metadata = { name: "s", annotations: { "example.com/backup": "aHVudGVyMg==" } };
    const removed = { name: "s", annotations: { "example.com/backup": "(removed)" } };
    expect(redact({ kind: "Secret", metadata })).to.deep.equal({
      kind: "Secret",
      metadata: removed,
    });
    expect(redact([{ metadata, data: { a: "x" } }], { isSecret: true })).to.deep.equal([
      { metadata: removed, data: { a: "(removed)" } },
    ]);
    expect(redact("x", { isSecret: true, at: ["metadata", "annotations", "a~1b"] })).to.equal("(removed)");
    expect(redact({ a: "x" }, { isSecret: true, at: ["metadata", "annotations"] })).to.deep.equal({ a: "(removed)" });
    expect(redact({ kind: "Pod", metadata })).to.deep.equal({ kind: "Pod", metadata });
  });

  it("removes the values of environment variables from the whole object", () => {
    const { collect, redact: redactAll } = createRedactor();
    const value = { args: ["--user=a", "open-sesame"], env: [{ name: "A", value: "open-sesame" }] };
    collect(value);
    expect(redactAll(value)).to.deep.equal({
      args: ["--user=a", "(removed)"],
      env: [{ name: "A", value: "(removed)" }],
    });
  });

  it("removes environment variables in the forms of custom resources and Helm values", () => {
    const toForms = (value: unknown, text: string) => [
      { A: value, kind: value, name: value, group: { B: value }, C: { value } },
      [{ name: "A", value }, { key: "B", value }, { C: value }, `D=${text}`, "ONLY_A_NAME"],
    ];
    const fields = [
      "env",
      "envs",
      "extraEnv",
      "extraEnvs",
      "extraEnvVars",
      "env_vars",
      "environment",
      "podEnvOverrides",
    ];
    for (const field of fields) {
      for (const value of ["x", 1234, true]) {
        const redacted = toForms(value, "x=y").map((form) => redact({ [field]: form }));
        expect(redacted).to.deep.equal(toForms("(removed)", "(removed)").map((form) => ({ [field]: form })));
      }
      expect(redact({ [field]: "- name: A\n  value: x\n" })).to.deep.equal({ [field]: "(removed)" });
      expect(redact("x", { at: ["spec", field, "A"] })).to.equal("(removed)");
    }
  });

  it("keeps references, names of environments and the schema of a field called env", () => {
    const valueFrom = { secretKeyRef: { name: "db", key: "url" } };
    const value = {
      labels: { env: "production" },
      env: [{ name: "A", valueFrom }],
      extraEnv: { A: { valueFrom } },
      envFrom: [{ prefix: "A", secretRef: { name: "db" } }],
      extraEnvVarsSecret: "db",
      envoy: { logLevel: "info" },
      openAPIV3Schema: { properties: { env: { type: "array" } } },
    };
    expect(redact(value)).to.deep.equal(value);
  });

  it("removes a value from within other words only if it isn't a plain word", () => {
    const { collect, redact: redactAll, redactField } = createRedactor();
    const env = [
      { name: "ROLE", value: "service" },
      { name: "DB_PW", value: "swordfish" },
      { name: "A", value: "s3same" },
    ];
    collect({ env, swordfishOil: 1 });
    expect(redactAll('serviceName is service. "\\nswordfish" -a swordfish -ps3same')).to.equal(
      'serviceName is service. "\\n(removed)" -a (removed) -p(removed)',
    );
    const paths = "swordfishOil and spec.containers[0].swordfish";
    expect(redactAll(paths)).to.equal(paths);
    expect(redactAll({ swordfishOil: 1, s3same: 2 })).to.deep.equal({ swordfishOil: 1, "(removed)": 2 });
    expect(redactField('swordfish[swordfishOil]["s3same"]')).to.equal('swordfish[swordfishOil]["(removed)"]');
  });

  it("removes a secret with quotes and line breaks from JSON in other texts", () => {
    const { collect, redact: redactAll } = createRedactor();
    const key = '{ "key":\n"open-sesame" }';
    const data = { key: Buffer.from(key).toString("base64") };
    collect([{ env: [{ name: "A", value: `${key}!` }] }, { kind: "Secret", data }]);
    for (const text of [key, `${key}!`]) {
      expect(redactAll(JSON.stringify({ text }))).to.not.include("sesame");
    }
  });

  it("keeps names, images and labels that environment variables repeat", () => {
    const { collect, redact: redactAll } = createRedactor();
    const metadata = { name: "web-server", labels: { tier: "frontend" } };
    const values = ["web-server", "frontend", "nginx:1.29", "open-sesame"];
    const env = values.map((value) => ({ name: "A", value }));
    collect({ env });
    collect({ metadata, image: "nginx:1.29" });
    expect(redactAll({ metadata, env })).to.deep.equal({
      metadata,
      env: values.map(() => ({ name: "A", value: "(removed)" })),
    });
    expect(redactAll(values.join(" "))).to.equal("web-server frontend nginx:1.29 (removed)");
    expect(redactAll({ name: "postgres://app:hunter2@db" })).to.deep.equal({
      name: "postgres://app:(removed)@db",
    });
  });

  it("removes passwords from options, headers and lists", () => {
    expect(redact("run --password=x1 --port=2")).to.equal("run --password=(removed) --port=2");
    expect(redact("run --password='x 1' --db-token x2 --quiet")).to.equal(
      "run --password=(removed) --db-token (removed) --quiet",
    );
    const args = [
      "--password",
      "x1",
      "-token",
      "x2",
      "--client-secret",
      "x3",
      "--requirepass",
      "x4",
      "--token",
      "--port",
      "2",
    ];
    expect(redact({ args })).to.deep.equal({
      args: args.map((arg) => (arg.startsWith("x") ? "(removed)" : arg)),
    });
    for (const option of [
      "--api-key=",
      "--api-key ",
      "--db-pass=",
      "--requirepass ",
      "export AWS_SECRET_KEY=",
      "-H 'Authorization: Bearer ",
      "git clone https://",
    ]) {
      const end = option.endsWith("//") ? "@example.com" : "";
      expect(redact(`${option}0123456789abcdef${end}`)).to.equal(`${option}(removed)${end}`);
    }
    expect(redact("--port 2 ssh://git@example.com")).to.equal("--port 2 ssh://git@example.com");
    // Not every object can be converted to a string.
    expect(redact([Object.create(null), "a"])).to.deep.equal([{}, "a"]);
    expect(redact({ httpHeaders: [{ name: "Authorization", value: "Basic x" }] })).to.deep.equal({
      httpHeaders: [{ name: "Authorization", value: "(removed)" }],
    });
    expect(redact({ password: ["x"] })).to.deep.equal({ password: ["(removed)"] });
  });

  // These inputs are large enough that quadratic work stalls the tests.
  describe("with hostile input", () => {
    const long = "a".repeat(500_000);
    const list = Array<string>(30_000).fill("x");

    it("redacts a list under a long key", () => {
      const removed = list.map(() => "(removed)");
      for (const key of [long, "1".repeat(500_000)]) {
        expect(redact({ [key]: list })).to.deep.equal({ [key]: list });
        expect(redact({ [`${key}Token`]: list })).to.deep.equal({ [`${key}Token`]: removed });
        expect(redact(list, { isSecret: true, at: ["data", key] })).to.deep.equal(removed);
      }
    });

    it("reads commands and dotenv files that are full of unfinished assignments", () => {
      for (const part of ['A="', "A=(", "A=\\", "a=b ", "A=b,", "A= ", "A", " ", "env "]) {
        const text = `B=${part.repeat(100_000 / part.length)}#`;
        for (const key of ["command", ".env", "text"]) expect(redact({ [key]: text })).to.have.keys(key);
      }
    });

    it("finds a long secret in a text that almost matches it everywhere", () => {
      const { collect, redact: redactAll } = createRedactor();
      const part = "a".repeat(200_000);
      collect({ env: [{ name: "A", value: `${part}b${part}` }] });
      expect(redactAll(`${part.repeat(4)}b${part}!`)).to.equal(`${part.repeat(3)}(removed)!`);
    });

    it("gives up if many long secrets almost match a large text", () => {
      const { collect, redact: redactAll } = createRedactor();
      collect({ password: Array.from({ length: 40 }, (_, index) => `${"a".repeat(300)}${index}`) });
      expect(() => redactAll(long)).to.throw(RangeError, "too complex");
    });

    it("collects many reads after many names", () => {
      const { collect, redact: redactAll } = createRedactor();
      collect(Array.from({ length: 20_000 }, (_, index) => ({ name: `name-${index}` })));
      collect({ password: "hunter2" });
      for (let read = 0; read < 45_000; read++) collect(undefined);
      expect(redactAll("name-1 hunter2")).to.equal("name-1 (removed)");
    });

    it("copies objects with numeric keys compactly", () => {
      const json = '{"1023":"a","2575":"b","__proto__":{"c":1}}';
      const terms = Array<unknown>(100).fill(JSON.parse(json));
      const copies: unknown[] = [];
      // With `Object.fromEntries`, they would take 60 MB.
      expect(measureKeptMegabytes(() => copies.push(redact(terms)))).to.be.below(5);
      expect(JSON.stringify(copies[0])).to.equal(JSON.stringify(terms));
    });

    it("visits at most 4 million characters", () => {
      createRedactor().collect(Array<string>(7).fill(long));
      expect(() => createRedactor().collect(Array<string>(8).fill(long))).to.throw(RangeError, "too complex");
    });

    it("gives up if reads or messages repeat a large value many times", () => {
      for (const value of [list, long, { [long]: 1 }, new Error(long)]) {
        const repeated = Array<unknown>(50).fill(value);
        expect(() => createRedactor().collect(repeated)).to.throw(RangeError, "too complex");
      }
    });
  });
});

describe("the redaction of a huge map", () => {
  it("reads no values beyond its limit", () => {
    const map = {
      first: "x".repeat(4_000_000),
      get second() {
        throw new Error("was read");
      },
    };
    expect(() => createRedactor().collect(map)).to.throw(RangeError, "too complex");
  });
});
