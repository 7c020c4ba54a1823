import type { Step } from "../../engine/index.ts"
import type { Observer } from "../follow/index.ts"
import type { Line } from "../read/line.ts"
import { fateOf } from "./answers.ts"
import type { KafkaEvent } from "./events.ts"
import { entryAt } from "./model/log.ts"
import type { Fetched, Leader } from "./model/reading.ts"
import type { Partition } from "./model/state.ts"

/** How the lines about one partition are steps of the visible model. */
export const partitionObserver: Observer<Partition, Line<KafkaEvent>> = {
  hidden: ["AnotherLeads", "TopicIsDeleted"],
  shows: (line) =>
    line.event.f === "end"
      ? [{ action: "End", choice: null }]
      : line.event.type === "invoke"
        ? stepOfRequest(line)
        : stepsOfAnswer(line),
  helps: (line, state, { action, choice }, care) =>
    care === "thorough" || action !== "AnotherLeads" || choice === firstConflict(line, state),
  isSettled: ({ log, firm, unseen, deletions, deleted }) =>
    firm === log.length && unseen.length === 0 && deletions === 0 && deleted.length === 0,
}

/** What a broker says of the leader of a partition. */
export function leaderNamed({ event, request }: Line<KafkaEvent>, part: string): Leader | undefined {
  if (request?.event.f !== "metadata" || event.type !== "ok") return undefined
  for (const { name, partitions } of event.topics ?? [])
    for (const { partition, leader = -1, epoch } of partitions)
      if (`${name}-${partition}` === part && leader >= 0 && epoch !== undefined) return { epoch, leader }
  return undefined
}

function stepOfRequest({ number, event }: Line<KafkaEvent>): readonly Step[] | undefined {
  if (event.f === "delete-topic") return [{ action: "DeleteTopic", choice: null }]
  if (event.f !== "produce") return undefined
  const { value, acks, producer, sequence } = event
  const numbered = producer === undefined || sequence === undefined ? null : [producer.id, producer.epoch, sequence]
  return [{ action: "Produce", choice: { id: number, value, acks, sequence: numbered?.join(" ") ?? null } }]
}

function stepsOfAnswer(line: Line<KafkaEvent>): readonly Step[] | undefined {
  const { event, request } = line
  if (request === undefined) return undefined
  const { f, acks, at } = request.event
  if (f === "produce") return acks === "0" ? undefined : [stepOfProduceAnswer(line, request.number)]
  const fetched = event.type !== "ok" || at === "earliest" ? undefined : fetchedBy(line)
  if (fetched === undefined) return undefined
  return [
    { action: "Fetched", choice: fetched },
    { action: "FetchedFromDeleted", choice: fetched },
  ]
}

function stepOfProduceAnswer(line: Line<KafkaEvent>, id: number): Step {
  const fate = fateOf(line)
  if (fate === "written") return { action: "Acknowledged", choice: { id, offset: line.event.offset } }
  return { action: fate === "unknown" ? "Unanswered" : "Refused", choice: { id } }
}

/** What a consumer learns from an answer. The latest offset that it can ask for is the high watermark. */
export function fetchedBy({ event, request }: Line<KafkaEvent>): Fetched | undefined {
  const { f, offset = 0, final: isFinal = false } = request?.event ?? {}
  if (f === "offsets" && event.offset !== undefined)
    return { offset: event.offset, records: [], highWatermark: event.offset }
  if (f !== "fetch" || (event.records === undefined && event.highWatermark === undefined)) return undefined
  const { records, highWatermark } = event
  return { offset, records: records ?? [], highWatermark, isFinal: isFinal && records !== undefined }
}

/** The first offset at which a line shows another record than the log has. */
function firstConflict(line: Line<KafkaEvent>, { log }: Partition): number | undefined {
  const { event, request } = line
  if (request?.event.f === "produce")
    return event.offset !== undefined && isOther(entryAt(log, event.offset), request.event.value)
      ? event.offset
      : undefined
  return fetchedBy(line)?.records.find(([offset, value]) => isOther(entryAt(log, offset), value))?.[0]
}

const isOther = (entry: string | null | undefined, value: string | undefined): boolean =>
  entry !== undefined && entry !== null && entry !== value
