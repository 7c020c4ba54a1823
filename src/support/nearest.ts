import { distance } from "./similar-names.ts"

/** The candidate that was most likely meant, or `undefined` where none is near. Case and punctuation cost little. */
export function nearest(word: string, candidates: Iterable<string>): string | undefined {
  let best: string | undefined
  let least = Number.POSITIVE_INFINITY
  for (const candidate of candidates) {
    const cost = distance(plain(word), plain(candidate))
    if (cost < least) [best, least] = [candidate, cost]
  }
  return best !== undefined && least <= Math.max(2, Math.ceil(best.length / 3)) ? best : undefined
}

/** A word without case and punctuation, by which `min.insync.replicas` is `minInsyncReplicas`. */
export const plain = (word: string): string => word.toLowerCase().replaceAll(/[-_. ]/g, "")

/** Up to this many valid words are listed in full, even next to a clear suggestion. */
const few = 12

/** `; did you mean X?` and what is valid, for the end of a message. */
export function suggestion(word: string, candidates: Iterable<string>): string {
  const all = [...candidates]
  const near = nearest(word, all)
  if (all.length === 0) return ""
  if (near === undefined) return `; valid: ${list(all)}`
  return `; did you mean ${near}?${all.length > few ? "" : ` valid: ${list(all)}`}`
}

/** A list that stays readable however many there are. */
export function list(words: readonly string[], limit = 24): string {
  const more = words.length - limit
  return more > 0 ? `${words.slice(0, limit).join(", ")} and ${more} more` : words.join(", ")
}
