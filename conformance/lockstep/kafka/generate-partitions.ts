import type { ClusterShape, PartitionView, RecordWrite, ServerEvent } from "../../../src/driver/instance/recording.ts"
import type { Chance } from "../../../src/engine/index.ts"
import { upTo } from "../../../src/model/up-to.ts"
import { pickWeighted } from "../chance.ts"

/** The next network partition. An episode pays for three servers in its quorum in order to cut off their leader. */
export function generateCut(chance: Chance, shape: ClusterShape, quorumLeader: number | undefined): ServerEvent {
  const ofBrokers = upTo(shape.brokers).flatMap((id) =>
    (["quorum", "brokers", "all"] as const).map((from): ServerEvent => ({ is: "cut", role: "broker", id, from })),
  )
  const canFailOver = shape.quorum >= 3 && quorumLeader !== undefined
  return pickWeighted<ServerEvent>(chance, [
    [1, ofBrokers],
    [3, canFailOver ? [{ is: "cut", role: "quorum", id: quorumLeader, from: "quorum" }] : []],
  ])
}

/** A write to either side of a network partition. A stale leader is the most likely receiver. */
export function generateSplitWrite(
  chance: Chance,
  record: number,
  partitions: readonly PartitionView[] = [],
): RecordWrite | undefined {
  const partition = chance.below(Math.max(1, partitions.length))
  const view = partitions[partition]
  if (view === undefined) return undefined
  const write: RecordWrite = { is: "write", partition, record, ...(chance.happens(0.5) && { acks: 1 }) }
  return pickWeighted<RecordWrite>(chance, [
    [12, Object.keys(view.staleLeaders ?? {}).map((to) => ({ ...write, to: Number(to) }))],
    [8, [write]],
    [1, view.replicas.map((to) => ({ ...write, to }))],
  ])
}
