import assert from "node:assert/strict";
import type { Kinds } from "@gatewright/core";
import { createFakeCluster, creates, PluginTester } from "@gatewright/testing";
import plugin from "./database-login.ts";

const account = (name: string, secretName?: string) => ({
  apiVersion: "v1",
  kind: "ServiceAccount",
  metadata: { name, namespace: "default", annotations: secretName ? { "example.com/database": secretName } : {} },
});
const secret = (name: string, type: string) => ({
  apiVersion: "v1",
  kind: "Secret",
  metadata: { name, namespace: "default" },
  type,
  data: { host: btoa("db"), password: btoa("hunter2"), other: btoa("x") },
});
const objects = [
  account("default"),
  account("orders", "orders-db"),
  account("secret-missing", "not-created"),
  account("wrong-secret-type", "api-key"),
  secret("orders-db", "example.com/postgresql"),
  secret("api-key", "Opaque"),
  { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "db", namespace: "default" }, data: { HOST: "other" } },
];
const container = (name: string, env?: object[]) => ({ name, image: "shop", ...(env && { env }) });
const pod = (serviceAccountName: string, spec = {}) => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: serviceAccountName, namespace: "default" },
  spec: { serviceAccountName, containers: [container("web")], ...spec },
});
const login = [
  { name: "PGHOST", valueFrom: { secretKeyRef: { name: "orders-db", key: "host" } } },
  { name: "PGPASSWORD", valueFrom: { secretKeyRef: { name: "orders-db", key: "password" } } },
];
const withPrefix = (prefix: string) =>
  pod("orders", { containers: [{ ...container("web"), envFrom: [{ prefix, configMapRef: { name: "db" } }] }] });
const url = { name: "URL", value: "postgres://$(PGHOST)" };

PluginTester.run(plugin, {
  cluster: () => createFakeCluster({ objects }),
  allows: [
    { name: "a service account without the annotation", request: creates(pod("default")) },
    {
      name: "a container with a database of its own",
      request: creates(pod("orders", { containers: [container("web", [{ name: "PGHOST", value: "other" }])] })),
    },
    { name: "a prefix that turns a key of envFrom into PGHOST", request: creates(withPrefix("PG")) },
  ],
  patches: [
    {
      name: "another prefix in envFrom",
      request: creates(withPrefix("MY")),
      patch: [{ op: "add", path: "/spec/containers/0/env", value: login }],
    },
    {
      name: "references to the keys that the Secret has",
      request: creates(pod("orders")),
      patch: [{ op: "add", path: "/spec/containers/0/env", value: login }],
    },
    {
      name: "an init container, before its own variables",
      request: creates(pod("orders", { initContainers: [container("migrate", [url])] })),
      object({ spec }: Kinds["v1/pods"]) {
        assert.deepEqual(spec.initContainers?.[0]?.env, [...login, url]);
      },
    },
  ],
  denies: [
    { name: "a missing Secret", request: creates(pod("secret-missing")), message: /needs the Secret "not-created"/ },
    {
      name: "a Secret of another type",
      request: creates(pod("wrong-secret-type")),
      message: /needs the Secret "api-key"/,
    },
  ],
});
