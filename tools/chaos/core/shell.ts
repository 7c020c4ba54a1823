import { QuorateError } from "../../../src/support/errors.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import { DescendantTracker } from "../../../src/support/processes/descendants.ts"
import { startGroup } from "../../../src/support/processes/process-group.ts"
import {
  buildEnvironment,
  fillPlaceholders,
  type PlaceholderValues,
  usesRunResources,
} from "../options/placeholders.ts"
import type { ChaosRunContext } from "./run-context.ts"
import { waitUntil } from "./wait.ts"

/* Runs the user's shell commands: those of `--before-run`, `--load` and `--results`. */

/** An error message quotes only the end of the output, because the log has all of it. */
const errorTail = { lines: 3, lineLength: 200 }

interface ShellOptions {
  /** Default: `startTimeout`. */
  readonly seconds?: number
  readonly placeholders?: Partial<PlaceholderValues>
  readonly env?: Readonly<Record<string, string>>
  /** Takes the standard output, which otherwise goes to the log. */
  onLine?(line: string): void
}

/**
 * Runs the shell command of an option such as `--before-run`. Returns why it failed, with its last lines, or undefined.
 */
export async function runShell(
  context: ChaosRunContext,
  option: string,
  command: string,
  options: ShellOptions = {},
): Promise<string | undefined> {
  const { setup, log } = context
  const { seconds = setup.startTimeout, onLine } = options
  const placeholders = { ...context.placeholders, ...options.placeholders }
  const last: string[] = []
  function print(line: string): void {
    log.print(option, line)
    last.push(log.mask(line).trim().slice(0, errorTail.lineLength))
    if (last.length > errorTail.lines) last.shift()
  }
  const group = startGroup([fillPlaceholders(command, placeholders)], {
    env: buildEnvironment({ ...setup.env, ...options.env }, placeholders),
    shell: true,
    onOut: onLine ?? print,
    onErr: print,
  })
  context.defer(group.kill)
  let isOver = false
  const error = await Promise.race([
    group.ended.then((how) => how && `failed with ${how}`),
    waitUntil(context, () => isOver, seconds).then(() => `did not end within the --start-timeout of ${seconds} s`),
  ])
  isOver = true
  group.kill()
  return error && `${option} ${error}${last.length > 0 ? `: ${last.join(" ")}` : ""}`
}

/** Runs the command of `--before-run`, and throws if it fails. */
export async function runBeforeRun(context: ChaosRunContext): Promise<void> {
  const { beforeRun, shouldStop } = context.setup
  if (!beforeRun) return
  const daemons = new DescendantTracker()
  // A daemon that uses the run's folder or ports ends with the run. Any other may serve several runs, so it lives until
  // the check ends.
  if (usesRunResources(beforeRun)) context.defer(() => daemons.kill())
  const error = await runShell(context, "--before-run", beforeRun, { env: daemons.env })
  if (error && !shouldStop?.()) throw new QuorateError("USAGE", escapeControlCharacters(error))
}
