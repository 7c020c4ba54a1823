import type { IsrChange } from "../../broker/messages.ts"
import type { AlterPartitionResult } from "../../broker/replica/isr-change.ts"
import type { ZkKafka } from "../kafka.ts"
import type { StoredPartition } from "./state.ts"

/** Before KIP-516 topics had no ids, so a request about a deleted topic could change the next one of that name. */
export const ignoresTopicIds = ({ behaviour }: ZkKafka): boolean => behaviour.topicIds === "off"

/** Before KAFKA-14154 a controller did not conclude from a leader's newer epochs that it had been replaced. */
export const overlooksLaterController = ({ behaviour }: ZkKafka): boolean =>
  behaviour.alterPartitionAhead !== "notController"

/**
 * Shortly before the release of 3.3, the controller rejected requests whose epochs differed from its own. It rejected newer ones as
 * if its own state were the newest (KAFKA-14154), and older ones even if their ISR was stored already (KAFKA-14144).
 */
export const insistsOnOwnEpochs = (
  { behaviour }: ZkKafka,
  stored: StoredPartition,
  change: IsrChange,
  isAhead: boolean,
): boolean =>
  isAhead
    ? behaviour.alterPartitionAhead === "authoritative"
    : change.partitionEpoch < stored.version && behaviour.alterPartitionBehind === "refused"

/** The response of a controller that insists on its own epochs. */
export const mismatchOfEpochs = (stored: StoredPartition, change: IsrChange): AlterPartitionResult => ({
  error: change.leaderEpoch === stored.leaderEpoch ? "INVALID_UPDATE_VERSION" : "FENCED_LEADER_EPOCH",
})

/** Before 3.3 the controller did not compare partition epochs. It wrote the ISR, and ZooKeeper rejected a wrong version. */
export const leavesVersionToZooKeeper = ({ behaviour }: ZkKafka): boolean => behaviour.alterPartitionAhead === "written"

/** Before 3.3 (KAFKA-14140) the controller accepted an ISR with a broker that was dead or shutting down. */
export const acceptsInactiveMembers = ({ behaviour }: ZkKafka): boolean => behaviour.ineligibleReplicas === "accepted"

/** A fix that no release has: if ZooKeeper rejects the write, the controller reads the state and handles the request again. */
export const readsAfterConflict = ({ behaviour }: ZkKafka): boolean =>
  behaviour.alterPartitionConflict === "comparedAgain"

/**
 * A fix that no release has (`unknown-partition`). An unknown partition may be deleted, or created by a later controller.
 * It has no epochs to compare, so the controller asks ZooKeeper whether it is deposed.
 */
export const checksEpochFirst = ({ behaviour }: ZkKafka, result: AlterPartitionResult): boolean =>
  "error" in result &&
  (result.error === "UNKNOWN_TOPIC_ID" || result.error === "UNKNOWN_TOPIC_OR_PARTITION") &&
  behaviour.alterPartitionUnknown === "epochChecked"
