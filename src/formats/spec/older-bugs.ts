/**
 * Computes the list for `knownDefects: release`: the bugs that are expected with the profile of an older release. Each
 * comes with a `correction`, the overrides that change its rules to values without the bug.
 */
import { partAt } from "../../support/validate.ts"
import { hasBug, parseAffected } from "./affected.ts"
import type { Bug } from "./bugs.ts"
import { ruleChoices } from "./choices.ts"
import type { KnownBug } from "./known-bugs.ts"
import { applyOverrides, type Override, toOverride } from "./overrides.ts"
import type { Profile } from "./profiles.ts"
import type { System } from "./system.ts"

/** A configuration with the rules of a release. */
interface ProfiledConfig {
  readonly system: System
  readonly config: unknown
  readonly profile: Profile
}

/** Returns those of some bugs that a configuration has, each with its fix. */
type PresentBugFinder = (config: unknown, bugs: readonly Bug[]) => readonly KnownBug[]

const ruleOf = ({ path }: Override): string => path.join(".")

/** The known bugs of a release: those that later releases have fixed, and those that the latest release still has. */
export function listBugsOfProfile(
  release: ProfiledConfig,
  bugs: readonly Bug[],
  findPresent: PresentBugFinder,
): readonly KnownBug[] {
  const { system, config, profile } = release
  const open = bugs.filter(({ mended }) => mended !== undefined)
  const ended = bugs.filter((bug) => !open.includes(bug) && hasBug(parseAffected(bug) ?? "none", profile.version))
  // An old rule that the user has set by hand is no bug of this release.
  const isOfProfile = (fix: Override): boolean => profile.choices[ruleOf(fix)]?.is === partAt(config, fix.path)
  const older = findPresent(config, ended)
    .map((bug) => ({ ...bug, correction: bug.correction.filter(isOfProfile) }))
    .filter(({ correction }) => correction.length > 0)
  const all = withOlderRules([...older, ...findPresent(config, open)], release)
  // The current value of a rule can have a bug that the old one lacked. The fix then uses the value that has neither.
  const fixed = applyOverrides(
    system,
    config,
    all.flatMap(({ correction }) => correction),
  )
  const laterFixes = findPresent(fixed, open).flatMap(({ correction }) => correction)
  const extend = (fix: Override): Override => laterFixes.find((one) => ruleOf(one) === ruleOf(fix)) ?? fix
  return all
    .map((bug) => ({
      ...bug,
      correction: bug.correction.map(extend).filter(({ path, value }) => partAt(config, path) !== value),
    }))
    .filter(({ correction }) => correction.length > 0)
}

/**
 * Adds the old rules of a release that no bug entry fixes, each under the issue that changed it. They can violate a property too,
 * as topics without ids do, or do harm only beside the fix of another bug. They come last, so that a bug with an entry is blamed first.
 */
function withOlderRules(bugs: readonly KnownBug[], { system, config, profile }: ProfiledConfig): readonly KnownBug[] {
  const fixed = bugs.flatMap(({ correction }) => correction.map(ruleOf))
  const byId = new Map(bugs.map((bug) => [bug.id, bug]))
  for (const { id: rule, path, values, labels } of ruleChoices(system)) {
    const { is = "", see: id = "" } = profile.choices[rule] ?? {}
    if (labels?.[is] !== "older" || partAt(config, path) !== is || fixed.includes(rule)) continue
    const says = `The release ${profile.name} lacks this change, and has ${rule}=${is}.`
    const bug = byId.get(id) ?? { id, says, property: "", correction: [] }
    byId.set(id, { ...bug, correction: [...bug.correction, toOverride(path, values[0])] })
  }
  return [...byId.values()]
}
