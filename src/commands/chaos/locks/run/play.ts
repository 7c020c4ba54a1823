import { type EnsembleOptions, startEnsemble } from "../../../../serve/index.ts"
import { formatCount } from "../../../../support/text.ts"
import type { Order, Outcome } from "../../core/outcome.ts"
import { Recorder } from "../../core/recorder.ts"
import { withScene } from "../../core/scene.ts"
import { prepare } from "../../core/shell.ts"
import { type Limits, type LockData, type LockEvents, noLockEvents } from "../judge/events.ts"
import { limitsIn } from "../judge/terms.ts"
import { type LockVerdict, lockVerdictOf } from "../judge/verdict.ts"
import type { LockSetup } from "../setup.ts"
import type { LockFault } from "../types.ts"
import { Conductor } from "./conductor.ts"
import type { LockStage } from "./stage.ts"

/** A run on ZooKeeper that has ended, with its verdict. */
export interface LockRun extends LockVerdict, Pick<Outcome, "skipped" | "log"> {
  readonly plan: readonly LockFault[]
  readonly fired: readonly LockFault[]
  readonly events: LockEvents
  readonly servers: number
  readonly seconds: number
}

/** Whether the user decides which session timeouts the servers grant. */
export const hasOwnTimeouts = ({ set = {} }: LockSetup): boolean =>
  Object.keys(set).some((name) => /tickTime|SessionTimeout/.test(name))

/** The first run has ZooKeeper's default bounds. A short tick makes sessions expire on time. */
function settingsOf(setup: LockSetup): EnsembleOptions["set"] {
  const maxSessionTimeout = Math.round(1000 * (setup.limits?.session ?? 40))
  return hasOwnTimeouts(setup) ? setup.set : { tickTime: 500, minSessionTimeout: 4000, maxSessionTimeout, ...setup.set }
}

/** Limits that show a likely failure sooner. No verdict rests on them. */
export const hasty = (limits: Limits): Limits => ({
  ...limits,
  timeout: Math.max(limits.timeout / 3, Math.min(limits.timeout, 2 * limits.gap)),
  overlap: Math.min(limits.overlap, 2 * Math.max(limits.session, limits.turn)),
})

async function playOn(stage: LockStage, { plan, onStep, onStall }: Order<LockRun>): Promise<LockRun> {
  const { setup, journal, log } = stage
  const { events } = journal
  function judged(limits: Limits): LockRun {
    const fired = events.fault.map(({ fault }) => fault)
    const seconds = journal.now
    return {
      ...lockVerdictOf(events, limits, seconds),
      plan,
      fired,
      skipped: events.skip,
      events,
      log,
      seconds,
      servers: setup.zookeeper,
    }
  }
  let hasStalled = false
  function judge(): LockRun {
    const played = judged(stage.limits())
    onStep(
      events.up.length === 0
        ? `waiting up to ${setup.startTimeout} s for the application to connect`
        : `${formatCount(events.fault.length, "fault")}, ${formatCount(events.report.length, "report")}`,
    )
    const breach = onStall && !hasStalled && !played.breach && judged(hasty(stage.limits())).breach
    if (breach) onStall({ ...played, breach: { ...breach, mustRepeat: true } })
    hasStalled ||= Boolean(breach)
    return played
  }
  journal.on("fault", ({ says }) => log.write("quorate", `fault: ${says}`))
  journal.on("sessionEnd", ({ instance }) => log.write("quorate", `a session of ${instance} ends`))
  journal.on("request", ({ instance, api, path = "", error = "ok" }) =>
    log.write("zookeeper", `${instance}: ${api} ${path}: ${error}`),
  )
  await prepare(stage)
  await new Conductor(stage, plan, judge).run()
  journal.seal()
  const played = judged(stage.limits())
  return setup.shouldStop?.()
    ? { ...played, breach: undefined, doubt: { cause: "stopped", says: "the run was stopped" } }
    : played
}

/** Runs one plan on a new ensemble. */
export function playLocks(setup: LockSetup, order: Order<LockRun>): Promise<LockRun> {
  const journal = new Recorder<LockData>(noLockEvents(), "Let the application wait between two attempts")
  const limits = (): Limits => setup.limits ?? limitsIn(journal.events, setup)
  return withScene({ setup, journal }, order, async (scene) => {
    const ensemble = await startEnsemble({ servers: setup.zookeeper, set: settingsOf(setup) })
    scene.defer(() => Promise.all([scene.clock.stop(), ensemble.stop()]))
    const places = { ...scene.places, zookeeper: ensemble.connectString }
    return playOn({ ...scene, setup: { ...setup, ...scene.setup }, journal, ensemble, places, limits }, order)
  })
}
