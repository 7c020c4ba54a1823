import { startGroup } from "../instances/process-group.ts"
import { environmentOf, filled, type Places } from "../options/placeholders.ts"
import { type Stage, until } from "./stage.ts"

interface ShellOptions {
  /** Default: `startTimeout`. */
  readonly seconds?: number
  readonly places?: Partial<Places>
  /** Takes the standard output, which otherwise goes to the log. */
  onLine?(line: string): void
}

/** Runs the shell command of an option such as `--before-run`. Returns why it failed, with its last lines, or undefined. */
export async function runShell(
  stage: Stage,
  option: string,
  command: string,
  options: ShellOptions = {},
): Promise<string | undefined> {
  const { setup, log } = stage
  const { seconds = setup.startTimeout, onLine } = options
  const places = { ...stage.places, ...options.places }
  const last: string[] = []
  function print(line: string): void {
    log.print(option, line)
    last.splice(0, last.push(line.trim().slice(0, 200)) - 3)
  }
  const group = startGroup([filled(command, places)], {
    env: environmentOf(setup.env, places),
    shell: true,
    onOut: onLine ?? print,
    onErr: print,
  })
  stage.defer(group.kill)
  let isOver = false
  const error = await Promise.race([
    group.ended.then((how) => how && `failed with ${how}`),
    until(stage, () => isOver, seconds).then(() => `did not end within the --start-timeout of ${seconds} s`),
  ])
  isOver = true
  group.kill()
  return error && `${option} ${error}${last.length > 0 ? `: ${last.join(" ")}` : ""}`
}
