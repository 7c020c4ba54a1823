// fast-check arbitraries of events, and of whole simulations.
//
// A simulation is generated event by event, so each event fits the cluster that it meets. It shrinks as plain data: a candidate is a
// setup and a list of events, which run again from the last cluster that they share with the failing run.

import type * as fc from "fast-check"
import { storedPartitions } from "../../../properties/kafka/stored-partitions.ts"
import type { Chance } from "../../engine/index.ts"
import { newChance, newSeededRandom } from "../../engine/random/generate/chance.ts"
import {
  type AnyArbitrary,
  createArbitrary,
  type Drawn,
  isArbitrary,
  type PortableArbitrary,
  shrinksOf,
} from "../../engine/random/portable-arbitrary.ts"
import { InvalidEvent } from "../../incidents/events/vocabulary.ts"
import { parseEvent } from "../../incidents/read/event-text.ts"
import { isKafkaState } from "../../incidents/result/loss-watch.ts"
import type { AppliedEvent } from "../../incidents/run/simulation.ts"
import { leaderServer, type ZooKeeperState } from "../../model/zookeeper/index.ts"
import { QuorateError } from "../../support/errors.ts"
import { checkOptionNames } from "../../support/known-options.ts"
import { drawEvent, resolveWeights, type Weights } from "./draw-event.ts"
import type { EventName, EventsOf, SimulatedModel } from "./events.ts"
import { endOf, linkOf, listLinks } from "./links.ts"
import { noExtras, prepare, type SimulationSetup } from "./setup.ts"
import { type Items, listRenamed, listShorter, listSimpler } from "./shrink-events.ts"
import { begin, type Simulation, step } from "./simulate.ts"

export interface EventOptions<Name extends SimulatedModel = SimulatedModel> {
  /** How likely each event is. A write, a crash and a restart have 10 by default. Events that lose data by design have 0. */
  readonly weights?: { readonly [Event in EventName<Name>]?: number }
  /** Multiplies the default weights of the events that `weights` does not name. With 0, only the named events happen. */
  readonly otherWeights?: number
  /** The share of the events that the next one follows faster than any timeout. 0.3 by default. */
  readonly fast?: number
}

export interface ClusterRunOptions<Name extends SimulatedModel = SimulatedModel> extends EventOptions<Name> {
  /** A run has from half of this many events up to all of them. By default 20, and 48 in an ensemble, whose events cost less. At most 1,000. */
  readonly maxEvents?: number
}

const eventOptions = { weights: true, otherWeights: true, fast: true } as const

function checkNumber(caller: string, name: string, value: number, min: number, max: number): number {
  if (typeof value === "number" && value >= min && value <= max) return value
  throw new QuorateError("USAGE", `${caller}: ${name}: expected a number from ${min} to ${max}, found ${value}`)
}

/** A healthy cluster whose model has every event that can be drawn. */
function startFor(
  caller: string,
  setup: SimulationSetup,
  options: EventOptions,
): { readonly start: Simulation; readonly weights: Weights } {
  const plain = prepare(setup, noExtras)
  const others = checkNumber(caller, "otherWeights", options.otherWeights ?? 1, 0, 1_000)
  const weights = resolveWeights(caller, plain, options.weights ?? {}, others)
  const words = Object.keys(weights).filter(
    (name) => plain.plan.file.vocabulary.eventNeeds[name]?.included === "onceUsed" && !plain.words.has(name),
  )
  return {
    start: begin(words.length === 0 ? plain : prepare(setup, { ...noExtras, words: words.toSorted() })),
    weights,
  }
}

const afterOf = (cluster: Simulation): AppliedEvent["after"] => endOf(linkOf(cluster, "step"))

/** By generated run: the events that the user has given a weight. */
export const wantedEvents = new WeakMap<Simulation, readonly string[]>()

/** When nothing else shrinks, so many smaller setups get so many new runs. Together they cost about one more suite. */
const newRuns = { setups: 3, each: 40 } as const

/** The longest list that is generated. */
const listLengthMax = 3

/**
 * A fast-check arbitrary of single events and short lists for one setup, whatever the state. Use it with `fc.commands`, whose
 * `check` skips those that are impossible.
 * @example fc.commands([clusterEvents(setup).map((event) => new Apply(event))])
 */
export function clusterEvents<Name extends SimulatedModel>(
  setup: SimulationSetup<Name>,
  options: NoInfer<EventOptions<Name>> = {},
): PortableArbitrary<EventsOf<Name>> {
  const given = checkOptionNames("clusterEvents", options as EventOptions, eventOptions)
  const fast = checkNumber("clusterEvents", "fast", given.fast ?? 0.3, 0, 1)
  const { start, weights } = startFor("clusterEvents", setup as SimulationSetup, given)
  const drawn = (list: readonly string[]): Drawn<EventsOf<Name>, readonly string[]> => ({
    value: toItem(list) as EventsOf<Name>,
    context: list,
  })
  return createArbitrary(
    (random) => {
      const chance = newChance(random)
      const list: string[] = []
      do list.push(drawEvent(afterOf(start), weights, chance, true) ?? "heal")
      while (list.length < listLengthMax && chance.happens(fast))
      return drawn(list)
    },
    function* ({ context: list }) {
      if (list.length > 1) for (const index of list.keys()) yield drawn(list.toSpliced(index, 1))
    },
  )
}

const toItem = (list: readonly string[]): EventsOf<SimulatedModel> =>
  (list.length === 1 ? list[0] : list) as EventsOf<SimulatedModel>

/**
 * A fast-check arbitrary of simulations: a setup after random failures, network partitions, requests and topic changes. It generates only
 * events that are possible. A failure shrinks to few events in a small cluster, and prints its timeline.
 * @example fc.property(clusterRuns(clusterSetups({ model: "kraft" })), (cluster) => lostRecords(cluster, { acks: "all" }).length === 0)
 */
export function clusterRuns<Name extends SimulatedModel>(
  setups: SimulationSetup<Name> | AnyArbitrary<SimulationSetup<Name>>,
  options: NoInfer<ClusterRunOptions<Name>> = {},
): PortableArbitrary<Simulation<Name>> {
  const given = checkOptionNames("clusterRuns", options as ClusterRunOptions, { ...eventOptions, maxEvents: true })
  const fast = checkNumber("clusterRuns", "fast", given.fast ?? 0.3, 0, 1)
  const most =
    given.maxEvents === undefined ? undefined : checkNumber("clusterRuns", "maxEvents", given.maxEvents, 1, 1_000)
  const arbitrary = (isArbitrary(setups) ? setups : undefined) as AnyArbitrary<SimulationSetup> | undefined
  const startOf = (setup: SimulationSetup) => startFor("clusterRuns", setup, given)
  type Run = Drawn<Simulation, Drawn<SimulationSetup, unknown>>

  function drawIn(setup: Run["context"], chance: Chance): Run {
    const { start, weights } = startOf(setup.value)
    const maxEvents = Math.floor(most ?? (setup.value.model === "zookeeper" ? 48 : 20))
    const count = maxEvents - chance.below(Math.floor(maxEvents / 2) + 1)
    const value = generate(start, count, { weights, fast, chance })
    wantedEvents.set(
      value,
      Object.keys(given.weights ?? {}).filter((name) => name in weights),
    )
    return { value, context: setup }
  }

  function draw(random: fc.Random, bias: number | undefined): Run {
    const setup = arbitrary?.generate(random, bias) ?? { value: setups as SimulationSetup, context: undefined }
    return drawIn(setup, newChance(random))
  }

  function* smaller({ value: failing, context: setup }: Run): IterableIterator<Run> {
    const items = listLinks(linkOf(failing, "step")).flatMap(({ item }) => (item === undefined ? [] : [[item].flat()]))
    const { history } = failing
    const seen = new Set([JSON.stringify([setup.value, failing.events])])
    function* runEach(
      candidates: Iterable<Items>,
      known: readonly Simulation[],
      context = setup,
    ): IterableIterator<Run> {
      for (const candidate of candidates) {
        const value = rerun(known, candidate)
        if (seen.size < seen.add(JSON.stringify([context.value, value.events])).size) yield { value, context }
      }
    }
    yield* runEach(listShorter(items), history)
    const tried: Run["context"][] = []
    for (const less of arbitrary === undefined ? [] : shrinksOf(arbitrary, setup)) {
      tried.push(less)
      const { start } = startOf(less.value)
      const { vocabulary } = linkOf(start, "step").prepared.plan.file
      const parse = (text: string) => parseEvent(vocabulary, text)
      yield* runEach(
        less.value.model === setup.value.model ? listRenamed(items, listIds(start), parse) : [items],
        [start],
        less,
      )
    }
    yield* runEach(listSimpler(items, history.map(findLeader)), history)
    // A smaller cluster may fail only with other events.
    const chance = newChance(newSeededRandom(1))
    for (const less of tried.slice(0, newRuns.setups))
      for (let run = 0; run < newRuns.each; run += 1) yield drawIn(less, chance)
  }
  return createArbitrary(draw, smaller) as unknown as PortableArbitrary<Simulation<Name>>
}

interface Generation {
  readonly weights: Weights
  readonly fast: number
  readonly chance: Chance
}

/** The events of a list are drawn for the same cluster, so one can make another impossible. Such a list is drawn again. */
function generate(start: Simulation, count: number, { weights, fast, chance }: Generation): Simulation {
  let cluster = start
  for (let left = count, tries = 0; left > 0 && tries < 3 * count; tries += 1) {
    const list: string[] = []
    for (let at = 0; at === 0 || (at < Math.min(left, listLengthMax) && chance.happens(fast)); at += 1) {
      // Most races are between a fault and a write.
      const isWrite =
        at > 0 && "write" in weights && !list.some((one) => one.startsWith("write")) && chance.happens(0.5)
      const event = drawEvent(afterOf(cluster), isWrite ? { write: 1 } : adjustWeights(weights, cluster), chance)
      if (event !== undefined && !list.includes(event)) list.push(event)
    }
    if (list.length === 0) return cluster
    const next = step(cluster, toItem(list))
    if (next.result.outcome === "impossible") continue
    cluster = next
    left -= list.length
  }
  return cluster
}

/** A write shows most right after something else has happened. */
function adjustWeights(weights: Weights, { result }: Simulation): Weights {
  const { write } = weights
  return write === undefined ? weights : { ...weights, write: write * (result.event.startsWith("write") ? 0.3 : 1.5) }
}

/** Runs a candidate without its impossible events. `known` are the clusters of a run that may begin the same way. */
function rerun(known: readonly Simulation[], items: Items): Simulation {
  const isShared = (list: readonly string[], at: number): boolean =>
    String(list) === String(known[at + 1] && linkOf(known[at + 1] as Simulation, "step").item)
  const differs = items.findIndex((list, at) => !isShared(list, at))
  const shared = differs < 0 ? items.length : differs
  return items.slice(shared).reduce(stepIfPossible, known[shared] as Simulation)
}

function stepIfPossible(cluster: Simulation, list: readonly string[]): Simulation {
  try {
    const next = step(cluster, toItem(list))
    return next.result.outcome === "impossible" ? cluster : next
  } catch (error) {
    // A smaller cluster can lack a partition or a controller.
    if (error instanceof QuorateError && error.cause instanceof InvalidEvent) return cluster
    throw error
  }
}

const listIds = ({ state }: Simulation): readonly number[] =>
  Object.keys(isKafkaState(state) ? state.brokers : (state as ZooKeeperState).servers).map(Number)

/** Whoever the word `leader` means. */
const findLeader = ({ state }: Simulation): number | null | undefined =>
  isKafkaState(state) ? storedPartitions(state)[0]?.leader : leaderServer(state as ZooKeeperState)
