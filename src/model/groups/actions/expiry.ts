import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId, PartitionName } from "../../broker/ids.ts"
import { hasSubscriber } from "../causes.ts"
import { textCodec } from "../codec.ts"
import { listPartitions } from "../config.ts"
import { mayExpire } from "../coordinator/deletion.ts"
import { noteExpiry } from "../history.ts"
import { type GroupModelState, type GroupSetup, groupAt } from "../state.ts"
import { execute, isServing } from "./runtime.ts"

/**
 * The coordinator deletes an expired offset. The model has no clock, so this is a fault with a budget, which stands in
 * for offsets.retention.minutes (OffsetMetadataManager.cleanupExpiredOffsets).
 */
export function expireOffset(setup: GroupSetup): Action<GroupModelState> {
  const { config, log } = setup
  const partitions = listPartitions(config, config.budgets.partitionsAdded)
  return action<GroupModelState, { readonly broker: BrokerId; readonly partition: PartitionName }>("ExpireOffset", {
    kind: "fault",
    spends: "offsetExpiries",
    cites: ["offsets.expiry"],
    choices: log.brokers.flatMap((broker) => partitions.map((partition) => ({ broker, partition }))),
    guard(state, { broker, partition }) {
      const { group, offsets } = groupAt(state, broker)
      if (group === null || offsets[partition] === undefined || !isServing(setup, state, broker)) return false
      return log.isLatest(state, broker) && (mayExpire(textCodec, group, partition) || ignoresMembers(setup))
    },
    effect(draft, { broker, partition }) {
      const { group, offsets } = groupAt(draft, broker)
      // The properties accept the loss of the offset only if no member subscribes to its topic.
      if (!hasSubscriber(group, partition)) noteExpiry(draft, partition, offsets[partition] ?? 0)
      execute(setup, draft, broker, { kind: "OffsetExpired", partition })
    },
  })
}

/** Before KIP-211, the offset of an idle partition expired while its consumer was running (KAFKA-4682). */
const ignoresMembers = ({ config }: GroupSetup): boolean => config.group.offsetExpiry === "sinceCommit"
