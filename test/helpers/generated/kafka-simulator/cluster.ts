import type { Group } from "./groups.ts"
import {
  checkNumbers,
  endOf,
  type Isolation,
  isAborted,
  markerOf,
  type SimulatedLogEntry,
  type VisibleRecord,
} from "./log.ts"
import { type Recorder, refused, type SimulatedRequest, type SimulatedResponse } from "./recorder.ts"
import { admit, type Transaction } from "./transactions.ts"
import type { Task, World } from "./world.ts"

export const inputs = ["in-0", "in-1"]
export const outputs = ["out-0", "out-1"]
export const partitions = [...inputs, ...outputs]

/** Everything that a client can reach. */
export interface Cluster {
  readonly world: World
  readonly recorder: Recorder
  readonly logs: Map<string, SimulatedLogEntry[]>
  readonly groups: readonly Group[]
  readonly reset: "earliest" | "latest"
}

export function logOf({ logs }: Pick<Cluster, "logs">, partition: string): SimulatedLogEntry[] {
  const log = logs.get(partition) ?? []
  logs.set(partition, log)
  return log
}

/** What a leader does with a batch. */
export function produce(
  cluster: Cluster,
  request: SimulatedRequest,
  transaction?: Transaction,
): SimulatedResponse | undefined {
  const { world } = cluster
  const { partition = "", values = [], producer, sequence = 0 } = request
  const log = logOf(cluster, partition)
  if (transaction !== undefined) {
    const admitted = admit(world, transaction, log)
    if (admitted?.type !== "ok") return admitted
  }
  if (world.suffers(4)) return refused("NOT_ENOUGH_REPLICAS")
  if (request.acks === "1" && world.suffers(20)) {
    world.note("a replaced leader acknowledges a record")
    return { type: "ok", offset: Math.max(0, log.length - world.below(3)) }
  }
  const checked = producer && checkNumbers(log, { producer, sequence })
  if (typeof checked === "string" && !world.errs("ignores sequences")) return refused(checked)
  if (typeof checked === "number" && !world.errs("writes a batch twice")) {
    world.note("a batch is sent again and written once")
    return { type: "ok", offset: checked }
  }
  const other = log.at(-1)?.transaction
  world.note("transactions interleave", transaction && other && other !== transaction ? !markerOf(log, other) : false)
  const isLost = transaction === undefined && world.errs("loses a record between markers", 15)
  const entries = values.map((value, at) => ({
    ...(!isLost && { value }),
    transaction,
    numbers: producer && { producer, sequence: sequence + at },
  }))
  return { type: "ok", offset: log.push(...entries) - entries.length }
}

/** The records that the application gets, and the offset at which its client continues. */
export interface Page {
  readonly records: readonly VisibleRecord[]
  readonly next: number
  readonly highWatermark: number
}

/** Reads some offsets, possibly from a follower that lags. */
export function read(cluster: Cluster, partition: string, from: number, isolation: Isolation, most: number): Page {
  const { world } = cluster
  const whole = logOf(cluster, partition)
  const log = world.suffers(15) ? whole.slice(0, Math.max(from, whole.length - world.below(6))) : whole
  const end = world.errs("reads beyond the last stable offset") ? log.length : endOf(log, isolation)
  const entries = log.slice(from, Math.min(end, from + most))
  const showsAborted = isolation === "read_uncommitted" || world.errs("shows aborted records")
  const records = entries.flatMap((entry, at): VisibleRecord[] =>
    entry.value !== undefined && (showsAborted || !isAborted(log, entry)) ? [[from + at, entry.value]] : [],
  )
  const isPart = entries.some(({ transaction }) => transaction?.outcome === "committed" && !transaction.isComplete)
  world.note("a committed transaction is visible in part", isPart && !showsAborted)
  return { records, next: from + entries.length, highWatermark: log.length }
}

/** A replica that lags becomes the leader. */
export function* electUncleanly(cluster: Cluster): Task {
  const { world } = cluster
  yield world.below(600)
  const log = logOf(cluster, world.pick(partitions))
  const lost = log.splice(Math.max(0, log.length - world.below(8)))
  world.note(
    "an unclean election loses a marker",
    lost.some((one) => one.commits !== undefined),
  )
}
