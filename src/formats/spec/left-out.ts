import { existsSync } from "node:fs"
import { join } from "node:path"
import { affectedIn, hasBug, matrixReason } from "./affected.ts"
import { type Bug, readBugs } from "./bugs.ts"
import { profileChoices } from "./choices.ts"
import { rulesOfPackage } from "./history.ts"
import type { Profile } from "./profiles.ts"
import { type Hidden, hiddenBy, type Rule } from "./rules.ts"
import type { System } from "./system.ts"
import { compareVersions, isPast } from "./versions.ts"

/** Something that a release did, and its profile does not do. */
export interface LeftOut extends Omit<Hidden, "system"> {
  /** The rule that it is about. */
  readonly rule: string
  /** The choices that bring it back, if any do. They are about clients, tools or settings, which no profile decides. */
  readonly choice?: Readonly<Record<string, string>>
}

type Given = Pick<Profile, "name" | "system" | "version" | "choices">

/** Gives what profiles leave out: bugs that only a choice of the scenario brings back, and bugs that the rules hide. */
export function leftOutOf(root: string, systems: readonly System[]): (profile: Given) => readonly LeftOut[] {
  const bugsFolder = join(root, "spec/bugs")
  const rules = rulesOfPackage(root)
  const bugs = existsSync(bugsFolder) ? readBugs(bugsFolder) : []
  return (profile) => {
    const system = systems.find(({ name }) => name === profile.system)
    return system === undefined
      ? []
      : [
          ...bugs.flatMap((bug) => withoutBug(bug, profile, system)),
          ...rules.flatMap(({ rule }) => hidden(rule, profile, system)),
        ]
  }
}

/**
 * A bug of that release, if the profile does not have the choices that bring it back. An even older rule can have the
 * same bug, so only an entry that explains a difference in its `matrix` counts.
 */
function withoutBug({ id, model, says, choice, rules: [rule = ""], ...bug }: Bug, profile: Given, system: System) {
  const affected = affectedIn(bug)
  if (model !== profile.system || affected === undefined || !hasBug(affected, profile.version)) return []
  if (matrixReason(bug, profile) === undefined) return []
  const current = new Map(profileChoices(system).map((one) => [one.id, one.values[0]]))
  const has = (name: string): string | undefined => profile.choices[name]?.is ?? current.get(name)
  const isInProfile = Object.entries(choice).every(([name, value]) => has(name) === value)
  return isInProfile ? [] : [{ rule, see: id, says, choice }]
}

/** What a rule hides in that release, and not in all others. */
function hidden(rule: Rule, { version }: Pick<Given, "version">, system: System): readonly LeftOut[] {
  const { profileAt, profileDecides = profileAt === undefined ? [] : [profileAt] } = system
  const subject = rule.id.split(".")[0]?.replace("groups", "group")
  const parts = profileDecides.map(([part]) => part)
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
export function unmodelledBugs(root: string, system: System, version: string): readonly string[] {
  const all = rulesOfPackage(root).flatMap(({ rule }) => hidden(rule, { version }, system))
  return [...new Set(all.map(({ see }) => see).filter((see) => /^(KAFKA|ZOOKEEPER)-\d+$/.test(see)))]
}
