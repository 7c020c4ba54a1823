/**
 * Lists the known bugs of one release of Kafka or ZooKeeper. They come from the entries of the bug catalogue, and from
 * the tickets that the rules in `spec/rules` mention. A rule "hides" a bug if the model simplifies that rule so much
 * that it cannot show the bug.
 */
import { join } from "node:path"
import { type AffectedReleases, hasBug, parseAffected } from "./affected.ts"
import { type EvidenceKind, findEvidenceKind } from "./bug-evidence.ts"
import type { Bug, OutOfScopeBug } from "./bugs.ts"
import { worstFirst } from "./impact.ts"
import { hiddenBy, readRules, type SpecRule } from "./rules.ts"
import { compareVersions } from "./versions.ts"

export type ReleaseMode = "kraft" | "zookeeper"

/** What somebody runs. Without a mode, a release of Kafka stands for all the modes that it has. */
export interface ProductRelease {
  readonly product: "kafka" | "zookeeper"
  readonly version: string
  readonly mode?: ReleaseMode | undefined
}

/** A bug as those who run a release see it, whether or not a model can show it. */
export interface CatalogueBug extends Omit<OutOfScopeBug, "outOfScope" | "source" | "versions"> {
  readonly number?: string | undefined
  readonly story?: readonly string[]
  /** Undefined if they are not known. */
  readonly releases: AffectedReleases | undefined
  /** Nobody has reported it, and no real server has shown it. */
  readonly isPredicted: boolean
  /** Undefined for a bug that is known only from its report or its fix. */
  readonly evidence?: EvidenceKind | undefined
  /** The first release with the feature that it is about. */
  readonly since?: string
  /** The rule that mentions it, if it has no entry. */
  readonly rule?: string
}

export function toCatalogueBug(entry: Bug | OutOfScopeBug): CatalogueBug {
  const bug = "document" in entry ? entry : undefined
  const isPredicted = bug?.number !== undefined && bug.real?.is !== "reproduced"
  return {
    ...entry,
    releases: parseAffected(entry),
    isPredicted,
    evidence: findEvidenceKind(entry) ?? (isPredicted ? "model" : undefined),
    ...(bug?.model === "transactions" && { since: "0.11.0" }),
  }
}

/** The bugs and reports that a rule hides, and the tickets that changed it. */
export function listMentionedBugs(rule: SpecRule): readonly CatalogueBug[] {
  const part = rule.id.split(".")[0]
  const common = {
    system: part === "zookeeper" || part === "kraft" ? part : "kafka",
    rule: rule.id,
    isPredicted: false,
  } as const
  const hidden = hiddenBy(rule).map(({ see, says, from, until, backports = [], system }): CatalogueBug => {
    const fixed = until === undefined ? [] : [...backports, until]
    return {
      ...common,
      id: see,
      says,
      releases: (from ?? until) === undefined ? undefined : { from, fixed },
      affected: from ? `from ${from}` : until && `before ${until}`,
      fixed: fixed.join(", ") || undefined,
      ...(system === "cluster" && { needs: ["zookeeper"] }),
    }
  })
  const changes = (rule.history ?? []).map(
    ({ see }): CatalogueBug => ({
      ...common,
      id: see,
      says: `It is about this rule: ${rule.says}`,
      releases: undefined,
    }),
  )
  return [...hidden, ...changes]
}

/** The same for some rules of the package, in the order of their ids. */
export function readMentionedBugs(root: string, ids: readonly string[]): readonly CatalogueBug[] {
  const rules = new Map(readRules(join(root, "spec/rules")).map((rule) => [rule.id, rule]))
  return ids.flatMap((id) => rules.get(id) ?? []).flatMap(listMentionedBugs)
}

/** The only mode of Kafka that has a bug, if the other one does not. */
export const modeOf = ({ system, needs }: CatalogueBug): ReleaseMode | undefined =>
  system === "kraft" ? "kraft" : needs?.includes("zookeeper") ? "zookeeper" : undefined

export const modesIn = (version: string): readonly ReleaseMode[] => [
  ...(compareVersions(version, "2.8") >= 0 ? (["kraft"] as const) : []),
  ...(compareVersions(version, "4.0") < 0 ? (["zookeeper"] as const) : []),
]

export function affects(bug: CatalogueBug, { product, version, mode }: ProductRelease): boolean {
  const { system, releases = "none", since = "0.0" } = bug
  if ((system === "zookeeper") !== (product === "zookeeper")) return false
  const own = modeOf(bug)
  if (own !== undefined && (!modesIn(version).includes(own) || (mode ?? own) !== own)) return false
  return compareVersions(version, since) >= 0 && hasBug(releases, version)
}

const rank = ({ harm }: CatalogueBug): number => (harm === undefined ? worstFirst.length : worstFirst.indexOf(harm))

const doubt = ({ isPredicted, evidence }: CatalogueBug): number => (isPredicted ? (evidence === "model" ? 2 : 1) : 0)

/** The bugs of a release, the worst first. Of equal ones, those that only the model predicts come last. */
export const listBugsInRelease = (all: readonly CatalogueBug[], release: ProductRelease): readonly CatalogueBug[] =>
  all.filter((bug) => affects(bug, release)).sort((a, b) => rank(a) - rank(b) || doubt(a) - doubt(b))
