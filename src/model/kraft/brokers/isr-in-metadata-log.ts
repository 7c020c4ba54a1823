import type { Draft } from "immer"
import type { BrokerId, PartitionName, StoredIsr } from "../../broker/index.ts"
import { brokerProcess, replicaName } from "../../broker/index.ts"
import type { IsrChange } from "../../broker/messages.ts"
import { buildIsrChange } from "../../broker/replica/isr-change.ts"
import { carries, send } from "../../network/channels.ts"
import { isActive } from "../controller/elections.ts"
import { versionAt } from "../metadata-log.ts"
import { controllerProcess } from "../names.ts"
import type { KraftCluster } from "../state.ts"

/**
 * The controller has the ISR in its log. Leaders ask it for a change, and know from the same log who may join. This is
 * KRaft's implementation of what the shared broker needs:
 * - `canChange`: a leader has one change at a time. `isrUpdates` holds its request until the response arrives.
 * - `isEligible`: the follower is active in the metadata that the leader has read, and has not restarted since its last
 *   fetch.
 * - `change`: marks the new ISR as pending, and sends AlterPartition.
 */
export const isrInMetadataLog: StoredIsr = {
  canChange: (_, { brokers }, broker, partition, { pending }) =>
    pending === null && brokers[broker]?.isrUpdates[partition] === undefined,
  isEligible(state, leader, follower, { followerEpochs }) {
    const { metadataLog, followers } = state as KraftCluster
    const position = followers[leader]?.position ?? null
    if (position === null) return false
    const { metadata } = versionAt(metadataLog, position)
    if (!isActive(metadata, follower)) return false
    const fetchedWith = followerEpochs?.[follower]
    return fetchedWith === undefined || fetchedWith === metadata.brokers[follower]?.epoch
  },
  change(kafka, draft, broker, partition, isr) {
    const replica = draft.replicas[replicaName(broker, partition)]
    const sender = draft.brokers[broker]
    if (!replica?.leadership || !sender) return
    replica.leadership.pending = { isr: [...isr] }
    const change = buildIsrChange(kafka, draft, broker, replica, isr)
    sender.isrUpdates[partition] = { unsent: change as Draft<IsrChange>, inFlight: null }
    sendIsrChange(draft as Draft<KraftCluster>, broker, partition)
  },
}

/** Sends a requested ISR to the controller, for the first time or again. */
export function sendIsrChange(draft: Draft<KraftCluster>, broker: BrokerId, partition: PartitionName): void {
  const sender = draft.brokers[broker]
  const update = sender?.isrUpdates[partition]
  const change = update?.inFlight?.change ?? update?.unsent
  if (!update || !change || sender?.brokerEpoch == null) return
  const { brokerEpoch } = sender
  const process = brokerProcess(broker)
  if (!carries(draft.links, process, controllerProcess)) return
  sender.isrUpdates[partition] = { unsent: null, inFlight: { change, to: controllerId, brokerEpoch } }
  const request = { kind: "AlterPartition", brokerEpoch, partition, change: change as IsrChange } as const
  send(draft.controllerChannels, process, controllerProcess, request as never)
}

/** The receiver of requests to the controller. It does not mean broker 0. */
const controllerId = 0
