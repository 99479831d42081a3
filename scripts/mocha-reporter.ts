/** Sends the results of mocha to `scripts/test.ts`, and prints only the errors. */
import { relative } from "node:path";
import Mocha from "mocha";

const MAX_ERROR_LENGTH = 300;

/** The result of a test, or `end` after all tests of a file. */
export interface TestEvent {
  event: "pass" | "fail" | "pending" | "end";
  file: string;
  /** The titles of the enclosing suites. */
  suite: string;
  title: string;
  /** The first line of the error, if the test failed. */
  error?: string | undefined;
  /** Milliseconds since the first test of the file. */
  ms: number;
}

export default class Reporter extends Mocha.reporters.Base {
  constructor(runner: Mocha.Runner, options: Mocha.MochaOptions) {
    super(runner, options);
    let file = "";
    let startedAt = 0;
    const send = (event: TestEvent["event"], test?: Mocha.Test, error?: string) => {
      const [suite, title] = [test?.parent?.fullTitle() ?? "", test?.title ?? ""];
      process.send?.({ event, file, suite, title, error, ms: performance.now() - startedAt } satisfies TestEvent);
    };
    runner.on("suite", ({ parent, file: path = "" }) => {
      const suiteFile = relative("", path);
      // Mocha has no event for a new file, so detect it by its first top-level suite.
      if (parent?.root !== true || suiteFile === file) return;
      if (file !== "") send("end");
      file = suiteFile;
      startedAt = performance.now();
    });
    for (const event of ["pass", "fail", "pending"] as const) {
      // `scripts/test.ts` skips a file with a dry run, in which mocha would report every test as passed.
      const reportedEvent = options.dryRun ? "pending" : event;
      runner.on(event, (test: Mocha.Test, error?: Error) =>
        send(reportedEvent, test, error?.message?.split("\n")[0]?.slice(0, MAX_ERROR_LENGTH)),
      );
    }
    runner.once("end", () => {
      send("end");
      this.epilogue();
    });
  }
}
