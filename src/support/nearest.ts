import { editDistance } from "./similar-names.ts"

/** The candidate that was most likely meant, or `undefined` where none is near. Case and punctuation cost little. */
export function findNearest(word: string, candidates: Iterable<string>): string | undefined {
  let best: string | undefined
  let least = Number.POSITIVE_INFINITY
  for (const candidate of candidates) {
    const cost = editDistance(normaliseName(word), normaliseName(candidate))
    if (cost < least) [best, least] = [candidate, cost]
  }
  return best !== undefined && least <= Math.max(2, Math.ceil(best.length / 3)) ? best : undefined
}

/** A word without case and punctuation, so that `min.insync.replicas` equals `minInsyncReplicas`. */
export const normaliseName = (word: string): string => word.toLowerCase().replaceAll(/[-_. ]/g, "")

/** Up to this many valid words are listed in full, even next to a clear suggestion. */
const few = 12

/** `; did you mean X?` and what is valid, for the end of a message. */
export function formatSuggestion(word: string, candidates: Iterable<string>): string {
  const all = [...candidates]
  const near = findNearest(word, all)
  if (all.length === 0) return ""
  if (near === undefined) return `; valid: ${joinTruncated(all)}`
  return `; did you mean ${near}?${all.length > few ? "" : ` valid: ${joinTruncated(all)}`}`
}

/** A list that stays readable however many there are. */
export function joinTruncated(words: readonly string[], limit = 24): string {
  const more = words.length - limit
  return more > 0 ? `${words.slice(0, limit).join(", ")} and ${more} more` : words.join(", ")
}
