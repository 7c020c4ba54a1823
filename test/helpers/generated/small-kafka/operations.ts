import type { Chance } from "./chance.ts"
import { append, type Batch, type Cluster } from "./cluster.ts"

export type Fields = Readonly<Record<string, unknown>>

/** A request, and its course in the cluster. Others can act at each `yield`. The result is the response. */
export interface Operation {
  readonly request: Fields
  readonly course: Generator<undefined, Fields>
}

/** The cluster, its settings, and what the recorder writes down. */
export interface OperationContext {
  readonly chance: Chance
  readonly cluster: Cluster
  readonly config: Readonly<Record<string, boolean>>
  readonly recordsOffset: () => boolean
  readonly recordsEpochs: boolean
}

const partition = "t-0"
const failed = (error: string): Fields => ({ type: "fail", error })

export function produce(context: OperationContext, batch: Batch, acks: string): Operation {
  const { chance, cluster, config } = context
  function* attempt(): Operation["course"] {
    yield
    if (chance.oneIn(10)) return failed("NOT_ENOUGH_REPLICAS")
    const leader = cluster.anyLeader()
    const offset = append(leader, batch)
    if (typeof offset === "string") return failed(offset)
    yield
    if (acks === "all" && leader !== cluster.leader()) return failed("NOT_LEADER_OR_FOLLOWER")
    if (acks === "all") leader.highWatermark = Math.max(leader.highWatermark, offset + batch.values.length)
    return acks !== "0" && context.recordsOffset() ? { type: "ok", offset } : { type: "ok" }
  }
  function* course(): Operation["course"] {
    if (config.retries && batch.producer === undefined && chance.oneIn(2)) yield* attempt()
    return yield* attempt()
  }
  const { values, ...numbers } = batch
  const records = values.length > 1 ? { values } : { value: values[0] }
  return { request: { f: "produce", partition, acks, ...records, ...numbers }, course: course() }
}

/** A read from a leader or a late follower. A final one goes to the current leader, and may be cut into pages. */
export function fetch(context: OperationContext, offset: number, end: number, final = false): Operation {
  const { chance, cluster, config, recordsEpochs } = context
  function* course(): Operation["course"] {
    yield
    const { log, highWatermark } = final ? cluster.leader() : cluster.anyLeader()
    if (offset > log.length) return failed("OFFSET_OUT_OF_RANGE")
    const from = offset - (chance.oneIn(2) ? (log[offset]?.place ?? 0) : 0)
    const records = log.slice(from, Math.min(end, highWatermark)).flatMap(({ batch, place, epoch }, at) => {
      const isGone = batch.values.length === 0 || (config.compaction && chance.oneIn(4))
      return isGone ? [] : [[from + at, batch.values[place], ...(recordsEpochs ? [epoch] : [])]]
    })
    return { type: "ok", records, ...(chance.oneIn(2) && { highWatermark }) }
  }
  return { request: { f: "fetch", partition, offset, ...(final && { final }) }, course: course() }
}

function inOneStep(request: Fields, answer: () => Fields): Operation {
  function* course(): Operation["course"] {
    yield
    return { type: "ok", ...answer() }
  }
  return { request, course: course() }
}

export const latestOffset = ({ cluster }: OperationContext): Operation =>
  inOneStep({ f: "offsets", partition, at: "latest" }, () => ({ offset: cluster.anyLeader().highWatermark }))

export const metadata = ({ cluster }: OperationContext): Operation =>
  inOneStep({ f: "metadata" }, () => {
    const { id, epoch } = cluster.anyLeader()
    return { topics: [{ name: "t", partitions: [{ partition: 0, leader: id, epoch }] }] }
  })

export const deleteTopic = ({ chance, cluster }: OperationContext): Operation =>
  inOneStep({ f: "delete-topic", topic: "t" }, () => {
    if (chance.oneIn(3)) return failed("TOPIC_DELETION_DISABLED")
    cluster.recreate()
    return {}
  })
