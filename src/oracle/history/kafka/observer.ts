// Connects the lines of a Kafka history with the reference model in model/, for `follow`. A line maps to the steps that
// can have produced it. The hidden steps are the commit of a batch to a log, and the deletion of the topic.

import type { Step } from "../../../engine/index.ts"
import type { Observer } from "../follow/index.ts"
import type { HistoryLine } from "../read/line.ts"
import { type KafkaEvent, valuesOf } from "./events.ts"
import { begins } from "./model/producing.ts"
import { lengthFor, mergeRead, type VisibleFetch } from "./model/reading.ts"
import type { VisibleLog, VisiblePartition, VisiblePartitionRules, VisibleProduce } from "./model/state.ts"
import { isWritten } from "./model/writing.ts"
import { classifyWrite } from "./responses.ts"

type KafkaLine = HistoryLine<KafkaEvent>

/**
 * How the lines about one partition are steps of the visible model. With gaps, other producers or retries, a record whose
 * offset was not recorded can be anywhere. The search for it ends only if it knows that the history names no offset from
 * `offsetsMax` on.
 */
export function partitionObserver(
  rules: VisiblePartitionRules,
  partition: string,
  offsetsMax = Number.POSITIVE_INFINITY,
): Observer<VisiblePartition, KafkaLine> {
  return {
    shows: (line, state) =>
      line.request === undefined
        ? requestToSteps(line, partition)
        : responseToSteps(line, line.request, state, partition),
    *hidden(line, state) {
      yield { action: "DeleteTopic", choice: null }
      for (const [log, entries] of state.logs.entries())
        for (let offset = rules.uncleanElection ? 0 : entries.length; offset <= entries.length; offset += 1) {
          if (!needsMore(line, entries.slice(0, offset), rules)) continue
          // The id null fills an offset that no request of the history explains: a gap, or a record of another producer.
          for (const id of [...state.sent.map((one) => one.id), null])
            if (offset < offsetsMax || (id !== null && !isWritten(state, id)))
              yield { action: "Write", choice: { id, log, offset } }
        }
    },
  }
}

const only = (action: string, choice: unknown = null): readonly Step[] => [{ action, choice }]

function requestToSteps(line: KafkaLine, partition: string): readonly Step[] | undefined {
  const { event } = line
  if (event.f === "end") return only("End")
  // The choice is the change in the number of requested deletions: 1 for a request, and -1 for its rejection.
  if (deletes(event, partition)) return only("RequestDeletion", 1)
  if (event.partition !== partition) return undefined
  if (event.f === "produce") return only("Produce", toProduce(line))
  return event.f === "fetch" && event.final ? only("ReadFinally", line.number) : undefined
}

function responseToSteps(
  line: KafkaLine,
  { number: id, event: request }: KafkaLine,
  { logs }: VisiblePartition,
  partition: string,
): readonly Step[] | undefined {
  const { event } = line
  const fromAnyLog = (action: string, choice: object): readonly Step[] =>
    logs.map((_, log) => ({ action, choice: { ...choice, log } }))
  if (deletes(request, partition))
    return classifyWrite(line) === "not written" ? only("RequestDeletion", -1) : undefined
  if (request.f === "metadata") return leaderNamed(event, partition)
  if (request.partition !== partition) return undefined
  const fetched = toFetchResult(line)
  if (fetched !== undefined) return fromAnyLog("Fetched", fetched)
  if (request.f !== "produce" || request.acks === "0") return undefined
  if (classifyWrite(line) === "written") return fromAnyLog("Acknowledged", { id, offset: event.offset ?? null })
  return classifyWrite(line) === "not written" ? only("Refused", id) : undefined
}

const deletes = ({ f, topic }: KafkaEvent, partition: string): boolean =>
  f === "delete-topic" && partition.replace(/-\d+$/, "") === topic

/** A producer without idempotence sends -1 for its numbers. */
function toProduce({ number, event }: KafkaLine): VisibleProduce {
  const { acks = "all", producer, sequence = -1 } = event
  const isNumbered = producer !== undefined && Number(producer.id) >= 0 && sequence >= 0
  const numbers = isNumbered ? { producer: producer.id, epoch: producer.epoch, sequence } : null
  return { id: number, values: valuesOf(event), acks, numbers }
}

function leaderNamed({ type, topics = [] }: KafkaEvent, part: string): readonly Step[] | undefined {
  for (const { name, partitions } of type === "ok" ? topics : [])
    for (const { partition, leader = -1, epoch = -1 } of partitions)
      if (`${name}-${partition}` === part && leader >= 0 && epoch >= 0) return only("LeaderIsNamed", { epoch, leader })
  return undefined
}

/** What a consumer learns from a response. The latest offset is the high watermark. */
function toFetchResult({ event, request }: KafkaLine): VisibleFetch | undefined {
  if (request === undefined || event.type !== "ok") return undefined
  const id = request.number
  const { f, at, offset = 0, final = false } = request.event
  if (f === "offsets" && at === "latest")
    return { id, offset, records: [], highWatermark: event.offset ?? 0, isFinal: false }
  const { records, highWatermark = 0 } = event
  if (f !== "fetch") return undefined
  return { id, offset, records: records ?? [], highWatermark, isFinal: final && records !== undefined }
}

/** Whether a log is too short for a line, and can still grow to fit it. Every other write can wait for a later line. */
function needsMore(line: KafkaLine, log: VisibleLog, rules: VisiblePartitionRules): boolean {
  const fetched = toFetchResult(line)
  if (fetched !== undefined) return log.length < lengthFor(fetched) && mergeRead(log, fetched, rules) !== undefined
  const { event, request } = line
  if (request?.event.f !== "produce" || request.event.acks !== "all" || classifyWrite(line) !== "written") return false
  const batch = toProduce(request)
  return event.offset === undefined ? !log.some((one) => begins(one, batch)) : log.length <= event.offset
}
