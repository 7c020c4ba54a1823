/**
 * Computes the known bugs of a release. Each comes with a `correction`, the overrides that change its rules to values
 * without the bug. Only a bug that `quorate bugs --kafka` lists for the release is ever named.
 */
import { partAt } from "../../support/validate.ts"
import { listStarts } from "./affected.ts"
import type { Bug } from "./bugs.ts"
import { ruleChoices } from "./choices.ts"
import { readUncheckedHistories } from "./history.ts"
import type { KnownBug } from "./known-bugs.ts"
import { applyOverrides, type Override, toOverride } from "./overrides.ts"
import type { Profile } from "./profiles.ts"
import { affects, type CatalogueBug, findUpgrade, type ProductRelease, toCatalogueBug } from "./release-bugs.ts"
import type { System } from "./system.ts"
import { compareVersions } from "./versions.ts"

/** A configuration with the rules of a release. */
interface ProfiledConfig {
  readonly system: System
  readonly config: unknown
  readonly profile: Profile
  readonly root: string
}

/** The entries that a model can show, and the other bugs of the catalogue. */
export interface Catalogue {
  readonly bugs: readonly Bug[]
  readonly others: readonly CatalogueBug[]
}

/** Returns those of some bugs that a configuration has, each with its fix. */
type PresentBugFinder = (config: unknown, bugs: readonly Bug[]) => readonly KnownBug[]

const ruleOf = ({ path }: Override): string => path.join(".")

const productOf = (system: string): ProductRelease["product"] => (system === "zookeeper" ? system : "kafka")

/** The release that a system runs, as `quorate bugs` takes it. Only the two models of a whole cluster have a mode. */
export const toProductRelease = ({ name }: Pick<System, "name">, version: string): ProductRelease => ({
  product: productOf(name),
  version,
  mode: name === "cluster" ? "zookeeper" : name === "kraft" ? "kraft" : undefined,
})

/**
 * Whether the release of a profile has a bug. A ZooKeeper bug always passes in a model of Kafka, whose profile says
 * nothing about the ensemble, so the ensemble keeps the current rules and their bugs.
 */
export const isListedFor = (bug: CatalogueBug, system: System, { version }: Profile): boolean =>
  productOf(bug.system) !== productOf(system.name) || affects(bug, toProductRelease(system, version))

/** The release that ends a bug. If no release with the bug is stated, its rules were set by hand, and the first fix counts. */
export function findFixedIn(bug: CatalogueBug, system: System, profile: Profile | undefined): string | undefined {
  const stated = profile && toProductRelease(system, profile.version)
  if (stated !== undefined && affects(bug, stated)) return findUpgrade(bug, stated)
  const last =
    listStarts(bug.releases ?? "none")
      .toSorted(compareVersions)
      .at(-1) ?? "0.0"
  return findUpgrade(bug, toProductRelease(bug.system === "zookeeper" ? { name: bug.system } : system, last))
}

/** The known bugs of a release: those that later releases have fixed, and those that the latest release still has. */
export function listBugsOfProfile(
  release: ProfiledConfig,
  { bugs, others }: Catalogue,
  findPresent: PresentBugFinder,
): readonly KnownBug[] {
  const { system, config, profile } = release
  const isListed = (bug: CatalogueBug): boolean => isListedFor(bug, system, profile)
  const listed = bugs.filter((bug) => isListed(toCatalogueBug(bug)))
  // A bug with `mended` is one that the latest release still has.
  const isOpen = ({ mended }: Bug): boolean => mended !== undefined
  // An old rule that the user has set by hand is no bug of this release.
  const isOfProfile = (fix: Override): boolean => profile.choices[ruleOf(fix)]?.is === partAt(config, fix.path)
  const older = findPresent(
    config,
    listed.filter((bug) => !isOpen(bug)),
  )
    .map((bug) => ({ ...bug, correction: bug.correction.filter(isOfProfile) }))
    .filter(({ correction }) => correction.length > 0)
  const all = withOlderRules(
    [...older, ...findPresent(config, listed.filter(isOpen))],
    [...listed.map(toCatalogueBug), ...others.filter(isListed)],
    release,
  )
  const fixed = applyOverrides(
    system,
    config,
    all.flatMap(({ correction }) => correction),
  )
  // The current value of a rule can have a bug that the old one lacked. The fix then uses the value that has neither.
  const laterFixes = findPresent(fixed, bugs.filter(isOpen)).flatMap(({ correction }) => correction)
  const extend = (fix: Override): Override => laterFixes.find((one) => ruleOf(one) === ruleOf(fix)) ?? fix
  // The bugs that the release does not have, but whose rules the configuration has once all fixes are applied.
  const dormant = bugs
    .filter((bug) => !listed.includes(bug))
    .flatMap((bug) => findPresent(fixed, [bug]).map((one) => ({ ...one, releases: toCatalogueBug(bug).releases })))
  return all
    .map((bug) => ({
      ...bug,
      correction: [...bug.correction, ...listExposedFixes(bug, dormant, release)]
        .map(extend)
        .filter(({ path, value }) => partAt(config, path) !== value),
    }))
    .filter(({ correction }) => correction.length > 0)
}

/**
 * The fix of one bug may have introduced another, whose other rule values the old release has already. Applying that
 * fix alone would make the later bug appear in a release that never had it. So this returns the fixes of each `dormant`
 * bug that began in a release which changed one of the corrected rules.
 */
function listExposedFixes(
  { correction }: KnownBug,
  dormant: readonly (KnownBug & Pick<CatalogueBug, "releases">)[],
  { root, profile }: ProfiledConfig,
): readonly Override[] {
  const rules = correction.map(ruleOf)
  const changes = rules
    .flatMap((rule) => readUncheckedHistories(root).get(rule) ?? [])
    .flatMap(({ until }) => (until !== undefined && compareVersions(until, profile.version) > 0 ? [until] : []))
  const beginsWithFix = (start: string): boolean => changes.some((change) => compareVersions(change, start) === 0)
  const fixes = dormant
    .filter(({ releases = "none" }) => listStarts(releases).some(beginsWithFix))
    .flatMap((bug) => bug.correction)
    .filter((fix) => !rules.includes(ruleOf(fix)))
  return [...new Map(fixes.map((fix) => [ruleOf(fix), fix])).values()]
}

/**
 * Adds the old rules of a release that no entry's choices fix, if the issue that changed them is a listed bug. They
 * come last, so that a bug with an entry is blamed first.
 */
function withOlderRules(
  bugs: readonly KnownBug[],
  listed: readonly CatalogueBug[],
  { system, config, profile }: ProfiledConfig,
): readonly KnownBug[] {
  const fixed = bugs.flatMap(({ correction }) => correction.map(ruleOf))
  const byId = new Map(bugs.map((bug) => [bug.id, bug]))
  for (const { id: rule, path, values, labels } of ruleChoices(system)) {
    const { is = "", see } = profile.choices[rule] ?? {}
    const entry = listed.find(({ id }) => id === see)
    if (entry === undefined || labels?.[is] === "setting" || partAt(config, path) !== is || fixed.includes(rule))
      continue
    const { id, says } = entry
    const fixedIn = findFixedIn(entry, system, profile)
    const bug = byId.get(id) ?? { id, says, property: "", correction: [], ...(fixedIn && { fixedIn }) }
    byId.set(id, { ...bug, correction: [...bug.correction, toOverride(path, values[0])] })
  }
  return [...byId.values()]
}
