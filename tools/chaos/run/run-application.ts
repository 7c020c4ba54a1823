import type { Moment } from "../../serve/index.ts"
import type { ObservedRequest } from "../cluster/interface.ts"
import type { KafkaRunContext } from "../context/context.ts"
import type { KafkaRunJournal } from "../context/journal.ts"
import { partitionsInUse, partitionsOf } from "../context/partitions.ts"
import { openProxy } from "../context/proxy.ts"
import { TopicReader } from "../context/topics.ts"
import { tickSeconds, waitUntil } from "../core/wait.ts"
import { compactedTopics } from "../faults/compaction.ts"
import { compactionMarker, dependencyTrigger } from "../faults/names.ts"
import { MemberTracker } from "../instances/members.ts"
import { KafkaSupervisor } from "../instances/supervisor.ts"
import { chooseCommitWait, listUncommitted } from "../judge/commits.ts"
import { decideEnd, findInputToProbe } from "../judge/ending.ts"
import { listUsed, type RunEndReason } from "../judge/events.ts"
import type { KafkaRunState } from "../judge/run-state.ts"
import { hasInputSource } from "../judge/specification.ts"
import type { FaultPlan } from "../types.ts"
import { produceInputs } from "./feed.ts"
import { runLoad } from "./load.ts"
import { InputPacer } from "./pace.ts"
import { ResultsPoller } from "./results.ts"
import { TrafficObserver } from "./traffic.ts"
import { KafkaTriggers } from "./triggers.ts"

/*
 * The main loop of a run on Kafka. It starts the application, supplies the inputs and passes each request to the
 * observers and the triggers, until the judge says that the run is over.
 */

/** A service may open its port before it starts its consumers. */
const consumerStartMs = 500
/** The wait for the first fetches is bounded, because the application may never read some partitions. */
const firstFetchSeconds = 10
/** The final read needs a leader for each partition, and an election may still be under way. */
const electionSeconds = 5
/**
 * Judging takes time in proportion to the records, and the brokers share this thread. So the pause between verdicts
 * grows.
 */
const recordsPerPauseSecond = 5000

type Watcher = (runState: KafkaRunState, now: number) => void

interface RunComponents {
  readonly supervisor: KafkaSupervisor
  readonly triggers: KafkaTriggers
  readonly members: MemberTracker
  readonly traffic: TrafficObserver
  readonly topics: TopicReader
  readonly results: ResultsPoller | undefined
}

async function createComponents(context: KafkaRunContext, plan: FaultPlan): Promise<RunComponents> {
  const { setup } = context
  let triggers: KafkaTriggers | undefined
  const proxies = []
  for (const [index, target] of setup.proxy.entries())
    proxies.push(
      await openProxy(context, target, (exchange) => triggers?.seeExchange(dependencyTrigger(index), exchange)),
    )
  const supervisor = new KafkaSupervisor(context, proxies, async (instance, id) => triggers?.work(instance, id))
  const topics = new TopicReader(context)
  const members = new MemberTracker(context)
  triggers = new KafkaTriggers(context, { supervisor, topics, members }, plan)
  const results = setup.results === undefined ? undefined : new ResultsPoller(context, setup.results)
  return {
    supervisor,
    triggers,
    results,
    members,
    traffic: new TrafficObserver(context),
    topics,
  }
}

/**
 * Takes each moment of a request: `received` before the broker handles it, `appended` before replication, and `done`
 * when the response is ready. An instance has `holds` while it is cut off. Its messages then wait for those promises,
 * and trigger no fault.
 */
function observeRequest(
  { supervisor, triggers, members, traffic, topics }: RunComponents,
  request: ObservedRequest,
  moment: Moment,
): void {
  const instance = members.ownerOf(request) ?? supervisor.senderOf(request)
  if (instance === undefined) return
  supervisor.see(instance, request)
  if (moment !== "received") {
    members.see(instance, request)
    traffic.see(instance, request)
  }
  if (moment === "done" && /Produce$|EndTxn/.test(request.api)) topics.read(instance.name, request.broker)
  // The outputs must be seen before they are deleted.
  if (moment === "received" && request.api === "DeleteRecords") topics.read()
  if (instance.holds.size === 0) triggers.seeRequest(instance, request, moment)
  if (moment !== "appended") instance.holds.forEach(request.hold)
}

/**
 * A consumer that starts at `latest` must have its positions before the first input. So this waits for its Fetch
 * requests. A reader such as Spark only polls the end offsets until there is data, so that counts too after a while.
 */
async function waitUntilReady(
  context: KafkaRunContext,
  { supervisor, traffic: { fetched } }: RunComponents,
): Promise<void> {
  const { setup, cluster, journal, clock } = context
  const fetches = (topics: readonly string[]): readonly boolean[] =>
    partitionsOf(cluster)
      .filter(({ topic }) => topics.includes(topic))
      .map(({ topic, index }) => fetched.has(`${topic}-${index}`))
  const isPolling = (): boolean => journal.events.atWork.some((one) => one.isPolling)
  await waitUntil(context, () => supervisor.living.some((one) => supervisor.isReady(one)))
  if (setup.input.length > 0) await waitUntil(context, () => isPolling() || fetches(setup.input).some(Boolean))
  else {
    await waitUntil(context, () => supervisor.living.some(({ isAtWork }) => isAtWork))
    await clock.sleep(consumerStartMs)
    await waitUntil(
      context,
      () => fetched.size > 0 || !listUsed(journal.events, "trigger").includes("FindCoordinator"),
      firstFetchSeconds,
    )
  }
  await waitUntil(
    context,
    () => isPolling() || fetches([...setup.input, ...listUsed(journal.events, "commits")]).every(Boolean),
    firstFetchSeconds,
  )
}

async function supplyInputs(context: KafkaRunContext, parts: RunComponents): Promise<void> {
  const { setup, journal } = context
  await waitUntilReady(context, parts)
  if (journal.isOver || setup.shouldStop?.()) return
  await parts.results?.begin()
  const pace = new InputPacer(context, parts.triggers)
  const isCutShort = await (setup.load === undefined
    ? produceInputs(context, pace, setup.records).then(() => false)
    : runLoad(context, pace, setup.load))
  if (!journal.isOver) journal.add("inputEnded", { isCutShort })
}

/**
 * Restarts the application, to see whether it reads a missing input again. Kafka does not know the position of a
 * consumer that commits nothing, so only this can show a loss.
 */
async function probeByRestart(journal: KafkaRunJournal, supervisor: KafkaSupervisor, id: string): Promise<void> {
  for (const instance of supervisor.living) {
    const message = `${instance.name} commits no offsets, so it is restarted to see whether it reads ${id} again`
    journal.add("note", { instance: instance.name, message })
    await supervisor.stop(instance)
  }
  journal.add("probe", { id })
  await supervisor.start()
}

async function waitForEnd(
  { setup, journal, clock }: KafkaRunContext,
  { supervisor, triggers, members, traffic, topics }: RunComponents,
  watch: Watcher,
): Promise<RunEndReason> {
  const { input, output } = journal.events
  for (let judgeAt = 0; !setup.shouldStop?.(); await clock.sleep(1000 * tickSeconds)) {
    // Each tick injects a fault whose trigger is overdue, and skips the timeouts that wait for a dead or paused
    // instance. It records the other timeouts, and the new commits and outputs.
    triggers.tick(tickSeconds)
    members.skipForAbsent()
    members.recordWaits()
    traffic.readCommits()
    topics.read()
    if (journal.now < judgeAt) continue
    const { now, runState } = journal
    const ending = decideEnd(runState, now)
    if (ending) return ending
    const skipped = findInputToProbe(runState, now)
    if (skipped === undefined) watch(runState, now)
    else await probeByRestart(journal, supervisor, skipped)
    judgeAt = journal.now + (input.length + output.length) / recordsPerPauseSecond
  }
  return "stopped"
}

/** Gives commits that seem to have stopped a few more seconds, so that a pass can tell them from late ones. */
async function waitForCommits(context: KafkaRunContext, { members, traffic }: RunComponents): Promise<void> {
  const { journal } = context
  const seconds = chooseCommitWait(journal.runState, journal.now)
  if (seconds === 0) return
  function hasCommittedAll(): boolean {
    members.skipForAbsent()
    traffic.readCommits()
    return listUncommitted(journal.runState, Number.POSITIVE_INFINITY).length === 0
  }
  await waitUntil(context, hasCommittedAll, seconds)
  journal.add("commitWait", { seconds })
}

/** Ends the instances, and reads the final outputs and offsets. */
async function finish(context: KafkaRunContext, parts: RunComponents, ending: RunEndReason): Promise<void> {
  const { supervisor, results, topics, traffic } = parts
  const { setup, journal, cluster } = context
  journal.add("end", { ending })
  if (ending === "caught-up") await waitForCommits(context, parts)
  // A graceful shutdown gives the application a last chance to write what it holds.
  const stop = (): Promise<void> =>
    supervisor.close(ending === "drained" || (ending === "caught-up" && !hasInputSource(setup)))
  await (results?.finish(stop) ?? stop())
  if (!(await waitUntil(context, () => partitionsInUse(context).every(({ leader }) => leader), electionSeconds)))
    journal.add("harnessError", {
      message: "a partition had no leader at the end of a run. Give its topic more replicas with --topic",
    })
  // `cluster.finish` aborts open transactions, so that the last read is final. Real brokers are not asked after a
  // harness error.
  if (ending !== "unobservable" || cluster.model) await cluster.finish()
  traffic.readCommits()
  topics.finish()
  // The marker triggers nothing. It tells the search that the fault `compact` applies to this application.
  if (compactedTopics(context).length > 0) journal.use("trigger", compactionMarker)
}

/** Runs the application under a plan, and records what happens in the journal. It judges nothing. */
export async function runApplication(context: KafkaRunContext, plan: FaultPlan, watch: Watcher): Promise<void> {
  const { setup, cluster, fail } = context
  const parts = await createComponents(context, plan)
  cluster.watch((request, moment) => {
    try {
      observeRequest(parts, request, moment)
    } catch (error) {
      fail(error)
    }
  })
  if (!hasInputSource(setup)) await parts.results?.begin()
  await parts.supervisor.start()
  if (hasInputSource(setup)) supplyInputs(context, parts).catch(fail)
  await finish(context, parts, await waitForEnd(context, parts, watch))
}
