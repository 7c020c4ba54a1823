import { QuorateError } from "../../../support/errors.ts"
import { escapeControlCharacters } from "../../../support/printable.ts"
import { environmentOf, filled, type Places } from "../options/placeholders.ts"
import { startGroup } from "./process-group.ts"
import { type Scene, until } from "./scene.ts"

/** An error message quotes only the end of the output, because the log has all of it. */
const errorTail = { lines: 3, lineLength: 200 }

interface ShellOptions {
  /** Default: `startTimeout`. */
  readonly seconds?: number
  readonly places?: Partial<Places>
  /** Takes the standard output, which otherwise goes to the log. */
  onLine?(line: string): void
}

/** Runs the shell command of an option such as `--before-run`. Returns why it failed, with its last lines, or undefined. */
export async function runShell(
  scene: Scene,
  option: string,
  command: string,
  options: ShellOptions = {},
): Promise<string | undefined> {
  const { setup, log } = scene
  const { seconds = setup.startTimeout, onLine } = options
  const places = { ...scene.places, ...options.places }
  const last: string[] = []
  function print(line: string): void {
    log.print(option, line)
    last.push(line.trim().slice(0, errorTail.lineLength))
    if (last.length > errorTail.lines) last.shift()
  }
  const group = startGroup([filled(command, places)], {
    env: environmentOf(setup.env, places),
    shell: true,
    onOut: onLine ?? print,
    onErr: print,
  })
  scene.defer(group.kill)
  let isOver = false
  const error = await Promise.race([
    group.ended.then((how) => how && `failed with ${how}`),
    until(scene, () => isOver, seconds).then(() => `did not end within the --start-timeout of ${seconds} s`),
  ])
  isOver = true
  group.kill()
  return error && `${option} ${error}${last.length > 0 ? `: ${last.join(" ")}` : ""}`
}

/** Runs the command of `--before-run`, and throws if it fails. */
export async function prepare(scene: Scene): Promise<void> {
  const { beforeRun, shouldStop } = scene.setup
  const error = beforeRun && (await runShell(scene, "--before-run", beforeRun))
  if (error && !shouldStop?.()) throw new QuorateError("USAGE", escapeControlCharacters(error))
}
