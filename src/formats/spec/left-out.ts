/**
 * Finds the bugs that a real release has, but that a search with its profile cannot show. Either the bug needs a rule
 * choice that profiles do not set, or the model simplifies the rule so much that it hides the bug.
 */
import { existsSync } from "node:fs"
import { join } from "node:path"
import { findMatrixReason, hasBug, parseAffected } from "./affected.ts"
import { type Bug, readBugs } from "./bugs.ts"
import { listProfileSections, profileChoices } from "./choices.ts"
import { readPackageRules } from "./history.ts"
import type { Profile } from "./profiles.ts"
import { type HiddenBug, hiddenBy, type SpecRule } from "./rules.ts"
import type { System } from "./system.ts"
import { compareVersions, isPast } from "./versions.ts"

/** Something that a release did, and its profile does not do. */
export interface ProfileOmission extends Omit<HiddenBug, "system"> {
  /** The rule that it is about. */
  readonly rule: string
  /** The choices that bring it back, if any do. They are about clients, tools or settings, which no profile decides. */
  readonly choice?: Readonly<Record<string, string>>
}

type ProfileSummary = Pick<Profile, "name" | "system" | "version" | "choices">

/** Gives what profiles leave out: bugs that only a choice of the scenario brings back, and bugs that the rules hide. */
export function newOmissionFinder(
  root: string,
  systems: readonly System[],
): (profile: ProfileSummary) => readonly ProfileOmission[] {
  const bugsFolder = join(root, "spec/bugs")
  const rules = readPackageRules(root)
  const bugs = existsSync(bugsFolder) ? readBugs(bugsFolder) : []
  return (profile) => {
    const system = systems.find(({ name }) => name === profile.system)
    return system === undefined
      ? []
      : [
          ...bugs.flatMap((bug) => findOmittedBug(bug, profile, system)),
          ...rules.flatMap(({ rule }) => findHiddenBugs(rule, profile, system)),
        ]
  }
}

/**
 * Returns a bug that the release has, if its profile lacks the choices that cause it. That alone proves nothing,
 * because an even older value of the rule can have the same bug. So the bug counts only if its entry explains, under
 * `matrix`, why a search with this profile does not find it.
 */
function findOmittedBug(
  { id, model, says, choice, rules: [rule = ""], ...bug }: Bug,
  profile: ProfileSummary,
  system: System,
) {
  const affected = parseAffected(bug)
  if (model !== profile.system || affected === undefined || !hasBug(affected, profile.version)) return []
  if (findMatrixReason(bug, profile) === undefined) return []
  const current = new Map(profileChoices(system).map((one) => [one.id, one.values[0]]))
  const has = (name: string): string | undefined => profile.choices[name]?.is ?? current.get(name)
  const isInProfile = Object.entries(choice).every(([name, value]) => has(name) === value)
  return isInProfile ? [] : [{ rule, see: id, says, choice }]
}

/** What a rule hides in that release, and not in all others. */
function findHiddenBugs(
  rule: SpecRule,
  { version }: Pick<ProfileSummary, "version">,
  system: System,
): readonly ProfileOmission[] {
  // The first word of a rule's id names its section of the configuration. A hidden bug without a `system` counts only
  // if this model's profiles decide that section.
  const subject = rule.id.split(".")[0]?.replace("groups", "group")
  const parts = listProfileSections(system).map(([part]) => part)
  // A model that is named after one subject only borrows a few rules from the others.
  const isDecided = parts.includes(system.name)
    ? subject === system.name
    : parts.some((part) => part === undefined || part === subject)
  return hiddenBy(rule)
    .filter((one) => one.from !== undefined || one.until !== undefined)
    .filter((one) => (one.system === undefined ? isDecided : one.system === system.name))
    .filter(({ from = "0.0" }) => compareVersions(version, from) >= 0)
    .filter((one) => !isPast(one, version))
    .map(({ system: _, ...one }) => ({ rule: rule.id, ...one }))
}

/** The ids of the bugs that a release has, and that no rule of the model can show. */
export function listUnmodelledBugs(root: string, system: System, version: string): readonly string[] {
  const all = readPackageRules(root).flatMap(({ rule }) => findHiddenBugs(rule, { version }, system))
  return [...new Set(all.map(({ see }) => see).filter((see) => /^(KAFKA|ZOOKEEPER)-\d+$/.test(see)))]
}
