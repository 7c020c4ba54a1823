import type { Where } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import { formatBrokerIds, selectWhere } from "../../timeline-parts.ts"
import { canReach } from "../client/connection.ts"
import type { DataPlane } from "../state.ts"
import type { StoredMetadata } from "../stored-metadata.ts"
import { findShownClient } from "./focus.ts"
import { findStoredPartition } from "./stored.ts"

/**
 * Explains a liveness violation about a client. Returns one sentence for each way in which the client's knowledge
 * differs from the cluster, after the faults have healed and the cluster has settled.
 */
export function explainStuckClient(state: DataPlane, metadata: StoredMetadata, where: Where): readonly string[] {
  const name = findShownClient(where) ?? ""
  const client = state.clients[name]
  const stored = findStoredPartition(metadata, String(where.partition))
  if (!client?.metadata || stored === undefined) return []
  const who = formatProcess(name).replace("c", "C")
  const { partition, leader, leaderEpoch, topicId } = stored
  const { brokers, partitions } = client.metadata
  const known = partitions[partition]
  const preferred = client.preferred[partition]
  const position = client.positions[partition]
  const isCutOff = brokers.length > 0 && !brokers.some((broker) => canReach(state, name, broker))
  const isAhead = known !== undefined && known.leaderEpoch > leaderEpoch
  const end = state.replicas[`${leader}/${partition}`]?.log.length ?? 0
  return selectWhere(
    [known?.leader == null && leader !== null, `${who} knows no leader.`],
    [known?.leader != null && known.leader !== leader, `${who} still treats broker ${known?.leader} as the leader.`],
    [isCutOff, `${who} knows only ${formatBrokerIds(brokers)}, which it cannot reach, so it gets no new metadata.`],
    [known && known.topicId !== topicId, `${who} has the metadata of an earlier topic of the same name.`],
    [
      isAhead,
      `${who} has seen leader epoch ${known?.leaderEpoch}, so it treats the current epoch ${leaderEpoch} as stale.`,
    ],
    [preferred !== undefined, `${who} reads from broker ${preferred}.`],
    [position !== undefined && position > end, `${who} is at offset ${position}, beyond the end of the log.`],
    [client.failure, `${who} has failed with ${client.failure?.error}.`],
  )
}
