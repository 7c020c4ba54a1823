import type { BrokerBehaviour } from "../config.ts"
import type { FetchMessage } from "../messages.ts"
import type { Replica } from "../state.ts"

/** Before KAFKA-1097 a leader served a broker that was no replica of the partition any more. */
export const servesRemovedReplicas = ({ removedReplicaFetch }: BrokerBehaviour): boolean =>
  removedReplicaFetch === "counted"

/** Before KAFKA-12996 the leader did not reject a fetch below its log start if the logs had also diverged. */
export const divergesBelowLogStart = ({ divergingBelowLogStart }: BrokerBehaviour): boolean =>
  divergingBelowLogStart === "diverging"

/** Before KAFKA-13141 the leader took the fetch offset for the follower's log end even if the logs had diverged. */
export const countsDivergingFetches = ({ divergingFetch }: BrokerBehaviour): boolean => divergingFetch === "counted"

/** A fix that no release has: a leader sends its producer state along with its log start offset. */
export const producerSnapshot = (
  behaviour: BrokerBehaviour,
  { deletedBatches }: Replica,
): Pick<Replica, "deletedBatches"> =>
  deletedBatches && behaviour.producerSnapshot === "copied"
    ? { deletedBatches: deletedBatches.map((batch) => ({ ...batch })) }
    : {}

/** A fix that no release has: a follower starts an empty log if its leader has deleted all that they could compare. */
export const distrustsDeletedEpochs = ({ deletedLastEpoch }: BrokerBehaviour): boolean =>
  deletedLastEpoch === "startsOver"

/**
 * The leader's part of that fix: it rejects a fetch at its log start if its epoch cache has nothing as old as the follower's
 * last epoch.
 */
export function rejectsDeletedEpoch(
  behaviour: BrokerBehaviour,
  replica: Replica,
  fetch: Extract<FetchMessage, { kind: "Fetch" }>,
): boolean {
  if (fetch.offset === 0 || fetch.offset !== replica.logStart) return false
  const lastEpoch = fetch.lastFetchedEpoch ?? fetch.lastEpoch
  if (lastEpoch === undefined || replica.epochs.some(({ epoch }) => epoch <= lastEpoch)) return false
  return distrustsDeletedEpochs(behaviour)
}
