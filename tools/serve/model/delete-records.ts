import type { Replica } from "../../../src/model/broker/replica/state.ts"

/** The offset below which a broker agrees to delete records. −1 asks for the high watermark (Partition.deleteRecordsOnLeader). */
export function findDeletionEnd(
  replica: Replica | null,
  cleanupPolicy: string,
  asked: number,
): number | "NOT_LEADER" | "POLICY_VIOLATION" | "OFFSET_OUT_OF_RANGE" {
  if (!replica?.leadership) return "NOT_LEADER"
  if (!cleanupPolicy.includes("delete")) return "POLICY_VIOLATION"
  const offset = asked === -1 ? replica.highWatermark : asked
  return offset < 0 || offset > replica.highWatermark ? "OFFSET_OUT_OF_RANGE" : offset
}

/** The lowest log start of a leader and the replicas on live brokers. A deletion is complete once it reaches its end (Partition.lowWatermarkIfLeader). */
export const lowWatermark = (leader: Replica | null, live: readonly Replica[]): number | "NOT_LEADER" =>
  leader?.leadership ? Math.min(leader.logStart, ...live.map(({ logStart }) => logStart)) : "NOT_LEADER"
