import type { Commands } from "./commands.ts"
import { buildMainHelp, formatHelp } from "./help.ts"
import { newOutput } from "./process/output.ts"
import { reportError } from "./process/report-error.ts"

/** Runs the command line of this process. `bin` is the URL of the executable, which has the module `worker` beside it. */
export async function startProcess(commands: Commands, bin: string): Promise<void> {
  const argv = process.argv.slice(2)
  const output = newOutput()
  // Node itself would exit with 1, which means that a property is violated.
  process.on("uncaughtException", (error) => process.exit(reportError(error, argv, output)))

  // Loaded only now, so that a damaged installation is reported too.
  if (argv.length <= 1 && ["help", "--help", "-h"].includes(argv[0] ?? "help")) {
    const { terminal } = await import("./process/terminal.ts")
    output.out(formatHelp(terminal().program, buildMainHelp(commands)))
  } else {
    const { supervise } = await import("./process/supervisor.ts")
    supervise(argv, output, commands.get(argv[0] ?? ""), new URL(bin.replace(/bin(?=\.[jt]s$)/, "worker")))
  }
}
