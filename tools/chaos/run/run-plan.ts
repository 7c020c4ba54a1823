import { formatCount } from "../../../src/support/text.ts"
import type { ClusterPartition } from "../cluster/interface.ts"
import { adaptRealCluster } from "../cluster/real/cluster.ts"
import type { StartedBrokers } from "../cluster/real/start.ts"
import { startBrokers } from "../cluster/real/start.ts"
import { startServedCluster } from "../cluster/served.ts"
import type { KafkaRunContext, KafkaRunSetup } from "../context/context.ts"
import { KafkaRunJournal } from "../context/journal.ts"
import { findLongestDelay } from "../core/events.ts"
import { type FinishedRun, type PlanRunRequest, stoppedVerdict } from "../core/finished-run.ts"
import type { RunLog } from "../core/log.ts"
import { clusterLogSource } from "../core/log-hints.ts"
import { wasOverloaded } from "../core/overload.ts"
import { type ChaosRunContext, withRunContext } from "../core/run-context.ts"
import { runBeforeRun } from "../core/shell.ts"
import { asStalled } from "../judge/ending.ts"
import type { KafkaEventKind, KafkaRunEvent } from "../judge/events.ts"
import type { KafkaRunState } from "../judge/run-state.ts"
import { hasInputSource } from "../judge/specification.ts"
import { decideVerdict, type KafkaRunVerdict } from "../judge/verdict.ts"
import { findLastRetry } from "../judge/waits.ts"
import type { FaultPlan } from "../types.ts"
import { runApplication } from "./run-application.ts"

/* One run on Kafka from start to verdict: starts a cluster, runs the application on it, and has the journal judged. */

/** A run that has ended, with its verdict. */
export interface FinishedKafkaRun
  extends KafkaRunVerdict,
    Pick<FinishedRun, "skipped" | "log" | "isOverloaded" | "longestDelay"> {
  readonly plan: FaultPlan
  readonly fired: FaultPlan
  readonly runState: KafkaRunState
  readonly brokers: number
  readonly partitions: readonly ClusterPartition[]
}

async function createContext(
  base: ChaosRunContext,
  setup: KafkaRunSetup,
  journal: KafkaRunJournal,
  real: StartedBrokers | undefined,
): Promise<KafkaRunContext> {
  const cluster = real
    ? await adaptRealCluster(base, setup, real)
    : await startServedCluster(setup, (line) => base.log.print(clusterLogSource, line))
  // The run's timers must not act on a cluster that is stopping.
  base.defer(() => Promise.all([base.clock.stop(), cluster.stop()]))
  logEvents(journal, base.log)
  return {
    ...base,
    setup,
    journal,
    cluster,
    placeholders: { ...base.placeholders, brokers: cluster.brokers, proxies: setup.proxy },
  }
}

async function executePlan(
  context: KafkaRunContext,
  { plan, onStep, onStall }: PlanRunRequest<FinishedKafkaRun>,
): Promise<FinishedKafkaRun> {
  const { journal, log, cluster } = context
  await runBeforeRun(context)
  function evaluate(runState: KafkaRunState): FinishedKafkaRun {
    const fired = runState.events.fault.map(({ fault }) => fault)
    return {
      ...decideVerdict(runState),
      runState,
      plan,
      fired,
      skipped: runState.events.skip,
      log,
      brokers: cluster.brokers.length,
      partitions: cluster.partitions(),
      isOverloaded: wasOverloaded(runState.events, Math.max(0, journal.now - context.setup.timeout), journal.now),
      longestDelay: findLongestDelay(runState.events),
    }
  }
  let stalled: KafkaRunState | undefined
  await runApplication(context, plan, (runState, now) => {
    onStep(describeBrokerWait(context) ?? describeProgress(runState, now))
    if (stalled || !onStall) return
    // After a timeout without progress, `asStalled` gives a copy of the run that has ended. Its verdict is the early
    // alarm.
    stalled = asStalled(runState, now)
    if (stalled) onStall(evaluate(stalled))
  })
  journal.seal()
  const result = evaluate(journal.runState)
  // A stop also cuts the final shutdown and the last reads short, so outputs may only seem to be missing.
  return context.setup.shouldStop?.() ? { ...result, ...stoppedVerdict, checks: {} } : result
}

/** Runs one plan on a new cluster. */
export async function runKafkaPlan(
  given: KafkaRunSetup,
  request: PlanRunRequest<FinishedKafkaRun>,
): Promise<FinishedKafkaRun> {
  // `idsAfter` is set if the application remembers the ids of earlier runs. Each run then gets its own range of ids.
  const setup = { ...given, idsAfter: given.idsAfter && given.idsAfter + 1000 * request.index }
  // The run's time begins when its brokers are ready. If their start is interrupted, the run stops at once, on the
  // model.
  const real = setup.realServers && (await startBrokers(setup, setup.realServers, request.onStep))
  if (setup.realServers && !real) setup.shouldStop = () => true
  const journal = new KafkaRunJournal(setup)
  return withRunContext({ setup, journal }, request, async (base) =>
    executePlan(await createContext(base, { ...setup, ...base.setup }, journal, real), request),
  ).finally(() => real?.client.close())
}

/** Writes the main events into the log file, between the application's own lines. */
function logEvents(journal: KafkaRunJournal, log: RunLog): void {
  const logEach = <Kind extends KafkaEventKind>(
    kind: Kind,
    describe: (event: KafkaRunEvent<Kind>) => string | undefined,
  ): void =>
    journal.on(kind, (event) => {
      const line = describe(event)
      if (line) log.write("quorate", line)
    })
  logEach("input", ({ id, topic, place, message }) => {
    if (place) return `input ${id} is at offset ${place.offset} of ${place.partition}`
    return topic ? undefined : message
  })
  logEach("commit", ({ to, partition }) => `offset ${to} of ${partition} is committed`)
  logEach("fault", ({ message, fault }) => `fault: ${message ?? fault.kind}`)
  logEach("end", ({ ending }) => `the run is over (${ending}), and its instances are stopped`)
}

/** Why real brokers are taking time, for the progress line. */
function describeBrokerWait({ cluster, journal }: KafkaRunContext): string | undefined {
  const phase = cluster.faults.phase()
  const last = journal.events.fault.at(-1)
  if (phase === "steady" || last === undefined) return undefined
  return `waiting for the brokers to ${phase === "injecting" ? "notice" : "recover from"} the fault ${last.fault.kind}`
}

/** Waits are recorded once a second, and clients back off for about as long. */
const recentSeconds = 3

/** Why a run may wait for much longer than its timeout. */
function describeDelay(run: KafkaRunState, now: number): string {
  const wait = run.events.waiting.at(-1)
  if (wait && now - wait.at < recentSeconds) return `, while a ${wait.timeout} runs`
  const retriedAt = findLastRetry(run)
  const isRetrying = retriedAt > 0 && now - retriedAt < recentSeconds
  return isRetrying ? `, while a producer retries for up to ${run.spec.deliveryTimeout} s (--delivery-timeout)` : ""
}

/** What a run is doing, for the progress line. */
function describeProgress(run: KafkaRunState, now: number): string {
  const { events, spec, inputs, stored } = run
  const [gap] = run.missing
  if (events.up.length === 0) return `waiting up to ${spec.startTimeout} s for the application to connect`
  if (hasInputSource(spec) && inputs.length === 0) return "the application is starting"
  if (events.inputEnded.length > 0)
    return `waiting for ${gap && spec.expect !== "baseline" ? gap.input.id : "the last outputs"}${describeDelay(run, now)}`
  return `${formatCount(events.fault.length, "fault")}, ${formatCount(stored.length, "output")}`
}
