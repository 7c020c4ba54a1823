// Names what a run has lost in a few words, for its findings and for its ending.

import { joinTruncated } from "../../../support/nearest.ts"
import { formatList } from "../../../support/text.ts"
import type { RunLosses } from "./loss-watch.ts"
import type { LostEntry } from "./lost-entries.ts"

/** So many troubles, losses or names are spelt out. `--json` has all. */
export const shownMax = 6

export const listSome = (names: readonly string[]): string =>
  names.length > shownMax ? joinTruncated(names, shownMax) : formatList(names)

export const isOrAre = ({ length }: readonly unknown[]): string => (length === 1 ? "is" : "are")

/** Each kind once for each partition: `an offset of the group in __consumer_offsets-0`. */
export const nameEntries = (entries: readonly LostEntry[]): string =>
  formatList([...new Set(entries.map(({ entry, partition }) => `${entry} in ${partition}`))])

/** What is lost, for a headline: `r1 and r2 are lost`. Undefined if nothing is. */
export function nameLosses({ lost, lostTopics }: Pick<RunLosses, "lost" | "lostTopics">): string | undefined {
  const records = lost.filter(({ partition }) => partition !== null)
  const named = [...lostTopics.map((topic) => `the topic ${topic}`), ...records.map(({ record }) => record)]
  const names = named.length > 0 ? named : lost.map(({ record }) => record)
  return names.length === 0 ? undefined : `${listSome(names)} ${isOrAre(names)} lost`
}
