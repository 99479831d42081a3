import { creates, deletes, PluginTester, updates as update } from "@gatewright/testing";
import { containers } from "./containers.ts";
import type { Example } from "./example.ts";
import { logic } from "./logic.ts";
import { subresources } from "./subresources.ts";
import { throws } from "./throws.ts";
import { updates } from "./updates.ts";

export const examples: readonly Example[] = [...updates, ...containers, ...subresources, ...throws, ...logic];

export function getName(example: Example): string {
  return example.define(true).definition.name;
}

/**
 * Runs the author's suite with PluginTester, and returns the messages of its failed tests, and its notes about permissions.
 *
 * @param namespace - the namespace of both test cases
 */
export async function runTester(example: Example, hasBypass: boolean, namespace = "default"): Promise<string[]> {
  const { allowed, denied, operation, patch } = example;
  const build = operation === "DELETE" ? deletes : creates;
  const request = operation === "UPDATE" ? update(allowed, denied, { namespace }) : build(denied, { namespace });
  const tests: ((context: object) => Promise<void>)[] = [];
  const { describe, it } = PluginTester;
  PluginTester.describe = (_title, body) => body();
  PluginTester.it = (_title, body) => tests.push(body);
  try {
    PluginTester.run(example.define(hasBypass), {
      allows: [operation === "UPDATE" ? update(allowed, allowed, { namespace }) : build(allowed, { namespace })],
      ...(patch ? { patches: [{ request, patch }] } : { denies: [{ request, message: /./ }] }),
    });
  } finally {
    Object.assign(PluginTester, { describe, it });
  }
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

/** Returns the commands in a message of PluginTester. */
export function listCommands(message: string): string[] {
  return message.match(/(?<=^ +)kubectl .*/gm) ?? [];
}
