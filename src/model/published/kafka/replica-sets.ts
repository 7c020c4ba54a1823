import type { BrokerId } from "../../broker/state.ts"

/** Replicas as a set: each one once, in order of their ids, so that equal sets are equal data. */
export const replicaSet = (replicas: readonly BrokerId[]): BrokerId[] => [...new Set(replicas)].sort((a, b) => a - b)

/** A set of replicas with one more member. */
export const including = (replicas: readonly BrokerId[], one: BrokerId): BrokerId[] => replicaSet([...replicas, one])

/** A set of replicas without one member. */
export const excluding = (replicas: readonly BrokerId[], one: BrokerId): BrokerId[] =>
  replicas.filter((other) => other !== one)

/** The members of a set that are not in another one. */
export const without = (replicas: readonly BrokerId[], others: readonly BrokerId[]): BrokerId[] =>
  replicas.filter((one) => !others.includes(one))

/** The members that two sets share. */
export const intersect = (replicas: readonly BrokerId[], others: readonly BrokerId[]): BrokerId[] =>
  replicas.filter((one) => others.includes(one))

/**
 * All subsets of a set, the empty one first. Each bit of the number `chosen` says whether the replica at that position is a
 * member.
 */
export const subsets = (replicas: readonly BrokerId[]): readonly BrokerId[][] =>
  Array.from({ length: 2 ** replicas.length }, (_, chosen) => replicas.filter((_, at) => (chosen >> at) % 2 === 1))
