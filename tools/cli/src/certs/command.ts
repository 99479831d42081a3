import { Command } from "commander";
import { addExamples } from "../arguments/program.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { createClientCommand } from "./create-client-command.ts";
import { rotateCommand } from "./rotate-command.ts";

export function certsCommand(terminal: Terminal): Command {
  const command = new Command("certs")
    .summary("rotate the server's CA, or create a client certificate for the API server")
    .description(
      "A server with `tls.secret` creates and renews its certificate without these commands, and `gatewright status` checks the certificate; see docs/certificates.md in Gatewright's repository.",
    );
  command.addCommand(rotateCommand(terminal)).addCommand(createClientCommand(terminal));
  return addExamples(command, [["gatewright certs rotate -c gatewright.yaml", "rotate the CA with zero downtime"]]);
}
