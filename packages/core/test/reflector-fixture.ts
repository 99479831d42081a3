// A reflector with a scripted API server and a fake clock.
import { expect } from "chai";
import { type ReflectorOptions, startReflector } from "../src/features/cluster/cache/reflector.ts";
import { createStore, toFrozenObject } from "../src/features/cluster/cache/store.ts";
import { createFakeClock, settled } from "./fake-clock.ts";
import { createRecordingLogger } from "./log-recorder.ts";
import { createScriptedCluster, namespace, type ScriptedCluster } from "./scripted-cluster.ts";

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;

type ReadOptions = Pick<ReflectorOptions, "optional" | "isThirdParty" | "selection">;

/**
 * Runs a test with a reflector, which copies objects from a fake API server. Afterwards, closes the reflector and
 * checks that no timer is left.
 *
 * @param prepare - scripts the API server before the reflector starts. By default, it lists the Namespace `a`.
 */
export async function withReflector(
  test: (fixture: ReturnType<typeof startFixture>) => Promise<void>,
  prepare: (cluster: ScriptedCluster) => void = () => {},
  options: ReadOptions = {},
): Promise<void> {
  const fixture = startFixture(prepare, options);
  await settled();
  await test(fixture);
  await fixture.reflector.close();
  expect(fixture.clock.waiting()).to.equal(0);
}

function startFixture(prepare: (cluster: ScriptedCluster) => void, readOptions: ReadOptions) {
  const clock = createFakeClock();
  const cluster = createScriptedCluster();
  const store = createStore();
  const log = createRecordingLogger();
  cluster.listed = { items: [namespace("a", "7")], resourceVersion: "10" };
  prepare(cluster);
  const options = { connection: cluster, resource: "v1/namespaces", store, log, clock };
  const reflector = startReflector({ ...options, ...readOptions, transform: toFrozenObject });
  const names = () => store.list().map(({ metadata }) => metadata?.name);
  return { clock, cluster, store, log, reflector, names };
}
