import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { requireBinary } from "@gatewright/test-helpers";
import { expect } from "chai";
import { after, before, describe } from "mocha";
import { parseAllDocuments } from "yaml";
import { createHelmChart } from "../src/manifests/helm/helm-chart.ts";
import type { Installation } from "../src/manifests/installation.ts";
import type { ManifestObject } from "../src/manifests/objects/metadata.ts";

/** The only plugin that users of the charts can add. */
const ADDABLE_POLICY = "@gatewright/policies/no-latest-tag";

/** Runs the real helm on charts in a temporary folder. */
export interface ChartRenderer {
  /** Runs helm, and returns its output. */
  helm(...args: string[]): Promise<string>;
  /** Writes an installation's chart, and returns its folder. */
  write(installation: Installation): string;
  /** Returns the objects that helm renders from the chart, with `values` added to the chart's own. */
  render(installation: Installation, values?: object, namespace?: string): Promise<ManifestObject[]>;
  /** Returns helm's error message for a chart that must not render. */
  rejection(installation: Installation, values: object): Promise<string>;
}

/** Declares a suite for each major version of Helm. */
export function describeWithHelm(title: string, declareTests: (renderer: ChartRenderer, major: number) => void): void {
  describe(`${title}, with Helm 4`, () => declareTests(useChartRenderer("helm"), 4));
  describe(`${title}, with Helm 3`, () => declareTests(useChartRenderer("helm3"), 3));
}

/** Prepares helm for all tests of the surrounding `describe`. */
function useChartRenderer(binaryName: "helm" | "helm3"): ChartRenderer {
  let binary: string;
  let folder: string | undefined;
  let chartCount = 0;
  before(async function () {
    binary = await requireBinary(this, binaryName);
    folder = mkdtempSync(join(tmpdir(), "gatewright-helm-"));
  });
  after(() => {
    if (folder !== undefined) rmSync(folder, { recursive: true });
  });

  const inFolder = (name: string) => join(folder ?? "", name);
  const renderer: ChartRenderer = {
    async helm(...args) {
      // Keep helm away from the user's configuration and cache.
      const env = { HOME: inFolder("home") };
      const { stdout } = await promisify(execFile)(binary, args, { env, maxBuffer: 16 * 1024 * 1024 });
      return stdout;
    },
    write(installation) {
      const chart = inFolder(`chart-${chartCount++}`);
      for (const [path, text] of createHelmChart("By a test", installation, [ADDABLE_POLICY])) {
        mkdirSync(dirname(join(chart, path)), { recursive: true });
        writeFileSync(join(chart, path), text);
      }
      return chart;
    },
    async render(installation, values = {}, namespace = installation.namespace) {
      const file = inFolder("values.json");
      writeFileSync(file, JSON.stringify(values));
      const release = ["template", "gatewright", renderer.write(installation)];
      const text = await renderer.helm(...release, "--namespace", namespace, "--values", file);
      // Parse as YAML 1.1, as Kubernetes does. Empty documents become null.
      return parseAllDocuments(text, { version: "1.1" })
        .map((document) => document.toJS() as ManifestObject | null)
        .filter((object) => object !== null);
    },
    async rejection(installation, values) {
      return renderer.render(installation, values).then(
        () => expect.fail(`${JSON.stringify(values)} is rendered`),
        (error: { stderr: string }) => error.stderr,
      );
    },
  };
  return renderer;
}
