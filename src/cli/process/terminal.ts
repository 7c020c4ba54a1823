import { existsSync } from "node:fs"
import { join } from "node:path"
import { packageRoot } from "../../support/package-root.ts"
import type { WorkerInput } from "./messages.ts"

/** What a command has to know about the terminal and the environment. */
export function terminal(): Pick<WorkerInput, "isTerminal" | "hasColour" | "width" | "program" | "isVerbose"> {
  const { stdout, stderr, env } = process
  return {
    isTerminal: stderr.isTTY === true && env.TERM !== "dumb",
    hasColour: stdout.isTTY === true && !env.NO_COLOR && env.TERM !== "dumb",
    width: sharedWidth(stdout),
    // A clone has `src/cli`, and is run through its npm script. With npx, `npm_command` is `exec`.
    program:
      env.npm_command !== "exec" && existsSync(join(packageRoot, "src/cli")) ? "npm run -s quorate --" : "npx quorate",
    isVerbose: Boolean(env.QUORATE_DEBUG),
  }
}

/** The width of results, which changes with that of the terminal. Some terminals say that they have no columns. */
function sharedWidth(stdout: NodeJS.WriteStream): SharedArrayBuffer {
  const width = new SharedArrayBuffer(4)
  const measure = (): void => {
    const columns = stdout.isTTY ? stdout.columns || 80 : 120
    Atomics.store(new Int32Array(width), 0, Math.min(columns, 140))
  }
  measure()
  stdout.on("resize", measure)
  return width
}
