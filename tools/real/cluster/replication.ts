// Lists the replication work that a real cluster has not finished, such as a follower that lacks records or an ISR that
// should still grow. A round waits until that work is done, or has stood still for long enough to count as stuck.

import {
  type ActiveCut,
  isCutFromQuorum,
  reachesController,
  separatesBrokers,
} from "../../../src/driver/instance/cuts.ts"
import type { PartitionView } from "../../../src/driver/instance/recording.ts"
import { sameData } from "../../../src/engine/data.ts"
import { noBroker } from "../../../src/model/broker/index.ts"
import { parseReleaseLine } from "../../real-servers/releases.ts"
import { adminAt } from "./ask.ts"
import { readCheckpoint, readTopicId } from "./disks.ts"
import { hasQuorum } from "./runnable.ts"
import type { RealServers } from "./servers.ts"
import type { ClusterSnapshot } from "./snapshot.ts"

/** What decides whether a partition has work left, beside its view. */
export interface ReplicationContext {
  /** With fewer replicas in the ISR, the high watermark may stand still. */
  readonly minIsr: number
  /** Without a quorum, no ISR can change. */
  readonly hasQuorum: boolean
  /** The high watermark in the checkpoint of a broker. */
  readonly saved: (broker: number) => number
  /**
   * A log of a deleted topic can have the same name and the same records. Its broker does not fetch, and leaves the
   * ISR.
   */
  readonly topicId: (broker: number) => string | undefined
}

/**
 * One sentence for each piece of unfinished work. It only decides how long a round waits, and never changes a result.
 */
export async function findUnfinishedReplication(
  servers: RealServers,
  { topics, controller }: ClusterSnapshot,
): Promise<readonly string[]> {
  const { cut } = servers.statuses
  const checkpoints = new Map(servers.up("broker").map((broker) => [broker, readCheckpoint(servers.kafka, broker)]))
  const behind = [...topics].filter(([, views]) => views.some(isEndBehind)).map(([topic]) => topic)
  const minIsrOf = await fetchMinIsrs(servers, behind)
  return [...topics].flatMap(([topic, views]) =>
    views.flatMap((view, index) => {
      const partition = `${topic}-${index}`
      const saved = (broker: number): number => checkpoints.get(broker)?.get(partition) ?? 0
      const topicId = (broker: number): string | undefined => readTopicId(servers.kafka, broker, partition)
      const left = listPendingWork(withinReach(view, cut), {
        minIsr: minIsrOf(topic),
        hasQuorum: hasQuorum(servers.statuses) && reachesController(cut, view.leader ?? noBroker, controller),
        saved,
        topicId,
      })
      return left.map((work) => `${partition} in epoch ${view.epoch}: ${work}`)
    }),
  )
}

/**
 * A follower that is cut off counts as down. But while it has all records, it stays in the ISR, and no work is left for
 * it.
 */
function withinReach(view: PartitionView, cut: ActiveCut): PartitionView {
  const isCutOff = (broker: number): boolean =>
    isCutFromQuorum(cut, "broker", broker) || separatesBrokers(cut, broker, view.leader ?? broker)
  const isIdle = (broker: number): boolean => isCutOff(broker) && sameData(view.logs[broker], leaderLogOf(view))
  const logs = Object.entries(view.logs).filter(([broker]) => !isCutOff(Number(broker)))
  return { ...view, isr: view.isr.filter((broker) => !isIdle(broker)), logs: Object.fromEntries(logs) }
}

/**
 * The unfinished work of one partition. Each sentence names only the facts that concern that work, so that stuck work
 * has the same sentence in later rounds, and is not waited for again.
 */
export function listPendingWork(view: PartitionView, context: ReplicationContext): readonly string[] {
  const { isr, logs, end } = view
  const leaderLog = leaderLogOf(view)
  if (leaderLog === undefined) return []
  const live = Object.keys(logs).map(Number)
  const lagging = live.filter((broker) => `${logs[broker]}` !== `${leaderLog}`)
  const unsaved = live.filter((broker) => typeof end === "number" && context.saved(broker) !== end)
  const topicIds = new Set(isr.flatMap((broker) => context.topicId(broker) ?? []))
  return [
    context.hasQuorum && `${live}` !== `${isr}` && `the ISR is [${isr}], and [${live}] are up`,
    lagging.length > 0 && `the logs of [${lagging}] differ from the leader's [${leaderLog}]`,
    topicIds.size > 1 && `the logs of the ISR [${isr}] belong to different topics`,
    isEndBehind(view) && !mayEndWait(view, context) && `the latest offset is ${end}, and not ${leaderLog.length}`,
    unsaved.length > 0 && `the high watermark ${end} is not on the disks of [${unsaved}]`,
  ].filter((work) => work !== false)
}

const leaderLogOf = ({ leader, logs }: PartitionView): readonly number[] | undefined =>
  leader === null ? undefined : logs[leader]

function isEndBehind(view: PartitionView): boolean {
  const leaderLog = leaderLogOf(view)
  return leaderLog !== undefined && view.end !== leaderLog.length
}

/**
 * Whether the latest offset may lag behind the leader's log in a settled cluster. That is so while a short ISR or a
 * dead ISR member holds the high watermark back. A new leader then responds with OFFSET_NOT_AVAILABLE (KIP-207).
 */
function mayEndWait({ isr, replicas, logs, end }: PartitionView, { minIsr }: ReplicationContext): boolean {
  const isHeldBack = isr.length < Math.min(minIsr, replicas.length) || isr.some((broker) => logs[broker] === undefined)
  return isHeldBack && (typeof end === "number" || end === "OFFSET_NOT_AVAILABLE")
}

async function fetchMinIsrs(servers: RealServers, topics: readonly string[]): Promise<(topic: string) => number> {
  const [broker] = servers.members("broker")
  // The setting holds the high watermark back since 3.7 (KAFKA-15583).
  if (broker === undefined || topics.length === 0 || parseReleaseLine(servers.kafka.plan.release) < 307) return () => 1
  // While ZooKeeper has no quorum, the request would block a thread of the broker. An infinite minimum lets the high
  // watermark stand still whenever the ISR lacks a replica.
  if (!hasQuorum(servers.statuses)) return () => Number.POSITIVE_INFINITY
  const results = await adminAt(servers.kafka, broker).describeTopicConfigs(topics, ["min.insync.replicas"])
  return (topic) => Number(results?.find(({ resourceName }) => resourceName === topic)?.configs[0]?.value ?? 1)
}
