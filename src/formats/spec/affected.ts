/**
 * Which releases have a bug of the catalogue. An entry says that in words, under `affected` and `fixed`, and those are
 * parsed into ranges of versions. An entry whose words have no known form gives the ranges under `versions`. A range
 * can begin and end at several releases, because changes are backported to older release lines such as 3.8.
 */
import * as z from "zod"
import { compareVersions, hasChange, releaseLineOf, versionSchema } from "./versions.ts"

const firstReleases = z.union([versionSchema, z.array(versionSchema).min(1)])

const span = z.strictObject({
  from: firstReleases.optional().meta({
    description:
      "The first affected release, or one for each line that got the cause. If omitted, all releases before the fix are affected.",
  }),
  fixed: firstReleases.optional().meta({
    description:
      "The first release without it, or one for each line in which it was fixed. Left out if it was never fixed.",
  }),
})

/** The releases that have a bug, by number. */
export const affectedSchema = z.union([z.literal("none"), span, z.array(span).min(2)]).meta({
  description:
    "The affected releases, if `affected` and `fixed` cannot be parsed: `none`, a range, or a list of ranges if the bug came back.",
})

export type AffectedReleases = z.infer<typeof affectedSchema>

const number = String.raw`\d+(?:\.\d+){1,3}`
const one = new RegExp(`^${number}$`)
const many = new RegExp(`^${number}(?:(?:, | and |, and | or )${number})*$`)
const range = new RegExp(`^(${number}) to (${number})$`)

/**
 * The releases that have a bug, as the words of its entry tell them: `before 2.1.0`, `0.11.0 to 1.1.1`, `from 2.2.0`,
 * `2.7.0, 2.7.1 and 2.8.0`, `all` or `no release`, with the release or releases that fixed it, if any; or
 * `every release with ZooKeeper`, whatever happened to it after ZooKeeper. Undefined if the words have another form.
 */
export function parseAffected({
  affected = "",
  fixed = "",
  versions,
}: {
  readonly affected?: string | undefined
  readonly fixed?: string | undefined
  readonly versions?: AffectedReleases | undefined
}): AffectedReleases | undefined {
  if (versions !== undefined) return versions
  if (affected === "no release") return "none"
  // A range without bounds has all releases.
  if (/^every release with ZooKeeper\b/.test(affected)) return {}
  const fixedIn = many.test(fixed) ? extractVersions(fixed) : undefined
  const isNever = /^(not yet|never|no release)$/.test(fixed)
  if (fixedIn === undefined && !isNever) return undefined
  const until = fixedIn === undefined ? {} : { fixed: fixedIn }
  const [, before] = /^before (\S+)$/.exec(affected) ?? []
  if (before !== undefined) return one.test(before) && fixedIn?.includes(before) === true ? until : undefined
  const [, first] = range.exec(affected) ?? /^(?:from|since) (\S+)$/.exec(affected) ?? []
  if (first !== undefined) return one.test(first) ? { from: first, ...until } : undefined
  if (many.test(affected)) return { from: extractVersions(affected).sort(compareVersions)[0], ...until }
  return /^(all|every release)$/.test(affected) ? until : undefined
}

const extractVersions = (text: string): string[] => [...text.matchAll(new RegExp(number, "g"))].map(([found]) => found)

const spansOf = (affected: AffectedReleases) =>
  (affected === "none" ? [] : [affected].flat()).map(({ from = "0.0", fixed = [] }) => ({
    starts: [from].flat(),
    fixes: [fixed].flat(),
  }))

/** Whether a release has a bug: it has the change that caused the bug, and not the fix. Either can be a backport. */
export const hasBug = (affected: AffectedReleases, version: string): boolean =>
  spansOf(affected).some(({ starts, fixes }) => hasChange(starts, version) && !hasChange(fixes, version))

/** The first releases with a bug. */
export const listStarts = (affected: AffectedReleases): readonly string[] =>
  spansOf(affected).flatMap(({ starts }) => starts)

/** The first releases with its fix, the oldest first. */
export const listFixes = (affected: AffectedReleases): readonly string[] =>
  spansOf(affected)
    .flatMap(({ fixes }) => fixes)
    .sort(compareVersions)

/** The first release with the fix after this one, if there is any. */
export const findNextFix = (affected: AffectedReleases, version: string): string | undefined =>
  listFixes(affected).find((fix) => compareVersions(fix, version) > 0)

/**
 * The reason that a bug's entry gives for a profile in which the search result differs from the affected releases. A
 * reason for a release line also holds for its patch releases, unless one of them introduces or fixes the bug.
 */
export function findMatrixReason(
  bug: Parameters<typeof parseAffected>[0] & {
    readonly matrix?: readonly { readonly profiles: readonly string[]; readonly because: string }[] | undefined
  },
  { name, version }: { readonly name: string; readonly version: string },
): string | undefined {
  const reasonFor = (profile: string) => bug.matrix?.find(({ profiles }) => profiles.includes(profile))?.because
  const affected = parseAffected(bug) ?? "none"
  const isLikeItsLine = hasBug(affected, version) === hasBug(affected, releaseLineOf(version))
  return reasonFor(name) ?? (isLikeItsLine ? reasonFor(name.replace(version, releaseLineOf(version))) : undefined)
}
