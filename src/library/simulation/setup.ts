// Builds the model of a simulation. Its events are not known yet, so it is built for all that leave its shape alone.

import { isNotice, type Property } from "../../engine/index.ts"
import { extendSystem, replacedRules } from "../../formats/spec/extension.ts"
import { listGuaranteedProperties } from "../../formats/spec/known-bugs.ts"
import { withValue } from "../../formats/spec/profiled-config.ts"
import { propertiesByName, type System } from "../../formats/spec/system.ts"
import { nameOfWord, needsOf, type Settings } from "../../incidents/events/vocabulary.ts"
import { type IncidentPlan, planIncident } from "../../incidents/plan/plan.ts"
import { type FirstLeader, readIncidentFile } from "../../incidents/read/incident-file.ts"
import { visibleProperties } from "../../incidents/timings/worse.ts"
import type { Rules } from "../../model/rules.ts"
import { QuorateError } from "../../support/errors.ts"
import { checkOptionNames } from "../../support/known-options.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { packageRoot } from "../../support/package-root.ts"
import { partAt } from "../../support/validate.ts"
import { createDocument } from "../../support/yaml/document.ts"
import { systems } from "../models.ts"
import type { ConfigOf, StateOf } from "../types.ts"
import type { SimulatedModel } from "./events.ts"

/** A cluster or an ensemble to simulate. It needs no budgets. */
export interface SimulationSetup<Name extends SimulatedModel = SimulatedModel> {
  readonly model: Name
  /** As in an incident file. Without `kafka.topics` there is one topic, `orders`. */
  readonly config?: NoInfer<ConfigOf<Name>>
  /** The broker or server that leads at the start, or a broker for each topic. */
  readonly leader?: FirstLeader
  /** Functions that replace decisions of the protocol. */
  readonly rules?: Rules
  /** Your own properties, and names of built-in ones. Without a name, the safety properties that clients can see are checked too; "none" omits them. */
  readonly properties?: readonly (string | Property<NoInfer<StateOf<Name>>>)[]
}

/** What the events so far have added to a setup. */
export interface Extras {
  /** The names of events that need a finer level of detail, or other bookkeeping. */
  readonly words: readonly string[]
  /** The events whose arguments change the size of the cluster. */
  readonly shaping: readonly string[]
  readonly needs?: Settings | undefined
}

export const noExtras: Extras = { words: [], shaping: [] }

export interface Prepared {
  readonly setup: SimulationSetup
  readonly extras: Extras
  readonly plan: IncidentPlan
  /** The names of the events that its model can take. */
  readonly words: ReadonlySet<string>
  readonly properties: readonly Property<object>[]
  /** The properties that the user has asked for. */
  readonly named: readonly string[]
}

/** The keys of an incident file, apart from its events. */
export function toFileKeys({ model, config = {}, leader }: SimulationSetup): {
  readonly model: string
  readonly config: unknown
} {
  const hasTopics = model === "zookeeper" || partAt(config, ["kafka", "topics"]) !== undefined
  const withTopics = hasTopics ? config : withValue(config, ["kafka", "topics"], ["orders"])
  // Whoever counts the controllers means them to be separate.
  const hasVoters =
    partAt(config, ["kraft", "controllers"]) !== undefined && partAt(config, ["kraft", "grain"]) === undefined
  return {
    model,
    config: hasVoters ? withValue(withTopics, ["kraft", "grain"], "raft") : withTopics,
    ...(leader !== undefined && { leader }),
  }
}

/** Generated setups repeat, and building one takes as long as dozens of events. */
const recent = new Map<string, Prepared>()
const recentMax = 64

/** Numbers that stand for a user's functions in the keys of `recent`. */
const functionIds = new WeakMap<object, number>()
let functionCount = 0

function identify(_: string, value: unknown): unknown {
  if (typeof value !== "function") return value
  if (!functionIds.has(value)) functionIds.set(value, functionCount++)
  return functionIds.get(value)
}

export function prepare(setup: SimulationSetup, extras: Extras): Prepared {
  checkOptionNames("simulate", setup, { model: true, config: true, leader: true, rules: true, properties: true })
  const key = JSON.stringify([setup, extras], identify)
  const prepared = recent.get(key) ?? build(setup, extras)
  recent.delete(key)
  recent.set(key, prepared)
  const [oldest = key] = recent.keys()
  if (recent.size > recentMax) recent.delete(oldest)
  return prepared
}

function build(setup: SimulationSetup, extras: Extras): Prepared {
  const { rules, properties: listed = [] } = setup
  if (partAt(setup.config, ["budgets"]) !== undefined)
    throw new QuorateError(
      "USAGE",
      "simulate: a setup needs no budgets. To choose the events of clusterRuns, use its option weights",
    )
  const own = listed.filter((one) => typeof one !== "string") as readonly Property<object>[]
  const extended = systems.map((one) =>
    one.name === setup.model ? extendSystem(one, { rules, properties: own }) : one,
  )
  const events = extras.shaping.length > 0 ? extras.shaping : ["heal"]
  const file = readIncidentFile(createDocument({ ...toFileKeys(setup), events }, "simulate"), extended)
  const grainWords = needsQuorum(file.system) ? ["crash-controller"] : []
  const laterWords = file.vocabulary.words.filter((word) => {
    const { included } = needsOf(file.vocabulary, word)
    return (
      included === "always" || (included === "onceUsed" && [...extras.words, ...grainWords].includes(nameOfWord(word)))
    )
  })
  const plan = planIncident(
    { ...file, laterWords },
    { systems: extended, overrides: [], root: packageRoot, needs: extras.needs },
  )
  const names = listed.filter((one) => typeof one === "string")
  const properties = [...selectBuiltIn(plan, names).filter(({ name }) => own.every((one) => one.name !== name)), ...own]
  const unfit = properties.find(({ kind }) => !["always", "alwaysNext", "afterHealing"].includes(kind))
  if (unfit !== undefined)
    throw new QuorateError(
      "USAGE",
      `simulate cannot check ${unfit.name}, which is a ${unfit.kind} property. For a goal, use the option cover of assertRuns`,
    )
  const named = [...names, ...own.map(({ name }) => name)]
  return { setup, extras, plan, words: new Set(laterWords.map(nameOfWord)), properties, named }
}

const needsQuorum = (system: System): boolean =>
  replacedRules(system).some((name) => system.replaceableRules?.[name]?.needs?.includes("kraft.grain"))

const mainProperties: readonly string[] = [
  "acknowledged-records-survive",
  "acknowledged-records-are-durable",
  "one-leader-per-epoch",
  "consumers-skip-nothing",
  "controllers-agree-on-leaders",
  "committed-metadata-stays",
  "commits-reach-a-majority",
  "no-split-brain-in-zookeeper",
  "acknowledged-writes-survive",
  "acknowledged-writes-are-durable",
  "one-client-holds-the-lock",
]

function selectBuiltIn(
  { ample: { system, config } }: IncidentPlan,
  names: readonly string[],
): readonly Property<object>[] {
  // Known bugs of the latest release violate some internal properties, which would fail a suite now and then.
  const isUsual = ({ name, kind }: Property<object>): boolean =>
    (kind === "always" || kind === "alwaysNext") && (mainProperties.includes(name) || visibleProperties.includes(name))
  if (names.length === 0) return listGuaranteedProperties([], system, config).filter(isUsual)
  const all = propertiesByName(system, config).filter((one) => !isNotice(one))
  return names.flatMap((name) => {
    const found = all.filter((one) => one.name === name || (one.kind === "afterHealing" && one.partOf?.name === name))
    if (found.length > 0 || name === "none") return found
    const near = formatSuggestion(
      name,
      all.map((one) => one.name),
    )
    throw new QuorateError("UNKNOWN_PROPERTY", `simulate: expected a property of this cluster, found ${name}${near}`)
  })
}
