import { spawnSync } from "node:child_process";
import { join } from "node:path";

const tools = join(import.meta.dirname, "../..");

/**
 * Runs the Export tab's command in an empty folder, with the packages of this repository instead of installed ones.
 * The project is then in its subfolder `my-policies`.
 */
export function runCommand(command: string, cwd: string): { status: number | null; output: string } {
  const functions = `
    mkdir bin clone
    echo 'exec node "${tools}/cli/dist/main.js" "$@"' > bin/gatewright && chmod +x bin/gatewright
    PATH=$PWD/bin:$PATH
    npm() {
      case "$1 $2" in
        "run create") node "${tools}/create-gatewright/dist/main.js" "\${@:4}" ;;
        create*) node "${tools}/create-gatewright/dist/main.js" "$3" "\${@:5}" && mv my-policies .. && ln -s ../my-policies ;;
        install*) ln -s "${tools}/cli/node_modules" . ;;
        *) command npm --no-update-notifier "$@" ;;
      esac
    }
    cd clone\n`;
  const { status, stdout, stderr } = spawnSync("bash", ["-c", functions + command], { cwd, encoding: "utf8" });
  return { status, output: stdout + stderr };
}
