/**
 * The scenario key `knownBugs`, which lists the bugs of the catalogue that are expected failures. In a bug's entry,
 * `choice` has the rule values that cause it, and `mended` has those that fix a bug which the current release still
 * has. This file finds the listed bugs that a configuration really has, each with the overrides that would fix it.
 */
import { existsSync } from "node:fs"
import { join } from "node:path"
import type { Property } from "../../engine/index.ts"
import { cached } from "../../support/collections.ts"
import { packageRoot } from "../../support/package-root.ts"
import { partAt } from "../../support/validate.ts"
import { type Bug, readCorpus, readOpenBugs } from "./bugs.ts"
import { ruleChoices } from "./choices.ts"
import { profileIn } from "./configuration.ts"
import { readPackageRules } from "./history.ts"
import { type Catalogue, findFixedIn, isListedFor, listBugsOfProfile } from "./older-bugs.ts"
import { applyOverrides, type Override, parseOverrides } from "./overrides.ts"
import { type Profile, resolveProfile } from "./profiles.ts"
import { listHistoryBugs, toCatalogueBug } from "./release-bugs.ts"
import type { System } from "./system.ts"

/** A known bug that the scenario treats as an expected failure, and that its configuration has. */
export interface KnownBug extends Pick<Bug, "id" | "says" | "property" | "onlyStalls"> {
  /** The rule choices that remove it. */
  readonly correction: readonly Override[]
  /** The next release with the fix that can run the same cluster, such as "Kafka 3.9.2". Absent if there is none. */
  readonly fixedIn?: string | undefined
}

/** A system with a configuration, and the folder of the package. */
export interface ConfiguredSystem {
  readonly system: System
  readonly config: unknown
  readonly root?: string | undefined
}

/** The settings that fix some bugs. */
export const collectFixes = (bugs: readonly KnownBug[]): readonly Override[] =>
  bugs.flatMap(({ correction }) => correction)

/** Whether some settings name a rule of a bug, on its own or within a larger value. */
export const isSetBy = ({ correction }: KnownBug, set: readonly Override[]): boolean =>
  correction.some((rule) =>
    set.some(
      ({ path, value }) =>
        path.every((key, at) => key === rule.path[at]) && partAt(value, rule.path.slice(path.length)) !== undefined,
    ),
  )

/**
 * The properties of a configuration, plus those that it would guarantee without its known bugs or with fewer faults.
 * `unpromised` are the properties that the configuration does not guarantee, and `conditional` has their conditional
 * forms.
 */
export function listGuaranteedProperties(
  bugs: readonly KnownBug[],
  system: System,
  config: unknown,
): readonly Property<object>[] {
  const guaranteed = system.properties(config)
  const conditional = system.conditional?.(config) ?? []
  if (bugs.length === 0) return [...guaranteed, ...conditional]
  const withFixes = system.properties(applyOverrides(system, config, collectFixes(bugs)))
  const isGuaranteed = ({ name }: Property<object>): boolean => withFixes.some((one) => one.name === name)
  const more = system.unpromised?.(config).filter(isGuaranteed) ?? []
  return [...guaranteed, ...more, ...conditional.filter((one) => !isGuaranteed(one))]
}

/**
 * The overrides that fix a bug in a configuration: the values of `mended`, and the current value of each other rule in
 * `choice`. Empty if the configuration does not have the bug.
 */
export function findFix({ choice, mended = {} }: Bug, system: System, config: unknown): readonly Override[] {
  const found = ({ path }: Override): unknown => partAt(config, path)
  if (parseOverrides(choice).some((one) => found(one) !== one.value)) return []
  if (parseOverrides(mended).some((one) => found(one) === undefined)) return []
  const current = ruleChoices(system).flatMap(({ id, values: [first = ""] }) =>
    Object.hasOwn(choice, id) && !Object.hasOwn(mended, id) ? [[id, first] as const] : [],
  )
  return parseOverrides({ ...Object.fromEntries(current), ...mended }).filter((one) => found(one) !== one.value)
}

/**
 * The known bugs that a configuration has because of its release. `quorate bugs --kafka RELEASE` lists each of them.
 * Without a release, these are the bugs that the current rules still have.
 */
export function listKnownBugs(configured: ConfiguredSystem): readonly KnownBug[] {
  const { system, config, root = packageRoot } = configured
  const folder = join(root, "spec/bugs")
  if (!existsSync(folder)) return []
  const profile = findProfile(configured)
  if (profile === undefined) return findPresentBugs(configured, readOpenBugs(folder))
  return listBugsOfProfile({ system, config, profile, root }, readCatalogue(root), (some, entries) =>
    findPresent(system, some, entries, profile),
  )
}

const catalogues = new Map<string, Catalogue>()

const readCatalogue = (root: string): Catalogue =>
  cached(catalogues, root, () => {
    const { bugs, outOfScope } = readCorpus(join(root, "spec/bugs"))
    const ofRules = readPackageRules(root).flatMap(({ rule }) => listHistoryBugs(rule))
    return { bugs, others: [...outOfScope.map(toCatalogueBug), ...ofRules] }
  })

/** The bugs that `knownBugs: all` or `knownBugs: release` stands for, as far as a configuration has them. */
export function listBugsOf(which: "all" | "release", configured: ConfiguredSystem): readonly KnownBug[] {
  const { root = packageRoot } = configured
  return which === "release"
    ? listKnownBugs(configured)
    : findPresentBugs(configured, readOpenBugs(join(root, "spec/bugs")))
}

/** Those of some bugs that a configuration and its release have. */
export const findPresentBugs = (configured: ConfiguredSystem, bugs: readonly Bug[]): readonly KnownBug[] =>
  bugs.length === 0
    ? []
    : findPresent(configured.system, configured.config, selectPossibleBugs(configured, bugs), findProfile(configured))

/**
 * Leaves out the bugs that a configuration's release does not have. A release can have the rules of a bug without the
 * bug, because the feature came later. Such a bug counts only if the user has set one of its rules against the release.
 */
export function selectPossibleBugs(configured: ConfiguredSystem, bugs: readonly Bug[]): readonly Bug[] {
  const { system } = configured
  const profile = findProfile(configured)
  if (profile === undefined) return bugs
  const isSetByHand = ([rule, is]: [string, string]): boolean =>
    is !== (profile.choices[rule]?.is ?? defaultsOf(system).get(rule))
  return bugs.filter(
    (bug) => isListedFor(toCatalogueBug(bug), system, profile) || Object.entries(bug.choice).some(isSetByHand),
  )
}

function findProfile({ system, config, root = packageRoot }: ConfiguredSystem): Profile | undefined {
  const name = profileIn(system, config)
  const named = name === null ? "" : resolveProfile(root, name, system)
  return typeof named === "string" ? undefined : named.profile
}

const defaults = new WeakMap<System, ReadonlyMap<string, string | undefined>>()

const defaultsOf = (system: System): ReadonlyMap<string, string | undefined> =>
  cached(defaults, system, () => new Map(ruleChoices(system).map(({ id, values: [first] }) => [id, first])))

const findForeignRule = ({ choice, mended }: Bug, system: System): string | undefined =>
  Object.keys({ ...choice, ...mended }).find((rule) => !defaultsOf(system).has(rule))

/**
 * Those of some bugs that a configuration has, each with its fix. A fix changes a rule only from the value that causes
 * the bug. If the user has chosen a third value, replacing it would hide what that value violates.
 */
function findPresent(system: System, config: unknown, bugs: readonly Bug[], profile?: Profile): readonly KnownBug[] {
  return bugs.flatMap((bug) => {
    if (findForeignRule(bug, system) !== undefined) return []
    const correction = findFix(bug, system, config).filter(({ path }) => {
      const rule = path.join(".")
      return partAt(config, path) === (bug.choice[rule] ?? defaultsOf(system).get(rule))
    })
    if (correction.length === 0) return []
    const { id, says, property, onlyStalls } = bug
    const fixedIn = findFixedIn(toCatalogueBug(bug), system, profile)
    return [{ id, says, property, ...(onlyStalls && { onlyStalls: true }), correction, ...(fixedIn && { fixedIn }) }]
  })
}
