import type { PartitionName } from "../../broker/ids.ts"
import { partitionsIn } from "../coordinator/group.ts"
import type { GroupRequest } from "../coordinator/requests.ts"
import { without } from "../state.ts"
import { dropPositions } from "./positions.ts"
import type { ConsumerProcess, ConsumerView } from "./process.ts"

/**
 * An older rule: the JoinGroup response ended the attempts to join, even if SyncGroup then failed. Each function in
 * this file tests a rule choice for a classic consumer. `own` is the consumer's state, in which `epoch` is its
 * generation and `owned` its partitions.
 */
export const stopsRejoiningAtJoin = ({ rules }: ConsumerView): boolean => rules.rejoinEnds === "atJoin"

/** An older rule: a sticky assignor left a partition with both members that claimed it. */
export const keepsRivalClaims = ({ rules }: ConsumerView): boolean => rules.rivalClaims === "bothKept"

/** An older rule: a cooperative member named the generation of its last assignment, as a sticky one does. */
export const claimsLastAssignedGeneration = ({ rules }: ConsumerView): boolean => rules.oldClaims === "fatal"

/** The consumers of `stopsRejoiningAtJoin` dropped the positions of revoked partitions at each assignment. */
export function dropRevokedPositions(it: ConsumerProcess): void {
  if (stopsRejoiningAtJoin(it)) dropPositions(it, without(partitionsIn(it.own.positions), it.own.owned))
}

/** An older rule: the heartbeats of the last generation went on during a join. */
export const heartbeatsWhileJoining = ({ own, rules }: ConsumerView): boolean =>
  own.phase === "joining" && own.epoch >= 0 && rules.oldErrors === "obeyed"

/** An older rule: the error of a heartbeat counted even in a later generation. */
export const obeysOutdated = ({ rules }: ConsumerView, { kind }: GroupRequest): boolean =>
  kind === "Heartbeat" && rules.oldErrors === "obeyed"

/** Older rules: REBALANCE_IN_PROGRESS for SyncGroup or a commit made a consumer forget its generation. */
export const resetsAtRebalance = ({ rules }: ConsumerView, { kind }: GroupRequest): boolean =>
  (kind === "SyncGroup" && rules.refusedSync === "resets") ||
  (kind === "OffsetCommit" && rules.refusedCommit === "resets")

/**
 * An older rule: the leader threw when it moved a partition that a member claimed from an earlier generation. `shares`
 * is the new assignment, in the order of `members`.
 */
export function failsAtOldClaim(
  { rules }: ConsumerView,
  members: readonly { readonly generation: number; readonly owned: readonly PartitionName[] }[],
  shares: readonly (readonly PartitionName[])[],
): boolean {
  const movesOldClaim = members.some(
    ({ generation, owned }, at) =>
      members.some((one) => one.generation > generation) && without(owned, shares[at] ?? []).length > 0,
  )
  return movesOldClaim && rules.oldClaims === "fatal"
}
