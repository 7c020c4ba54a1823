import type { Draft } from "immer"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { ZkController } from "./state.ts"

/**
 * An added replica enters Kafka's ReplicaStateMachine only if its reassignment has to wait. It need not wait for a broker that a
 * withdrawn reassignment has left in the ISR. The controller then rejects every change of that replica: it does not remove it from
 * the ISR, stop it or delete it. The next controller knows all replicas again.
 */

export const isTracked = (
  { untracked }: Pick<ZkController, "untracked">,
  partition: PartitionName,
  broker: BrokerId,
): boolean => untracked?.[partition]?.includes(broker) !== true

/** Notes whether the state machine has some replicas of a partition. */
export function setTracked(
  controller: Draft<ZkController>,
  partition: PartitionName,
  brokers: readonly BrokerId[],
  areTracked: boolean,
): void {
  const { [partition]: before = [], ...others } = controller.untracked ?? {}
  const after = [...before.filter((broker) => !brokers.includes(broker)), ...(areTracked ? [] : brokers)]
  const untracked = after.length > 0 ? { ...others, [partition]: after } : others
  if (Object.keys(untracked).length > 0) controller.untracked = untracked
  else delete controller.untracked
}
