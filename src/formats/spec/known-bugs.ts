/**
 * The scenario key `knownDefects`, which lists the bugs of the catalogue that are expected failures. In a bug's entry,
 * `choice` has the rule values that cause it, and `mended` has those that fix a bug which the current release still
 * has. This file finds the listed bugs that a configuration really has, each with the overrides that would fix it.
 */
import { join } from "node:path"
import type { Property } from "../../engine/index.ts"
import { inputError } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { type Bug, readBugEntry, readBugs, readOpenBugs } from "./bugs.ts"
import { ruleChoices } from "./choices.ts"
import { profileIn } from "./configuration.ts"
import { listBugsOfProfile } from "./older-bugs.ts"
import { applyOverrides, type Override, parseOverrides } from "./overrides.ts"
import { resolveProfile } from "./profiles.ts"
import type { System } from "./system.ts"

/** A known bug that the scenario treats as an expected failure, and that its configuration has. */
export interface KnownBug extends Pick<Bug, "id" | "says" | "property" | "onlyStalls"> {
  /** The rule choices that remove it. */
  readonly correction: readonly Override[]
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

/** The rules that a configuration shares with a bug, each with its right value. Empty if it does not have the bug. */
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
 * The bugs that a scenario lists, as far as its configuration has them. A fix never replaces a third value of its rule,
 * because it would then hide what that value breaks. `all` means those of the latest release, and `release` adds those of
 * the configuration's profile. Fails with BAD_SPEC where an id names no bug of this model.
 */
export function readKnownBugs(
  document: SpecDocument,
  ids: readonly string[] | "all" | "release",
  { system, config, root }: { readonly system: System; readonly config: unknown; readonly root: string },
): readonly KnownBug[] {
  const released = new Map(ruleChoices(system).map(({ id, values: [first] }) => [id, first]))
  const folder = join(root, "spec/bugs")
  const foreignRule = ({ choice, mended }: Bug) =>
    Object.keys({ ...choice, ...mended }).find((rule) => !released.has(rule))
  const isOwn = (bug: Bug): boolean => foreignRule(bug) === undefined

  function listed(id: string, index: number): Bug {
    const refuse = (says: string): Error =>
      inputError("BAD_SPEC", document.file, [
        { ...document.place(["knownDefects", index]), says: `knownDefects.${index}: ${says}` },
      ])
    const entry = readBugEntry(id, folder)
    if (typeof entry === "string") throw refuse(entry)
    if ("outOfScope" in entry) throw refuse(`${entry.id} is not modelled, so no check can hit it. Remove it`)
    const foreign = foreignRule(entry)
    if (foreign === undefined) return entry
    throw refuse(`${entry.id} is about ${foreign}, which the model ${system.name} does not have. Remove it`)
  }

  const findPresent = (some: unknown, bugs: readonly Bug[]): readonly KnownBug[] =>
    bugs.flatMap((bug) => {
      const correction = findFix(bug, system, some).filter(({ path }) => {
        const rule = path.join(".")
        return partAt(some, path) === (bug.choice[rule] ?? released.get(rule))
      })
      const { id, says, property, onlyStalls } = bug
      return correction.length === 0
        ? []
        : [{ id, says, property, ...(onlyStalls && { onlyStalls: true }), correction }]
    })

  if (typeof ids !== "string")
    return findPresent(config, [...new Map(ids.map(listed).map((bug) => [bug.id, bug])).values()])
  const name = ids === "release" ? profileIn(system, config) : null
  const named = name === null ? "" : resolveProfile(root, name, system)
  if (typeof named === "string") return findPresent(config, readOpenBugs(folder).filter(isOwn))
  return listBugsOfProfile({ system, config, profile: named.profile }, readBugs(folder).filter(isOwn), findPresent)
}
