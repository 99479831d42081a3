import { Command, Option } from "commander";
import { addServerOptions, selectServer, type ServerSelection } from "../arguments/cluster.ts";
import { wholeNumber } from "../arguments/options.ts";
import { addExamples } from "../arguments/program.ts";
import type { Terminal } from "../terminal/terminal.ts";

interface Options extends ServerSelection {
  readonly port: number;
  readonly output?: string;
}

export function inspectCommand(terminal: Terminal): Command {
  const command = new Command("inspect")
    .summary("show the requests that a server in a cluster reviews, or write them to a file")
    .description(
      "Shows the reviews of all replicas on a page for your browser, until Ctrl-C. There you can change a request, and review it again as a dry run. Known kinds of secrets are removed, such as the data of Secrets. The server needs inspector: {} in its configuration file. You need the rights to get and create pods/portforward.",
    )
    .option("--port <number>", "port of the page on this machine; by default a free one", wholeNumber(0, 65_535), 0)
    .addOption(
      new Option(
        "-o, --output <file>",
        "instead of the page, write each review as a line of JSON to a new file, or - for standard output",
      ).conflicts("port"),
    )
    .option(
      "--inspector-port <number>",
      "port of the server's inspector; by default from the configuration file, or 8400",
      wholeNumber(1, 65_535),
    )
    .action(async (options: Options) => {
      const { runInspect, runRecord } = await import("./run-inspect.ts");
      const { output, ...server } = await selectServer(terminal, options);
      if (output === undefined) await runInspect(terminal, server);
      else await runRecord(terminal, { ...server, output });
    });
  addServerOptions(command);
  return addExamples(command, [
    ["gatewright inspect", "print the URL of the page"],
    ["gatewright inspect -o reviews.jsonl", "record the reviews, for gatewright review"],
    ["gatewright inspect -o - | jq .result", "process the reviews as they arrive"],
  ]);
}
