import type { CoordinatorRules } from "./behaviour.ts"
import { type ClassicMember, isSupported } from "./group.ts"
import { keepsOrderOfVotes } from "./old-coordinator.variants.ts"

/** A new HashMap of Java has so many buckets, until it has 13 keys. */
const buckets = 16

/**
 * Kafka counts the votes in a HashMap, so a tie goes to the name in the lowest bucket. This computes Java's
 * String.hashCode, and then the bucket as HashMap does.
 */
function bucketOf(name: string): number {
  let hash = 0
  for (let at = 0; at < name.length; at += 1) hash = (Math.imul(hash, 31) + name.charCodeAt(at)) | 0
  return (hash ^ (hash >>> 16)) & (buckets - 1)
}

/** Each member votes for its first assignor among those that all have (ClassicGroup.selectProtocol). */
export function selectProtocol(rules: CoordinatorRules, members: readonly ClassicMember[]): string | null {
  const votes = members.flatMap(({ protocols }) => protocols.find((one) => isSupported(members, one))?.name ?? [])
  const count = (name: string): number => votes.filter((vote) => vote === name).length
  const breakTie = (a: string, b: string): number => (keepsOrderOfVotes(rules) ? 0 : bucketOf(a) - bucketOf(b))
  return [...new Set(votes)].sort((a, b) => count(b) - count(a) || breakTie(a, b))[0] ?? null
}
