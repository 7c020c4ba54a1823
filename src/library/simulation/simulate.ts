// The events of an incident as a pure function, for tests that choose the events themselves.
//
// 1. A simulation never changes, and `step` depends only on its arguments. So a test can keep a cluster, and branch from it.
// 2. The same events in an incident file end in the same cluster.
// 3. An impossible event changes nothing, and neither does the rest of its list.

import { sameData } from "../../engine/data.ts"
import { withText } from "../../engine/random/portable-arbitrary.ts"
import type { KafkaDraft } from "../../incidents/events/kafka-arguments.ts"
import { describeReach } from "../../incidents/events/reach.ts"
import { EventDraft } from "../../incidents/language/event-draft.ts"
import { parseEvent } from "../../incidents/language/event-text.ts"
import { InvalidEvent, nameOfWord, type PlannedEvent } from "../../incidents/language/vocabulary.ts"
import { type EventOutcome, viewEvent } from "../../incidents/report/client-view.ts"
import type { KafkaConfig } from "../../incidents/resolve/cluster.ts"
import { type AppliedEvent, applyEvent } from "../../incidents/run/apply-event.ts"
import { allowedAcks } from "../../model/broker/index.ts"
import { findStandIns } from "../../model/reduction/stand-ins.ts"
import { QuorateError } from "../../support/errors.ts"
import { partAt } from "../../support/validate.ts"
import { recommendation } from "../trust.ts"
import type { StateOf } from "../types.ts"
import type { EventsOf, SimulatedModel } from "./events.ts"
import { endOf, linkOf, listLinks, register, type SimulationLink } from "./links.ts"
import { describeSearch } from "./provenance.ts"
import { readSetup, type SetupOrScenario } from "./read-setup.ts"
import { type Extras, noExtras, type Prepared, prepare, type SimulationSetup } from "./setup.ts"
import { timelineOf } from "./timeline.ts"

/** A cluster or ensemble, with the events that have led to it. It has settled, unless a race has kept it from that. */
export interface Simulation<Name extends SimulatedModel = SimulatedModel> {
  readonly setup: Pick<SimulationSetup<Name>, "model" | "extends" | "config" | "leader" | "allowedLosses" | "knownBugs">
  /** For `leaderOf`, `isrOf`, `votesOf` and the other readers. */
  readonly state: StateOf<Name>
  /** What came of the last event. At the start, its `event` is empty. */
  readonly result: EventOutcome
  /** What came of each event so far, also of those in lists. Impossible ones are left out. */
  readonly results: readonly EventOutcome[]
  /** The events so far, as `step` got them. Impossible ones are left out. */
  readonly events: readonly EventsOf<Name>[]
  /** The cluster at the start, and after each of those. */
  readonly history: readonly Simulation<Name>[]
}

/**
 * A healthy cluster or ensemble, after some `events` if you give any. It throws if one of them is impossible.
 * @example const cluster = simulate({ extends: "recommended" }, ["write", "crash leader"])
 */
export function simulate<Name extends SimulatedModel = "kraft">(
  setup: SetupOrScenario<Name>,
  events: readonly NoInfer<EventsOf<Name>>[] = [],
): Simulation<Name> {
  if (!Array.isArray(events))
    throw new QuorateError(
      "USAGE",
      `simulate: expected a list of events, such as ["write"], found ${JSON.stringify(events)}`,
    )
  let cluster = begin(prepareFor(readSetup("simulate", setup), events as readonly Item[])) as Simulation<Name>
  refuseImplausibleGuess(linkOf(cluster, "simulate").prepared)
  for (const [index, event] of events.entries()) {
    cluster = step(cluster, event)
    const { outcome, event: text, notes } = cluster.result
    if (outcome !== "impossible") continue
    const hint = linkOf(cluster, "simulate").prepared.plan.ample.guess ? `\n${recommendation}` : ""
    throw new QuorateError("USAGE", `simulate: events.${index}: ${text} is not possible: ${notes[0]}${hint}`)
  }
  return cluster
}

/** A large cluster is reduced for all the events at once, so that it need not be rebuilt for each. */
function prepareFor(setup: SimulationSetup, items: readonly Item[]): Prepared {
  const prepared = prepare(setup, noExtras)
  if (prepared.plan.ample.reduction === undefined) return prepared
  const events = asUsageError(() => items.flatMap((item) => parseItem(prepared, item)))
  return prepare(setup, { ...noExtras, reducesFor: events.map((event) => describeReach(event)) })
}

/** A simulation is one cluster, so it cannot try another replication factor, as a check does. */
function refuseImplausibleGuess({ plan: { ample } }: Prepared): void {
  const topics = ample.guess ? Object.values((partAt(ample.config, ["kafka"]) as KafkaConfig).topics) : []
  const topic = topics.find(
    (one) => one.replicas === undefined && one.replicationFactor === 1 && one.minInsyncReplicas > 1,
  )
  if (topic === undefined) return
  throw new QuorateError(
    "USAGE",
    `simulate: min.insync.replicas is ${topic.minInsyncReplicas}, but the replication factor is omitted, and Kafka's default is 1. Set "default.replication.factor" under config.kafka, or add extends: "recommended"`,
  )
}

/**
 * The cluster after an event, once it has settled. The events of a list come faster than any timeout. An impossible event
 * changes nothing, and `result` says why. A misspelt one throws.
 * @example step(cluster, ["write acks=1", "crash leader"])
 */
export function step<Name extends SimulatedModel>(
  cluster: Simulation<Name>,
  event: NoInfer<EventsOf<Name>>,
): Simulation<Name> {
  const link = linkOf(cluster, "step")
  const key = JSON.stringify(event)
  // `fc.commands` asks whether an event is possible, and then applies it.
  if (link.last?.key !== key) link.last = { key, next: asUsageError(() => advance(link, event as Item)) }
  return link.last.next as Simulation<Name>
}

type Item = string | readonly string[]

const atStart: EventOutcome = {
  event: "",
  parsed: { name: "", args: [] },
  outcome: "done",
  error: null,
  records: [],
  notes: [],
}

export const begin = (prepared: Prepared): Simulation =>
  publish(
    {
      prepared,
      before: undefined,
      item: undefined,
      events: [],
      applied: [prepared.plan.start],
      results: [],
      changedRules: [],
    },
    atStart,
  )

/** Creates the public simulation, and registers its link. The lists are computed on demand, so `step` copies none. */
function publish(parts: Omit<SimulationLink, "cluster">, result: EventOutcome): Simulation {
  const lazily = (read: (links: readonly SimulationLink[]) => unknown): PropertyDescriptor => ({
    get: () => read(listLinks(link)),
  })
  const cluster = Object.defineProperties(
    { result },
    {
      setup: { value: parts.prepared.setup },
      state: { value: parts.applied.at(-1)?.after.state },
      results: lazily((links) => links.flatMap((one) => one.results)),
      events: { ...lazily((links) => links.slice(1).map(({ item }) => item)), enumerable: true },
      history: lazily((links) => links.map((one) => one.cluster)),
    },
  ) as Simulation
  const link = register({ ...parts, cluster })
  return Object.freeze(withText(cluster, () => ["", timelineOf(cluster), ...describeSearch(link), ""].join("\n")))
}

function advance(link: SimulationLink, item: Item): Simulation {
  const { prepared } = link
  const events = parseItem(prepared, item)
  const extras = addReach(link, events, addExtras(link, events))
  return extras === undefined ? apply(link, item, events) : apply(rebuild(link, extras), item, events)
}

function parseItem({ plan }: Prepared, item: Item): readonly PlannedEvent[] {
  const texts = Array.isArray(item) ? item : [item]
  if (texts.length === 0 || texts.some((text) => typeof text !== "string"))
    throw new InvalidEvent(`expected an event such as "crash 1", or a list of events, found ${JSON.stringify(item)}`)
  return texts.map((text, at) => ({
    ...parseEvent(plan.description.vocabulary, text),
    isInList: texts.length > 1,
    isJoined: at < texts.length - 1,
  }))
}

/** What these events need, if the present model lacks some of it. */
function addExtras(link: SimulationLink, events: readonly PlannedEvent[]): Extras | undefined {
  const { words, extras, plan } = link.prepared
  const nameOf = ({ word }: Pick<PlannedEvent, "word">): string => (word === undefined ? "" : nameOfWord(word))
  const acksOf = (event: Pick<PlannedEvent, "word" | "text">): string | undefined =>
    plan.description.system.name !== "zookeeper" && nameOf(event) === "write"
      ? /acks=(all|-?1|0)\b/.exec(event.text)?.[1]?.replace("-1", "all")
      : undefined
  const lacksAcks = (acks: string | undefined): boolean =>
    acks !== undefined && !allowedAcks(partAt(plan.ample.config, ["kafka"]) as KafkaConfig).some((one) => one === acks)
  const missing = events.filter((event) => !words.has(nameOf(event)) || lacksAcks(acksOf(event)))
  if (missing.length === 0) return undefined
  const earlier = listLinks(link)
    .flatMap(({ item }) => item ?? [])
    .map((text) => parseEvent(plan.description.vocabulary, text))
  const all = [...earlier, ...events]
  return {
    ...extras,
    words: [...new Set([...extras.words, ...missing.map(nameOf)])].toSorted(),
    shaping: [
      ...all.flatMap((event) =>
        plan.description.vocabulary.eventNeeds[nameOf(event)]?.included === "byArguments" ? event.text : [],
      ),
      ...new Set(all.flatMap((event) => (acksOf(event) === undefined ? [] : `write acks=${acksOf(event)}`))),
    ],
  }
}

/** Asks for another reduction of a large cluster, if the present one does not stand for it after these events. */
function addReach(
  link: SimulationLink,
  events: readonly PlannedEvent[],
  extras: Extras | undefined,
): Extras | undefined {
  const end = endOf(link)
  const { reduction } = end.setup
  if (reduction === undefined) return extras
  const added = events.map((event) => describeReach(event, new EventDraft(end) as unknown as KafkaDraft))
  const reducesFor = [...end.past, ...added]
  const isNamed = (name: string): boolean => end.past.some(({ partitions }) => partitions.includes(name))
  const changesNothing = added.every(
    (one) => one.reach === "partitions" && one.needs.length === 0 && one.partitions.every(isNamed),
  )
  const isForeseen = reducesFor.every((one, at) => sameData(one, reduction.events?.[at]))
  if (changesNothing || isForeseen || findStandIns(reduction, reducesFor).isComplete) return extras
  return { ...(extras ?? link.prepared.extras), reducesFor }
}

/** The same events in a model that has more. */
export function rebuild(link: SimulationLink, extras: Extras): SimulationLink {
  const prepared = prepare(link.prepared.setup, extras)
  function replay(before: SimulationLink, { item }: SimulationLink): SimulationLink {
    if (item === undefined) return before
    const next = apply(before, item, parseItem(prepared, item))
    const { outcome, event, notes } = next.result
    if (outcome !== "impossible") return linkOf(next, "step")
    throw new InvalidEvent(
      `expected an event that fits the earlier ones, but with it ${event} is not possible: ${notes[0]}`,
    )
  }
  return listLinks(link).reduce(replay, linkOf(begin(prepared), "step"))
}

/**
 * Applies an event or a list. If an event is possible only with other settings, the model is rebuilt with them, once,
 * and the item is tried again.
 */
function apply(link: SimulationLink, item: Item, events: readonly PlannedEvent[]): Simulation {
  const { prepared } = link
  const { usage = {} } = prepared.plan.ample.system.extension ?? {}
  const differences = Object.entries(usage).map(([name, counts]) => [name, counts.differences] as const)
  const start = link.applied.at(-1) as AppliedEvent
  const applied: AppliedEvent[] = []
  for (const event of events) {
    const before = applied.at(-1) ?? start
    const one = applyEvent(before.after, event)
    if (one.needs !== undefined && prepared.extras.needs === undefined)
      return apply(rebuild(link, { ...prepared.extras, needs: one.needs }), item, events)
    if (one.effect === "impossible") return publish(link, viewEvent(event, before.after, one, []))
    applied.push(one)
  }
  const results = applied.map((one, at) =>
    viewEvent(events[at] as PlannedEvent, (applied[at - 1] ?? start).after, one, applied.slice(at + 1)),
  )
  const changedRules = differences.flatMap(([name, count]) => (usage[name]?.differences === count ? [] : name))
  const kept = typeof item === "string" ? item : [...item]
  return publish(
    { prepared, before: link, item: kept, events, applied, results, changedRules },
    results.at(-1) as EventOutcome,
  )
}

function asUsageError<T>(work: () => T): T {
  try {
    return work()
  } catch (error) {
    throw error instanceof InvalidEvent ? new QuorateError("USAGE", `step: ${error.message}`, { cause: error }) : error
  }
}
