// Builds the model in which the events of an incident run. The file's settings outrank what the events need, and
// `--set` outranks both.
//
// The events need no budgets: the model gets more of each than they can spend. A trace of the run then gets those that
// it has spent.

import { type Action, budgetLeft, type Model } from "../../engine/index.ts"
import type { GivenSettings } from "../../formats/spec/given-settings.ts"
import { otherBudgets } from "../../formats/spec/other-budgets.ts"
import { type Override, toOverride } from "../../formats/spec/overrides.ts"
import type { System } from "../../formats/spec/system.ts"
import { toOverrides } from "../../formats/spec/variations.ts"
import { buildTrace, type Trace } from "../../formats/trace/read.ts"
import { readTraceConfig } from "../../formats/trace/read-config.ts"
import { producerAcks } from "../../model/broker/index.ts"
import { budgetMax } from "../../model/budgets.ts"
import type { ClusterEvent } from "../../model/reduction/cluster-event.ts"
import type { Reduction } from "../../model/reduction/reduce.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import type { DataPath } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import { describeUnusedSettings, describeUnusedSteps, isSettlingStep } from "../build/unused.ts"
import { describeReach } from "../events/reach.ts"
import { type DrivenState, InvalidEvent, nameOfWord, needsOf, type Settings } from "../language/vocabulary.ts"
import { atPlace, type FirstLeader, type IncidentFile, invalidAt, type WrittenEvent } from "../read/incident-file.ts"
import { type AppliedEvent, applyEvent, startSimulation } from "../run/apply-event.ts"
import { completeCluster, type KafkaConfig, placeLeaders, planSpareBrokers } from "./cluster.ts"
import { chooseGrain, hasKey, type WrittenConfig } from "./grain.ts"
import { planTopics } from "./topics.ts"

export interface PlanOptions {
  readonly systems: readonly System[]
  readonly overrides: readonly Override[]
  readonly root: string
  /** The settings that an earlier run of the same events has asked for. */
  readonly needs?: Settings | undefined
  /** The events for which a large cluster is reduced, or `any` for a search. Default: those of the file. */
  readonly reducesFor?: readonly ClusterEvent[] | "any" | undefined
}

/**
 * An incident that is ready to run: its events, and a settled model in which they can happen. A plan never changes, so
 * each timing and each replay of it starts from the same state.
 */
export interface IncidentPlan {
  readonly file: IncidentFile
  readonly options: PlanOptions
  /** Those of the file, without its protocol steps. */
  readonly events: readonly WrittenEvent[]
  /** The cluster with ample budgets, as a trace without steps. */
  readonly ample: Trace
  /** Whether the file has written the value at a path of the configuration. */
  isChosen(path: DataPath): boolean
  /** What the file and the overrides have set, under the names that they use. */
  readonly settings: GivenSettings
  /** The steps that lead to the settled cluster before the first event. */
  readonly start: AppliedEvent
  /** The same cluster with only the budgets that a run has spent up to this state, and those that the file names. */
  withSpentBudgets(state: DrivenState): Trace
}

/** Reads the file's configuration, and lists what its events need wherever the file has chosen nothing. */
function planSettings(given: IncidentFile, options: PlanOptions) {
  const { system, vocabulary } = given
  const { overrides, root } = options
  const isKafka = hasKey(system, ["kafka"])
  const { document, infersTopics } = isKafka ? completeCluster(given) : { document: given.asTrace, infersTopics: false }
  const data = document.data as Trace["data"]
  const read = (set: readonly Override[]) => readTraceConfig(document, data, system, { overrides: set, root })
  // The needs of the events are planned against the file alone. `asSet` below is the same with `--set` applied.
  const inFile = read([])
  const { config, isChosen: isSet } = inFile
  const isChosen = (path: DataPath): boolean => isSet(path) || partAt(data.config, path) !== undefined
  const written = { config, isChosen }
  const { grain, actions } = chooseGrain(given, written)
  const file = withOptionalWords(given, config, grain)
  const kafka = partAt(config, ["kafka"]) as KafkaConfig
  const { needs: ofTopics = [], notes = [] } = isKafka
    ? planTopics(file, { topics: kafka.topics, areInferred: infersTopics, isChosen })
    : {}
  const asSet = overrides.length > 0 ? read(overrides) : inFile
  const settings = {
    ...(data.baseline === undefined && vocabulary.needs),
    ...grain,
    ...(needsOffsetsTopic(file, written) && { "transactions.application": "commits-offsets" }),
    ...mergeNeeds(file, config),
    ...(isKafka && planExtraAcks(file, asSet.config)),
    ...(needsReassignmentNode(file, asSet.config) && { "kafka.reassignsThroughZooKeeper": true }),
    ...options.needs,
  }
  const needs = [
    ...[...otherBudgets(document, system, 0), ...toOverrides(settings)].filter(({ path }) => !isChosen(path)),
    ...ofTopics,
    ...(isKafka ? planSpareBrokers(file, kafka, isChosen) : []),
    ...planLeader(file, written),
  ]
  return { file, document, written, asSet, actions, needs, notes }
}

/** The whole cluster of an incident, without a model and without budgets. */
export function resolveIncidentCluster(given: IncidentFile, options: PlanOptions): ReturnType<typeof readTraceConfig> {
  const { document, needs, notes } = planSettings(given, options)
  const read = readTraceConfig(document, document.data as Trace["data"], given.system, { ...options, implied: needs })
  return { ...read, notes: [...read.notes, ...notes] }
}

/** Builds and settles the model. It throws if a setting or the argument of an event is invalid. */
export function planIncident(given: IncidentFile, options: PlanOptions): IncidentPlan {
  const { systems, overrides, root } = options
  const { file, document, written, asSet, actions, needs, notes } = planSettings(given, options)
  const { config, isChosen } = written
  const { system, vocabulary } = file
  const isKafka = hasKey(system, ["kafka"])
  const createsTopics = isKafka && partAt(asSet.config, ["kafka", "autoCreateTopics"]) !== "off"
  const budgets = [...listBudgets(file, actions), ...(createsTopics ? ["missingTopicsCreated"] : [])]
  const unused = describeUnusedSettings(file, written, budgets)
  const { reducesFor = isKafka ? file.events.map((event) => describeReach(event)) : "any" } = options
  const known = reducesFor === "any" ? undefined : reducesFor
  const build = (amountOf: (budget: string) => number): Trace => {
    const amounts = budgets.map((name) => toOverride(["budgets", name], amountOf(name)))
    const trace = buildTrace(document, systems, overrides, root, [...needs, ...amounts], known)
    return {
      ...trace,
      notes: [...trace.notes, ...notes, ...unused, ...describeUnusedSteps(file, trace.model)],
    }
  }
  const ample = build(() => budgetMax)
  const model = ample.model as Model<DrivenState>
  const events = selectEvents(file, ample.model)
  const reduction = known && (ample.reduction as Reduction | undefined)
  const start = startSimulation({
    model,
    config: ample.config,
    vocabulary,
    unsupported: listUnsupported(ample),
    reduction,
  })
  checkArguments(file, events, start)
  // Without that budget, a model has no list of members at all.
  const least = (name: string): number =>
    isChosen(["budgets", name]) ? Number(partAt(config, ["budgets", name])) : Number(name === "memberChanges")
  const withSpentBudgets = (state: DrivenState): Trace =>
    build((name) => Math.max(budgetLeft(model.initial, name) - budgetLeft(state, name), least(name)))
  return { file, options, events, ample, isChosen, settings: asSet, start, withSpentBudgets }
}

/** Moves those optional words to the later words that fit the chosen level of detail and the configuration. */
function withOptionalWords(file: IncidentFile, config: unknown, chosen: Settings): IncidentFile {
  const { laterWords = [], optionalWords = [], vocabulary } = file
  const { key, levels } = vocabulary.grain
  const fitting = optionalWords.filter((word) => {
    const { grain = "", fits } = needsOf(vocabulary, word)
    return levels.indexOf(grain) <= levels.indexOf(String(chosen[key])) && fits?.(config) !== false
  })
  return { ...file, laterWords: [...new Set([...laterWords, ...fitting])], optionalWords: [] }
}

/** The settings that the events need. Of several numbers for one key, the largest counts. */
function mergeNeeds({ events, laterWords = [], vocabulary }: IncidentFile, config: unknown): Settings {
  const uses = [
    ...events.filter((event) => event.step === undefined),
    ...laterWords.map((word) => ({ word, args: [] })),
  ]
  const needs: Record<string, unknown> = {}
  for (const { word, args } of uses)
    for (const [path, value] of Object.entries(needsOf(vocabulary, word).settings?.(config, ...args) ?? {}))
      needs[path] = typeof value === "number" ? Math.max(value, Number(needs[path] ?? 0)) : value
  return needs
}

/** The acks that single writes name. Like a budget, they add choices, and leave the producer's own settings alone. */
function planExtraAcks({ events }: IncidentFile, config: unknown): Settings {
  const own = producerAcks(partAt(config, ["kafka"]) as KafkaConfig)
  const named = events.flatMap((event) => {
    if (event.step !== undefined) return `acks=${partAt(event.step.choice, ["acks"])}`
    return nameOfWord(event.word) === "write" ? event.args.map((one) => one.replace("=-1", "=all")) : []
  })
  const extra = (["all", "1", "0"] as const).filter((acks) => named.includes(`acks=${acks}`) && !own.includes(acks))
  return extra.length === 0 ? {} : { "kafka.extraAcks": extra }
}

/** Before Kafka 2.4 a tool wrote a reassignment to ZooKeeper, where it outlives the controller. Steps say how themselves. */
const needsReassignmentNode = ({ events }: IncidentFile, config: unknown): boolean =>
  events.every(({ step }) => step === undefined) && partAt(config, ["kafka", "runningReassignment"]) === "final"

/** The model has `__consumer_offsets` only with an application. Steps of transactions would mean another one. */
const needsOffsetsTopic = ({ events }: IncidentFile, { isChosen }: WrittenConfig): boolean =>
  isChosen(["transactions", "offsetsTopic"]) && events.every(({ step }) => step === undefined)

/** The overrides for the key `leader` of an incident or a setup. */
export function planLeader(
  { leader, document }: Pick<IncidentFile, "leader" | "document">,
  { config, isChosen }: WrittenConfig,
): readonly Override[] {
  if (leader === undefined) return []
  const kafka = partAt(config, ["kafka"]) as KafkaConfig | undefined
  const needs = atPlace(document, ["leader"], () =>
    kafka ? placeLeaders(leader, kafka) : [firstServer(leader, config)],
  )
  const conflict = needs.find(({ path, value }) => isChosen(path) && partAt(config, path) !== value)
  if (conflict !== undefined) throw invalidAt(document, ["leader"], `expected it only with config.${conflict.text}`)
  return needs
}

function firstServer(leader: FirstLeader, config: unknown): Override {
  const servers = Number(partAt(config, ["servers"]))
  if (typeof leader === "number" && leader >= 1 && leader <= servers)
    return toOverride(["zookeeper", "firstLeader"], leader)
  throw new InvalidEvent(
    `expected a server from 1 to ${servers}, found ${typeof leader === "number" ? leader : "a map"}`,
  )
}

/** The budgets of this model that the events can spend. */
function listBudgets(
  { system, events, laterWords = [] }: IncidentFile,
  actions: readonly Action<object>[],
): readonly string[] {
  const ofStep = (action: string): readonly string[] =>
    actions.flatMap(({ name, spends }) => (name === action && spends) || [])
  const names = events.flatMap((event) => (event.step === undefined ? event.word.spends : ofStep(event.step.action)))
  return [...new Set([...names, ...laterWords.flatMap(({ spends }) => spends)])].filter((name) =>
    hasKey(system, ["budgets", name]),
  )
}

/** The budgets that the release's profile has set to 0, each with the reason: that release lacks the feature. */
function listUnsupported({ system, model, overrides }: Trace): Readonly<Record<string, string>> {
  const isSet = (name: unknown): boolean => overrides.some(({ path }) => path[0] === "budgets" && path[1] === name)
  const lacking = (system.newerFeatures ?? []).filter(
    ({ path: [part, name] }) => part === "budgets" && budgetLeft(model.initial, String(name)) === 0 && !isSet(name),
  )
  return Object.fromEntries(
    lacking.map(({ path, what, since, see }) => [path[1], `Kafka has ${what} only since ${since} (${see})`]),
  )
}

/**
 * The events without the protocol steps of a trace, which settling replaces. If such a step was the last of a list, the
 * list ends with the event before it.
 */
function selectEvents({ document, events }: IncidentFile, model: Model<object>): readonly WrittenEvent[] {
  const names = model.actions.map(({ name }) => name)
  const { path, step } = events.find((one) => one.step !== undefined && !names.includes(one.step.action)) ?? {}
  if (path !== undefined && step !== undefined) {
    const says = `expected an action of the model, found ${step.action}${formatSuggestion(step.action, names)}`
    throw invalidAt(document, [...path, "action"], says)
  }
  const selected: WrittenEvent[] = []
  for (const event of events) {
    const last = selected.at(-1)
    if (!isSettlingStep(model, event)) selected.push(event)
    else if (!event.isJoined && last?.isJoined) selected[selected.length - 1] = { ...last, isJoined: false }
  }
  return selected
}

/**
 * Tries each event at the start, so that a wrong argument is refused at once, also after an event that is impossible.
 */
function checkArguments({ document }: IncidentFile, events: readonly WrittenEvent[], { after }: AppliedEvent): void {
  const distinct = new Map(events.toReversed().map((event) => [event.text, event]))
  const atOnce = { seed: 0, within: 0 }
  for (const event of [...distinct.values()].toSorted((a, b) => a.number - b.number))
    if (event.word !== undefined)
      atPlace(document, event.path, () => applyEvent(after, { ...event, isInList: true, isJoined: true }, atOnce))
}
