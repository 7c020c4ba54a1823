import type { CaughtRequest, Moment } from "../../../serve/index.ts"
import { tickSeconds, until } from "../core/scene.ts"
import { Fleet } from "../instances/fleet.ts"
import { endingOf, mayAwaitTimeouts, silentSeconds } from "../judge/ending.ts"
import { type Ending, used } from "../judge/events.ts"
import { isFed } from "../judge/specification.ts"
import type { Standing } from "../judge/standing.ts"
import { compactionSign, dependencyTrigger } from "../plans.ts"
import type { FaultPlan } from "../types.ts"
import { compactedTopics } from "./compaction.ts"
import { feed } from "./feed.ts"
import { Injector } from "./injector.ts"
import { runLoad } from "./load.ts"
import { Members } from "./members.ts"
import { Pace } from "./pace.ts"
import { partitionsInUse, partitionsOf } from "./partitions.ts"
import { openProxy } from "./proxy.ts"
import { Results } from "./results.ts"
import type { Stage } from "./stage.ts"
import { TopicReader } from "./topics.ts"
import { Traffic } from "./traffic.ts"

/** A service may open its port before it starts its consumers. */
const consumerStartMs = 500
/** The wait for the first fetches is bounded, because the application may never read some partitions. */
const firstFetchSeconds = 10
/** The final read needs a leader for each partition, and an election may still be under way. */
const electionSeconds = 5
/** Judging takes time in proportion to the records, and the brokers share this thread. So the pause between verdicts grows. */
const recordsPerPauseSecond = 5000

type Watcher = (standing: Standing, now: number) => void

interface Parts {
  readonly fleet: Fleet
  readonly injector: Injector
  readonly members: Members
  readonly traffic: Traffic
  readonly topics: TopicReader
  readonly results: Results | undefined
}

async function partsOf(stage: Stage, plan: FaultPlan): Promise<Parts> {
  const { setup, cluster } = stage
  let injector: Injector | undefined
  const proxies = []
  for (const [index, target] of setup.proxy.entries())
    proxies.push(
      await openProxy(stage, target, (exchange) => injector?.seeExchange(dependencyTrigger(index), exchange)),
    )
  const fleet = new Fleet(stage, proxies, async (instance, id) => injector?.work(instance, id))
  const topics = new TopicReader(stage)
  injector = new Injector(stage, fleet, topics, plan)
  const results = setup.results === undefined ? undefined : new Results(stage, setup.results)
  return {
    fleet,
    injector,
    results,
    members: new Members(cluster),
    traffic: new Traffic(stage),
    topics,
  }
}

function see({ fleet, injector, members, traffic, topics }: Parts, request: CaughtRequest, moment: Moment): void {
  const instance = members.ownerOf(request) ?? fleet.senderOf(request)
  if (instance === undefined) return
  fleet.see(instance, request)
  if (moment !== "received") {
    members.see(instance, request)
    traffic.see(instance, request)
  }
  if (moment === "done" && /Produce$|EndTxn/.test(request.api)) topics.read(instance.name, request.broker)
  if (moment === "received" && request.api === "DeleteRecords") topics.read()
  if (instance.holds.size === 0) injector.seeRequest(instance, request, moment)
  if (moment !== "appended") instance.holds.forEach(request.hold)
}

/** A consumer that starts at `latest` must have its positions before the first input. */
async function untilReady(stage: Stage, { fleet, traffic: { fetched } }: Parts): Promise<void> {
  const { setup, cluster, journal, clock } = stage
  const fetches = (topics: readonly string[]): readonly boolean[] =>
    partitionsOf(cluster)
      .filter(({ topic }) => topics.includes(topic))
      .map(({ topic, index }) => fetched.has(`${topic}-${index}`))
  if (setup.input.length > 0) await until(stage, () => fetches(setup.input).some(Boolean))
  else {
    await until(stage, () => fleet.living.some(({ isAtWork }) => isAtWork))
    await clock.sleep(consumerStartMs)
    await until(
      stage,
      () => fetched.size > 0 || !used(journal.events, "trigger").includes("FindCoordinator"),
      firstFetchSeconds,
    )
  }
  await until(
    stage,
    () => fetches([...setup.input, ...used(journal.events, "commits")]).every(Boolean),
    firstFetchSeconds,
  )
}

async function supply(stage: Stage, parts: Parts): Promise<void> {
  const { setup, journal } = stage
  await untilReady(stage, parts)
  if (journal.isOver || setup.shouldStop?.()) return
  await parts.results?.begin()
  const pace = new Pace(stage, parts.injector)
  const isCutShort = await (setup.load === undefined
    ? feed(stage, pace, setup.records).then(() => false)
    : runLoad(stage, pace, setup.load))
  if (!journal.isOver) journal.add("fed", { isCutShort })
}

async function untilEnding(
  { setup, journal, clock }: Stage,
  { injector, members, traffic, topics }: Parts,
  watch: Watcher,
): Promise<Ending> {
  const { input, output } = journal.events
  for (let judgeAt = 0; !setup.shouldStop?.(); await clock.sleep(1000 * tickSeconds)) {
    injector.tick(tickSeconds)
    members.expireAbsent()
    traffic.readCommits()
    topics.read()
    if (journal.now < judgeAt) continue
    const { now, standing } = journal
    const ending = endingOf(standing, now)
    if (ending) return ending
    watch(standing, now)
    if (mayAwaitTimeouts(standing, now) && members.expireSilent(silentSeconds) > 0) journal.add("expiry", {})
    judgeAt = journal.now + (input.length + output.length) / recordsPerPauseSecond
  }
  return "stopped"
}

async function finish(stage: Stage, { fleet, results, topics }: Parts, ending: Ending): Promise<void> {
  const { setup, journal, cluster } = stage
  journal.add("end", { ending })
  // A graceful shutdown gives the application a last chance to write what it holds.
  const stop = (): Promise<void> => fleet.close(ending === "drained" || (ending === "caught-up" && !isFed(setup)))
  await (results?.finish(stop) ?? stop())
  if (!(await until(stage, () => partitionsInUse(stage).every(({ leader }) => leader), electionSeconds)))
    journal.add("mishap", {
      says: "a partition had no leader at the end of a run. Give its topic more replicas with --topic",
    })
  cluster.expire(({ kind }) => kind === "transaction")
  topics.finish()
  if (compactedTopics(stage).length > 0) journal.use("trigger", compactionSign)
}

/** Runs the application under a plan, and records what happens in the journal. It judges nothing. */
export async function conduct(stage: Stage, plan: FaultPlan, watch: Watcher): Promise<void> {
  const { setup, cluster, fail } = stage
  const parts = await partsOf(stage, plan)
  // Faults must spare the replicas of the internal topics, so these exist from the start.
  for (const of of ["groups", "transactions"] as const) cluster.coordinatorOf(of)
  cluster.watch((request, moment) => {
    try {
      see(parts, request, moment)
    } catch (error) {
      fail(error)
    }
  })
  if (!isFed(setup)) await parts.results?.begin()
  await parts.fleet.start()
  if (isFed(setup)) supply(stage, parts).catch(fail)
  await finish(stage, parts, await untilEnding(stage, parts, watch))
}
