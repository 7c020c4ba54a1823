/**
 * Text for the timeline of a counterexample: what clients have read and learned in one step, and which records were
 * acknowledged. Each function compares the states before and after the step. `selectWhere` takes pairs of a condition
 * and a text, and keeps the texts whose condition holds.
 */
import type { Happening } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import { formatBrokerIds, selectWhere } from "../../timeline-parts.ts"
import type { DataPlane, KafkaClientState, PartitionName } from "../state.ts"
import { formatRecord } from "./records.ts"

/**
 * What clients have read and learned of a partition. Metadata is minor, except for the client that the property is
 * about. `shown` is that client, and `source` is the broker of the step, from which the metadata came.
 */
export function describeClients(
  before: DataPlane,
  after: DataPlane,
  partition: PartitionName,
  { shown, source }: { readonly shown: string | undefined; readonly source: unknown },
): readonly Happening[] {
  return Object.entries(after.clients).flatMap(([name, is]) => {
    const who = formatProcess(name)
    const was = before.clients[name] ?? is
    const learned = describeClientMetadata(was, is, partition, source === undefined ? "" : ` from broker ${source}`)
    return [
      ...[...describeReads(before, after, `${name}/${partition}`), ...describeClientState(was, is, partition)].map(
        (does) => ({
          who,
          does,
        }),
      ),
      ...learned.map((does): Happening => ({ who, does, ...(name !== shown && { isMinor: true }) })),
    ]
  })
}

/**
 * The records that were acknowledged in this step. An acknowledgement with acks=all implies the commit, so the timeline
 * omits the leader's line about that.
 */
export function describeAcknowledgements(
  before: DataPlane,
  after: DataPlane,
  partition: PartitionName,
): readonly Happening[] {
  const added = (kind: "acknowledged" | "acknowledgedByLeader"): readonly string[] =>
    (after.history[kind]?.[partition] ?? []).slice(before.history[kind]?.[partition]?.length ?? 0).map(formatRecord)
  const commits = (record: string): string[] => Object.keys(after.brokers).map((id) => `broker ${id} commits ${record}`)
  return [
    ...added("acknowledged").map((who) => ({ who, does: "is acknowledged", implies: commits(who) })),
    ...added("acknowledgedByLeader").map((who) => ({ who, does: "is acknowledged with acks=1" })),
  ]
}

function describeReads({ history: was }: DataPlane, { history: is }: DataPlane, key: string): readonly string[] {
  const record = is.lastRead[key]
  const end = is.latestOffsets[key]?.offset
  return [
    ...(record && record !== was.lastRead[key] ? [`reads ${formatRecord(record)} at offset ${record.offset}`] : []),
    ...selectWhere([end !== was.latestOffsets[key]?.offset, `learns that the log ends at offset ${end}`]),
  ]
}

function describeClientState(was: KafkaClientState, is: KafkaClientState, partition: PartitionName): readonly string[] {
  const from = was.positions[partition] ?? 0
  const to = is.positions[partition] ?? from
  const hasJumped = to !== from && (to !== from + 1 || is.lastEpochs[partition] === undefined)
  const preferred = is.preferred[partition]
  return selectWhere(
    [hasJumped, `moves its position to offset ${to}`],
    [
      preferred !== undefined && preferred !== was.preferred[partition],
      `is redirected to broker ${preferred} for reading`,
    ],
    [is.numbering.epoch > was.numbering.epoch, `restarts its sequence numbers in producer epoch ${is.numbering.epoch}`],
    [is.failure?.partition === partition && is.failure.error !== was.failure?.error, `fails with ${is.failure?.error}`],
  )
}

function describeClientMetadata(
  { metadata: old }: KafkaClientState,
  { metadata: now }: KafkaClientState,
  partition: PartitionName,
  from: string,
): readonly string[] {
  const was = old?.partitions[partition]
  const is = now?.partitions[partition]
  const isNew = was?.leader !== is?.leader || was?.leaderEpoch !== is?.leaderEpoch
  const leader = is?.leader == null ? "there is no leader" : `broker ${is.leader} leads in epoch ${is.leaderEpoch}`
  return selectWhere(
    [isNew, `learns${from} that ${leader}`],
    [now && now.brokers.join() !== old?.brokers.join(), `knows of ${formatBrokerIds(now?.brokers ?? [])}`],
  )
}
