import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { Clock } from "../../../wire/clock.ts"
import type { Places } from "../options/placeholders.ts"
import type { Setup } from "../options/setup.ts"
import { exitText, type LifeData } from "./events.ts"
import { RunLog } from "./log.ts"
import type { Order, Outcome } from "./outcome.ts"
import { freePort } from "./ports.ts"
import type { Recorder } from "./recorder.ts"

export const tickSeconds = 0.1

/** What the parts of any run work with. */
export interface Scene {
  readonly setup: Pick<Setup, "env" | "beforeRun" | "restart" | "startTimeout" | "servicePort" | "shouldStop">
  readonly journal: Pick<Recorder<LifeData>, "now" | "add" | "on">
  readonly log: RunLog
  readonly clock: Clock
  /** The values of placeholders in the user's shell commands. */
  readonly places: Places
  /** Ends the run with an error in place of a verdict. */
  fail(error: unknown): void
  /** Registers a cleanup. The last one runs first. */
  defer(cleanUp: () => unknown): void
}

/** Waits for a condition, and returns whether it holds. The time stretches if this thread is busy. */
export async function until(
  { setup, clock }: Scene,
  holds: () => boolean,
  seconds = Number.POSITIVE_INFINITY,
): Promise<boolean> {
  for (let waited = 0; waited < seconds && !holds() && !setup.shouldStop?.(); waited += tickSeconds)
    await clock.sleep(1000 * tickSeconds)
  return holds()
}

/** Gives one run its context. Only its log is left afterwards. An error takes precedence over the verdict. */
export async function withScene<Run extends Outcome>(
  { setup, journal }: Pick<Scene, "setup" | "journal">,
  { run, logFolder }: Order<Run>,
  play: (scene: Scene) => Promise<Run>,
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
    const clock = new Clock(fail)
    const log = new RunLog(join(logFolder, `run-${run}.log`), () => journal.now)
    defer(() => {
      log.close()
      clock.stop()
    })
    journal.on("start", ({ instance }) => log.write("quorate", `${instance} starts`))
    journal.on("exit", (exit) => log.write("quorate", exitText(exit)))
    journal.on("note", ({ says }) => log.write("quorate", says))
    const dir = await mkdtemp(join(tmpdir(), "quorate-run-"))
    defer(() => rm(dir, { recursive: true, force: true, maxRetries: 3 }))
    const port = setup.servicePort ?? (await freePort(defer))
    const places = { brokers: [], proxies: [], port, run, instance: 1, dir }
    const played = await play({ setup: { ...setup, shouldStop }, journal, clock, log, places, fail, defer })
    log.write("quorate", (played.breach ?? played.doubt)?.says ?? "this run passed")
    return played
  }
  const played = await open().catch(fail)
  while (cleanUps.length > 0) await Promise.resolve().then(cleanUps.pop()).catch(fail)
  isDisposed = true
  if (played === undefined || errors.length > 0) throw errors[0]
  return played
}
