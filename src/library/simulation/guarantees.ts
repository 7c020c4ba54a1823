// What a simulation is checked for, and what may excuse a violation. It uses the lists and the code of `check`.
//
// A main property is one that the user has named, or a safety property whose violation clients see. A simulation reports what these
// say, whatever the cause. For all others, the known bugs of its release and the allowed losses are no violation.

import { isNotice, type Property } from "../../engine/index.ts"
import { type AllowedLosses, withAllowedLosses } from "../../formats/spec/allowed-losses.ts"
import { ruleChoices } from "../../formats/spec/choices.ts"
import { findUserChoices } from "../../formats/spec/chosen.ts"
import { profileIn } from "../../formats/spec/configuration.ts"
import { scenarioFile } from "../../formats/spec/find-scenario.ts"
import { type KnownBug, readKnownBugs } from "../../formats/spec/known-bugs.ts"
import { resolveProfile } from "../../formats/spec/profiles.ts"
import { visibleProperties } from "../../incidents/timings/worse.ts"
import { newSearchContext, type SearchContext } from "../../search/context.ts"
import { createPlan, isSafety, type SearchPlan, selectPlanProperties } from "../../search/plan.ts"
import { cached } from "../../support/collections.ts"
import { packageRoot } from "../../support/package-root.ts"
import { partAt } from "../../support/validate.ts"
import { readDocument } from "../../support/yaml/document.ts"
import type { SimulatedModel } from "./events.ts"
import type { Prepared } from "./setup.ts"

export interface Guarantees {
  /** With their exemptions, and with the notices of allowed outcomes. */
  readonly properties: readonly Property<object>[]
  /** Those among them that have an exemption for an allowed loss, each without it. */
  readonly unexempted: readonly Property<object>[]
  isMain(property: string): boolean
  /** The bugs that the latest release has too. `context.plan` also has those that only an older profile has. */
  readonly openBugs: readonly KnownBug[]
  /** Builds the same cluster with the fixes of known bugs, or with the original rules. */
  readonly context: SearchContext
}

const generalScenarios: Readonly<Record<SimulatedModel, string>> = {
  kraft: "kraft",
  cluster: "default",
  zookeeper: "ensemble",
}

/** What the general scenario of a model expects: the bugs of the latest release, and the faults that it is not built to survive. */
interface Expectations {
  readonly knownDefects: readonly string[]
  readonly allowedLosses: AllowedLosses
}

const expectations = new Map<SimulatedModel, Expectations>()

const readExpectations = (model: SimulatedModel): Expectations =>
  cached(expectations, model, () => readDocument(scenarioFile(generalScenarios[model]).path).data as Expectations)

type BugsOfCluster = Readonly<Record<"openBugs" | "ofRelease", readonly KnownBug[]>>

/** The bugs of a cluster follow from its rule choices, so clusters of many sizes share them. */
const bugsByRules = new Map<string, BugsOfCluster>()

function readBugsOf({ setup, plan }: Prepared): BugsOfCluster {
  const { system, config } = plan.ample
  const profile = profileIn(system, config)
  const key = JSON.stringify([setup.model, profile, ruleChoices(system).map(({ path }) => partAt(config, path))])
  return cached(bugsByRules, key, () => {
    const read = (ids: readonly string[] | "release") =>
      readKnownBugs(plan.file.document, ids, { system, config, root: packageRoot })
    const openBugs = read(readExpectations(setup.model).knownDefects)
    return { openBugs, ofRelease: profile === null ? openBugs : read("release") }
  })
}

const byPrepared = new WeakMap<Prepared, Guarantees>()

/** Nothing is read before somebody asks, so a test that only calls `step` pays for none of it. */
export const guaranteesOf = (prepared: Prepared): Guarantees => cached(byPrepared, prepared, () => select(prepared))

function select(prepared: Prepared): Guarantees {
  const { system, config, model } = prepared.plan.ample
  const { openBugs, ofRelease } = readBugsOf(prepared)
  const plan = planSearch(prepared, ofRelease)
  const all = selectPlanProperties(plan, config).filter((one) => one.kind !== "sometimes" || isNotice(one))
  const isNamed = (one: Property<object>): boolean =>
    prepared.named.includes(one.name) ||
    (one.kind === "afterHealing" && prepared.named.includes(one.partOf?.name ?? ""))
  const isVisible = (one: Property<object>): boolean =>
    isSafety(one) && (one.title !== undefined || visibleProperties.includes(one.name))
  const main = new Set(all.filter((one) => isNamed(one) || isVisible(one)).map(({ name }) => name))
  // Only a full search injects such faults unasked. Whoever asks for one wants to see what it costs.
  const exempted = withAllowedLosses(system, model, all, plan.allowedLosses)
  // Only a full search injects faults that lose data by design without being asked. In any other simulation the user
  // has asked for the fault and wants to see what it costs, so a main property gets no exemption.
  const properties = all.map((one, at) =>
    main.has(one.name) && !prepared.extras.isFull ? one : (exempted[at] as Property<object>),
  )
  return {
    properties,
    unexempted: all.filter((one, at) => one !== properties[at]),
    isMain: (name) => main.has(name),
    openBugs,
    context: newSearchContext(prepared.extras.isFull ? plan : { ...plan, allowedLosses: keepChecked(plan, main) }),
  }
}

/** The same losses, without their exemptions for some properties. */
const keepChecked = ({ allowedLosses }: SearchPlan, names: ReadonlySet<string>): AllowedLosses =>
  Object.fromEntries(
    Object.entries(allowedLosses).map(([key, entries]) => [
      key,
      [...entries, ...[...names].map((name) => `except ${name}`)],
    ]),
  )

function planSearch({ setup, plan, named, extras }: Prepared, knownDefects: readonly KnownBug[]): SearchPlan {
  const { system, config, model } = plan.ample
  const builtIn = (setup.properties ?? []).filter((one) => typeof one === "string")
  const checksAll = !builtIn.includes("none") && (builtIn.length === 0 || extras.isFull === true)
  const name = profileIn(system, config)
  const release = name === null ? "" : resolveProfile(packageRoot, name, system)
  const resolved = { config, isChosen: plan.isChosen, ...(typeof release !== "string" && { profile: release.profile }) }
  const chosen = findUserChoices(system, resolved, model, [])
  const propertyNames = [...(checksAll ? ["all"] : []), ...named.filter((one) => one !== "none")]
  const { allowedLosses } = readExpectations(setup.model)
  return {
    ...createPlan({ system, config, knownDefects, allowedLosses, chosen }, { propertyNames }),
    withoutTraces: "all",
  }
}
