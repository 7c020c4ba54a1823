import type { Where } from "../../../engine/index.ts"
import { processText } from "../../network/descriptions.ts"
import { brokersText, those } from "../../story-parts.ts"
import { canReach } from "../client/connection.ts"
import type { DataPlane } from "../state.ts"
import type { StoredMetadata } from "../stored-metadata.ts"
import { clientTold } from "./focus.ts"
import { storedIn } from "./stored.ts"

/** Where the knowledge of the client that a property is about differs from the cluster at rest. */
export function stuckClient(state: DataPlane, metadata: StoredMetadata, where: Where): readonly string[] {
  const name = clientTold(where) ?? ""
  const client = state.clients[name]
  const stored = storedIn(metadata, String(where.partition))
  if (!client?.metadata || stored === undefined) return []
  const who = processText(name).replace("c", "C")
  const { partition, leader, leaderEpoch, topicId } = stored
  const { brokers, partitions } = client.metadata
  const known = partitions[partition]
  const preferred = client.preferred[partition]
  const position = client.positions[partition]
  const isCutOff = brokers.length > 0 && !brokers.some((broker) => canReach(state, name, broker))
  const isAhead = known !== undefined && known.leaderEpoch > leaderEpoch
  const end = state.replicas[`${leader}/${partition}`]?.log.length ?? 0
  return those(
    [known?.leader == null && leader !== null, `${who} knows no leader.`],
    [known?.leader != null && known.leader !== leader, `${who} still treats broker ${known?.leader} as the leader.`],
    [isCutOff, `${who} knows only ${brokersText(brokers)}, which it cannot reach, so it gets no new metadata.`],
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
