import type { PluginFactory } from "@gatewright/core";
import { creates, deletes, type PluginSuite, PluginTester, updates } from "@gatewright/testing";
import { containerExamples } from "./containers.ts";
import type { Example, Manifest } from "./example.ts";
import { logicExamples } from "./logic.ts";
import { subresourceExamples } from "./subresources.ts";
import { throwingExamples } from "./throws.ts";
import { updateExamples } from "./updates.ts";

type TestBody = (context: object) => Promise<void>;

export const examples: readonly Example[] = [
  ...updateExamples,
  ...containerExamples,
  ...subresourceExamples,
  ...throwingExamples,
  ...logicExamples,
];

export function getName(example: Example): string {
  return example.define(true).definition.name;
}

/**
 * Runs the author's suite with PluginTester. Returns the messages of its failed tests, and its notes about bypasses
 * that need more permissions than the edit and admin roles grant.
 *
 * @param namespace - the namespace of both test cases
 */
export async function runTester(example: Example, hasBypass: boolean, namespace = "default"): Promise<string[]> {
  const tests = collectTests(example.define(hasBypass), createSuite(example, namespace));
  const messages: string[] = [];
  const { warn } = console;
  console.warn = (note: string) => {
    if (note.includes("the edit and admin roles")) messages.push(note);
  };
  try {
    for (const test of tests) await test({ skip() {} }).catch((error: Error) => messages.push(error.message));
  } finally {
    console.warn = warn;
  }
  return messages;
}

/** Creates the suite that the author would write: one allowed case, and one that is denied or patched. */
function createSuite({ allowed, denied, operation, patch }: Example, namespace: string): PluginSuite<undefined> {
  const toRequest = (object: Manifest) => {
    if (operation === "UPDATE") return updates(allowed, object, { namespace });
    return operation === "DELETE" ? deletes(object, { namespace }) : creates(object, { namespace });
  };
  const request = toRequest(denied);
  return {
    allows: [toRequest(allowed)],
    ...(patch ? { patches: [{ request, patch }] } : { denies: [{ request, message: /./ }] }),
  };
}

/** Returns the tests that PluginTester declares, without registering them with mocha. */
function collectTests(plugin: PluginFactory, suite: PluginSuite<undefined>): TestBody[] {
  const tests: TestBody[] = [];
  const { describe, it } = PluginTester;
  PluginTester.describe = (_title, body) => body();
  PluginTester.it = (_title, body) => tests.push(body);
  try {
    PluginTester.run(plugin, suite);
  } finally {
    Object.assign(PluginTester, { describe, it });
  }
  return tests;
}

/** Returns the commands in a message of PluginTester. */
export function listCommands(message: string): string[] {
  return message.match(/(?<=^ +)(?:printf|kubectl) .*/gm) ?? [];
}
