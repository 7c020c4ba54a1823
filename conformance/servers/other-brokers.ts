import { execFileSync } from "node:child_process"
import { join } from "node:path"
import { QuorateError } from "../../src/support/errors.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { ServerProcesses } from "../../tools/real-servers/server-processes.ts"
import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"

const cache = join(packageRoot, "node_modules/.cache/quorate")

/** Each installs a fixed version from the folder of its name, and returns the command that runs it. */
const installers = {
  kfake(folder: string): readonly string[] {
    const program = join(cache, "kfake")
    run(folder, "go", "build", "-buildvcs=false", "-o", program, ".")
    return [program]
  },
  "librdkafka-mock"(folder: string): readonly string[] {
    const home = join(cache, "librdkafka-mock")
    const python = join(home, "bin/python")
    run(folder, "python3", "-m", "venv", home)
    run(folder, python, "-m", "pip", "install", "--quiet", "--only-binary=:all:", "-r", "requirements.txt")
    return [python, join(folder, "main.py")]
  },
}

export type OtherBroker = keyof typeof installers

export const folderOf = (name: OtherBroker): string => join(packageRoot, "conformance/releases", name)

function run(cwd: string, program: string, ...args: readonly string[]): void {
  try {
    execFileSync(program, args, { cwd, stdio: ["ignore", "ignore", "pipe"] })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error
    const needed = "The other brokers need Go 1.27 or later, and Python 3 with venv."
    throw new QuorateError("USAGE", `${program} was not found. ${needed}`, { cause: error })
  }
}

/** Starts another implementation of Kafka's protocol on loopback. */
export async function startOtherBroker(name: OtherBroker): Promise<{ readonly url: string; close(): Promise<void> }> {
  const [program, ...args] = installers[name](folderOf(name))
  const processes = new ServerProcesses()
  let url = ""
  await processes.starting(async () => {
    processes.start(name, args, program)
    url = await waitFor(name, () => /^(kafka:\S+)\n/m.exec(processes.log(name))?.[1], startupPolling)
  })
  return { url, close: () => processes.close() }
}
