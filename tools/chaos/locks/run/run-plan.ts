import { formatCount } from "../../../../src/support/text.ts"
import { findLongestDelay } from "../../core/events.ts"
import { type FinishedRun, type PlanRunRequest, stoppedVerdict } from "../../core/finished-run.ts"
import { secondsSince, wasOverloaded } from "../../core/overload.ts"
import { EventRecorder } from "../../core/recorder.ts"
import { withRunContext } from "../../core/run-context.ts"
import { runBeforeRun } from "../../core/shell.ts"
import { addFixedPorts } from "../ensemble/fixed-port.ts"
import { startServedEnsemble } from "../ensemble/served.ts"
import { type LockEventData, type LockEvents, type LockTimeLimits, noLockEvents } from "../judge/events.ts"
import { learnLimits } from "../judge/terms.ts"
import { decideLockVerdict, type LockVerdict } from "../judge/verdict.ts"
import { startRealEnsemble } from "../real/ensemble.ts"
import type { LockSetup } from "../resolved.ts"
import type { LockFault } from "../types.ts"
import type { LockRunContext } from "./context.ts"
import { LockRunner } from "./runner.ts"

/*
 * One run on ZooKeeper from start to verdict: starts an ensemble, runs the instances on it, and has the journal judged.
 */

/** A run on ZooKeeper that has ended, with its verdict. */
export interface LockRun extends LockVerdict, Pick<FinishedRun, "skipped" | "log" | "isOverloaded" | "longestDelay"> {
  readonly plan: readonly LockFault[]
  readonly fired: readonly LockFault[]
  readonly events: LockEvents
  readonly servers: number
  readonly seconds: number
}

/** Shorter limits for early alarms and for shrinking. A failure is always confirmed with the full ones. */
export const shortenLimits = (limits: LockTimeLimits): LockTimeLimits => ({
  ...limits,
  timeout: Math.max(limits.timeout / 3, Math.min(limits.timeout, 2 * (limits.gap + (limits.handover ?? 0)))),
  overlap: Math.min(limits.overlap, 2 * Math.max(limits.session, limits.turn)),
})

async function executePlan(
  context: LockRunContext,
  { plan, onStep, onStall }: PlanRunRequest<LockRun>,
): Promise<LockRun> {
  const { setup, journal, log } = context
  const { events } = journal
  function evaluate(limits: LockTimeLimits): LockRun {
    const fired = events.fault.map(({ fault }) => fault)
    const seconds = journal.now
    const verdict = decideLockVerdict(events, limits, seconds)
    // On real servers, any lag since an overlap began marks the run as overloaded.
    const overlap = setup.realServers && verdict.violation?.overlap
    const hasLagged = overlap !== undefined && secondsSince(events.lag, overlap.from) > 0
    return {
      ...verdict,
      plan,
      fired,
      skipped: events.skip,
      events,
      log,
      seconds,
      servers: setup.zookeeper,
      isOverloaded: hasLagged || wasOverloaded(events, Math.max(0, seconds - limits.timeout), seconds),
      longestDelay: findLongestDelay(events),
    }
  }
  let hasStalled = false
  function judge(): LockRun {
    const result = evaluate(context.limits())
    onStep(
      events.up.length === 0
        ? `waiting up to ${setup.startTimeout} s for the application to connect`
        : `${formatCount(events.fault.length, "fault")}, ${formatCount(events.report.length, "report")}`,
    )
    const violation = onStall && !hasStalled && !result.violation && evaluate(shortenLimits(context.limits())).violation
    if (violation) onStall({ ...result, violation: { ...violation, mustRepeat: true } })
    hasStalled ||= Boolean(violation)
    return result
  }
  journal.on("fault", ({ message }) => log.write("quorate", `fault: ${message}`))
  journal.on("sessionEnd", ({ instance }) => log.write("quorate", `a session of ${instance} ends`))
  journal.on("containerRemoval", ({ path }) => log.write("zookeeper", `removes the empty container ${path}`))
  journal.on("request", ({ instance, api, path, error = "ok" }) =>
    log.request("zookeeper", `${instance}: ${api}${path ? ` ${path}` : ""}: ${error}`),
  )
  // The start of real servers can fail, or be interrupted.
  if (events.harnessError.length === 0 && !setup.shouldStop?.()) {
    await runBeforeRun(context)
    await new LockRunner(context, plan, judge).run()
  }
  journal.seal()
  const result = evaluate(context.limits())
  // In a stopped run, two leaders or a bad token remain facts. A stall might have ended if the run had gone on.
  const isFinal = result.violation !== undefined && result.violation.property !== "leads-again"
  return setup.shouldStop?.() && !isFinal ? { ...result, ...stoppedVerdict } : result
}

/** Runs one plan on a new ensemble. */
export function runLockPlan(setup: LockSetup, request: PlanRunRequest<LockRun>): Promise<LockRun> {
  const journal = new EventRecorder<LockEventData>(noLockEvents(), "Let the application wait between two attempts")
  const limits = (): LockTimeLimits => setup.limits ?? learnLimits(journal.events, setup)
  return withRunContext({ setup, journal }, request, async (base) => {
    const served = await (setup.realServers ? startRealEnsemble(setup.realServers, base) : startServedEnsemble(setup))
    base.defer(() => Promise.all([base.clock.stop(), served.stop()]))
    const ensemble = setup.port ? await addFixedPorts(served, setup.port, base) : served
    const placeholders = { ...base.placeholders, zookeeper: ensemble.connectString }
    return executePlan(
      { ...base, setup: { ...setup, ...base.setup }, journal, ensemble, placeholders, limits },
      request,
    )
  })
}
