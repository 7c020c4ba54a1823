import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { QuorateError } from "../../../src/support/errors.ts"
import { TimerClock } from "../../wire/clock.ts"
import type { PlaceholderValues, TemplateOptions } from "../options/placeholders.ts"
import type { ChaosSetup } from "../options/resolved.ts"
import { createApplicationMask } from "../options/secrets.ts"
import { describeExit, type LifecycleEventData } from "./events.ts"
import type { FinishedRun, PlanRunRequest } from "./finished-run.ts"
import { RunLog } from "./log.ts"
import { recordOverload } from "./overload.ts"
import { ExtraPorts, freePort } from "./ports.ts"
import type { EventRecorder } from "./recorder.ts"

/* Sets up and cleans up what each run needs: its log, its clock, its temporary folder and its ports. */

/** What the parts of any run work with. */
export interface ChaosRunContext {
  readonly setup: Pick<
    ChaosSetup,
    "env" | "beforeRun" | "restart" | "ready" | "startTimeout" | "servicePort" | "shouldStop"
  >
  readonly journal: Pick<EventRecorder<LifecycleEventData>, "now" | "add" | "on" | "events">
  readonly log: RunLog
  readonly clock: TimerClock
  /** The values of placeholders in the user's shell commands. */
  readonly placeholders: PlaceholderValues
  readonly extraPorts: ExtraPorts
  /** Ends the run with an error in place of a verdict. */
  fail(error: unknown): void
  /** Registers a cleanup. The last one runs first. */
  defer(cleanUp: () => unknown): void
}

/**
 * `{dir}` is inserted into shell commands without quotes. With a space in it, `rm -rf {dir}/state` would remove another
 * folder.
 */
function chooseTemporaryFolder(): string {
  const folder = resolve(tmpdir())
  if (process.platform !== "win32") return /^[\p{L}\w./+-]+$/u.test(folder) ? folder : "/tmp"
  if (/^[\p{L}\w.:\\/~-]+$/u.test(folder)) return folder
  throw new QuorateError(
    "USAGE",
    `${folder} is not safe in a shell command. Set TEMP to a folder without spaces or special characters`,
  )
}

/**
 * Performs one run in a new context, and then removes all but its log. If an error was passed to `fail`, it is thrown
 * in place of the verdict.
 */
export async function withRunContext<Run extends FinishedRun>(
  { setup, journal }: Pick<ChaosRunContext, "setup" | "journal"> & { readonly setup: TemplateOptions },
  { run, logFolder }: PlanRunRequest<Run>,
  perform: (context: ChaosRunContext) => Promise<Run>,
): Promise<Run> {
  const errors: unknown[] = []
  const cleanUps: (() => unknown)[] = []
  const fail = (error: unknown): undefined => {
    errors.push(error)
  }
  let isDisposed = false
  const defer = (cleanUp: () => unknown): void => {
    if (isDisposed) cleanUp()
    else cleanUps.push(cleanUp)
  }
  const shouldStop = (): boolean => errors.length > 0 || setup.shouldStop?.() === true
  async function open(): Promise<Run> {
    const clock = new TimerClock(fail)
    const log = new RunLog(join(logFolder, `run-${run}.log`), () => journal.now, createApplicationMask(setup))
    defer(() => {
      log.close()
      clock.stop()
    })
    recordOverload(journal, clock)
    journal.on("start", ({ instance }) => log.write("quorate", `${instance} starts`))
    journal.on("exit", (exit) => log.write("quorate", describeExit(exit)))
    journal.on("note", ({ message }) => log.write("quorate", message))
    const dir = await mkdtemp(join(chooseTemporaryFolder(), "quorate-run-"))
    defer(() => rm(dir, { recursive: true, force: true, maxRetries: 3 }))
    const port = setup.servicePort ?? (await freePort(defer))
    const extraPorts = new ExtraPorts(setup, defer)
    // The user's shell commands get the placeholders of slot 1. The caller adds the addresses of its servers.
    await extraPorts.reserve(1)
    const placeholders = { brokers: [], proxies: [], port, extraPorts: extraPorts.byInstance, run, instance: 1, dir }
    const result = await perform({
      setup: { ...setup, shouldStop },
      journal,
      clock,
      log,
      placeholders,
      extraPorts,
      fail,
      defer,
    })
    log.write("quorate", (result.violation ?? result.undecided)?.message ?? "this run passed")
    return result
  }
  const result = await open().catch(fail)
  while (cleanUps.length > 0) await Promise.resolve().then(cleanUps.pop()).catch(fail)
  isDisposed = true
  if (result === undefined || errors.length > 0) throw errors[0]
  return result
}
