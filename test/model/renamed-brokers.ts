import { expect } from "vitest"
import { systems } from "../../properties/systems.ts"
import type { KafkaConfig } from "../../src/driver/instance/kafka-model.ts"
import { sameData } from "../../src/engine/data.ts"
import { heal } from "../../src/engine/healing.ts"
import type { Model, Property, Step } from "../../src/engine/index.ts"
import { type Chance, newChance, newSeededRandom } from "../../src/engine/random/generate/chance.ts"
import { applyStep, enabledSteps, followSteps, initialState } from "../../src/engine/walk.ts"
import { plainConfig } from "../../src/formats/spec/plain-config.ts"
import { propertiesByName, type System } from "../../src/formats/spec/system.ts"
import { checkPropertyAt } from "../../src/formats/trace/judge.ts"
import type { StoredTrace } from "../../src/formats/trace/stored.ts"
import { listAllBrokerIds, listBrokerIds } from "../../src/model/broker/index.ts"
import { upTo } from "../../src/model/up-to.ts"

/** A cluster whose brokers get other ids. */
export interface RenamedCluster {
  readonly model: "kraft" | "cluster"
  readonly config: Readonly<Record<string, unknown>> & { readonly kafka: object }
  /** Values of `kafka.brokerIds`. In all of them, the spare brokers have the same places in the order of the ids. */
  readonly idLists: readonly (readonly number[] | undefined)[]
}

interface Instance {
  readonly ids: readonly number[]
  readonly model: Model<object>
  readonly properties: readonly Property<object>[]
}

/** No other number of a run comes near these ids, so a text can be renamed exactly. */
const firstMarker = 700_001
const marker = /70000\d/g

/** Comparing states takes most of the time, and a difference between them lasts. */
const stateStride = 8

const healingStepsMax = 2_000

const findSystem = (model: string): System => systems.find(({ name }) => name === model) as System

function buildInstance(system: System, config: KafkaConfig, brokerIds: readonly number[] | undefined): Instance {
  const parsed = plainConfig(system.config).parse({ ...config, kafka: { ...config.kafka, brokerIds } }) as KafkaConfig
  // Some of the properties that only a name selects need a client.
  const properties = parsed.kafka.clients > 0 ? propertiesByName(system, parsed) : system.properties(parsed)
  return { ids: listAllBrokerIds(parsed.kafka), model: system.model(parsed), properties }
}

/** The same cluster, with markers as ids. */
function buildMarked(system: System, config: KafkaConfig, brokerIds: readonly number[] | undefined): Instance {
  const kafka = { ...config.kafka, brokerIds }
  const { initial, spare } = listBrokerIds(kafka)
  const markers = [...initial, ...spare].map((id) => firstMarker + listAllBrokerIds(kafka).indexOf(id))
  return buildInstance(system, config, markers)
}

/** Every fault and request can happen twice, unless the cluster has a budget for it. */
function withAllBudgets(system: System, config: RenamedCluster["config"]): KafkaConfig {
  const { budgets } = system.config.parse(config) as KafkaConfig
  const twoOfEach = Object.fromEntries(Object.keys(budgets).map((name) => [name, name === "records" ? 8 : 2]))
  return system.config.parse({ ...config, budgets: { ...twoOfEach, ...(config.budgets as object) } }) as KafkaConfig
}

const renameIn =
  ({ ids }: Instance) =>
  (id: string): string =>
    `${ids[Number(id) - firstMarker]}`

const renameSteps = (steps: readonly Step[], instance: Instance): readonly Step[] =>
  JSON.parse(JSON.stringify(steps).replaceAll(marker, renameIn(instance)))

/** Faults and requests come in bursts, and between them the cluster makes some progress. */
function drawRun({ model }: Instance, chance: Chance, length: number): readonly Step[] {
  const steps: Step[] = []
  let state = initialState(model)
  while (steps.length < length) {
    const enabled = enabledSteps(model, state)
    const isEvent = chance.happens(0.1)
    const wanted = enabled.filter(({ definition }) => (definition.kind !== "protocol") === isEvent)
    const pool = wanted.length > 0 ? wanted : enabled
    if (pool.length === 0) break
    const name = chance.pick([...new Set(pool.map(({ action }) => action))])
    const { action, choice } = chance.pick(pool.filter((step) => step.action === name))
    steps.push({ action, choice })
    state = applyStep(model, state, { action, choice }) as object
  }
  return [...steps, ...heal(model, state, healingStepsMax).steps.map(({ action, choice }) => ({ action, choice }))]
}

/** What a run shows after each step: the state, the enabled steps, the timeline, and the properties that are violated or reached. */
function observeRun({ model, properties }: Instance, steps: readonly Step[]): readonly Observation[] {
  let state = initialState(model)
  const observe = (index: number, before?: object, step?: Step): Observation => ({
    state: index % stateStride === 0 ? state : null,
    enabled: enabledSteps(model, state).map(({ action, choice }) => JSON.stringify([action, choice])),
    timeline: JSON.stringify([
      before && step && model.story?.happenings(before, state, step, {}),
      model.story?.summary(state, {}),
    ]),
    verdicts: properties.filter((one) => checkPropertyAt(one, state, before, step) !== null).map(({ name }) => name),
  })
  const seen = [observe(0)]
  for (const step of steps) {
    const before = state
    state = applyStep(model, before, step) ?? before
    seen.push(observe(seen.length, before, step))
  }
  const unhealed = properties.filter((one) => one.kind === "afterHealing" && one.broken(state) !== null)
  return [...seen, { state, enabled: [], timeline: "", verdicts: unhealed.map(({ name }) => name) }]
}

interface Observation {
  /** Null between the steps at which the whole state is compared. */
  readonly state: object | null
  readonly enabled: readonly string[]
  readonly timeline: string
  readonly verdicts: readonly string[]
}

/** These lists are sets of names, which the model sorts as text. ZooKeeper lists children in no defined order, and Kafka sorts the ids. */
const sortedAsText = ["children", "offlineReplicas"]

/** The engine sorts some choices by their text, so the order of the enabled steps is not part of the law. */
function toComparable({ state, enabled, timeline, verdicts }: Observation, instance: Instance): Observation {
  const text = JSON.stringify(state).replaceAll(marker, renameIn(instance))
  const steps = enabled.join("\n").replaceAll(marker, renameIn(instance)).split("\n")
  const isReplicaNames = (key: string, [first]: readonly unknown[]) =>
    key === "replicas" && /^\d+\//.test(String(first))
  const sortSets = (key: string, value: unknown): unknown =>
    Array.isArray(value) && (sortedAsText.includes(key) || isReplicaNames(key, value)) ? value.toSorted() : value
  return {
    state: JSON.parse(text, sortSets),
    enabled: steps.sort(),
    timeline: timeline.replaceAll(marker, renameIn(instance)),
    verdicts,
  }
}

function expectSameRun(marked: Instance, instances: readonly Instance[], steps: readonly Step[]): void {
  const expected = observeRun(marked, steps)
  for (const instance of instances)
    for (const [index, seen] of observeRun(instance, renameSteps(steps, instance)).entries()) {
      const [is, should] = [seen, expected[index] as Observation].map((one) => toComparable(one, instance))
      if (!sameData(is, should))
        expect(is, `ids ${instance.ids}, step ${index}: ${steps[index - 1]?.action}`).toEqual(should)
    }
}

/** Expects that random runs are the same with each list of ids, up to the renaming. */
export function expectSameRuns({ model, config, idLists }: RenamedCluster, { seed, runs, length }: RunSizes): void {
  const system = findSystem(model)
  const parsed = withAllBudgets(system, config)
  const instances = idLists.map((ids) => buildInstance(system, parsed, ids))
  const marked = buildMarked(system, parsed, idLists[0])
  const chance = newChance(newSeededRandom(seed))
  for (let run = 0; run < runs; run += 1) expectSameRun(marked, instances, drawRun(marked, chance, length))
}

/** The same for a trace, whose rules and timing no short random run has. The ids count from each of `firstIds`. */
export function expectSameTrace(
  { model, config, steps }: Pick<StoredTrace, "model" | "config" | "steps">,
  firstIds: readonly number[],
): void {
  const system = findSystem(model)
  const build = (first: number): Instance => {
    const own = config as KafkaConfig
    return buildInstance(
      system,
      own,
      upTo(own.kafka.brokers).map((id) => id - 1 + first),
    )
  }
  const [plain, marked] = [build(1), build(firstMarker)]
  // A choice does not say which of its numbers are ids, but it has the same position in both clusters.
  const { states, steps: taken } = followSteps(plain.model, steps)
  expect(taken).toHaveLength(steps.length)
  let state = initialState(marked.model)
  const renamed = taken.map((step, index) => {
    const position = enabledSteps(plain.model, states[index] as object).findIndex(
      ({ action, choice }) => action === step.action && sameData(choice, step.choice),
    )
    const { action, choice } = enabledSteps(marked.model, state)[position] as Step
    state = applyStep(marked.model, state, { action, choice }) as object
    return { action, choice }
  })
  expectSameRun(marked, [plain, ...firstIds.map(build)], renamed)
}

interface RunSizes {
  readonly seed: number
  readonly runs: number
  /** The number of random steps. Healing follows them. */
  readonly length: number
}
