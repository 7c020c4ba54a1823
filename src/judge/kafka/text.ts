import type { Line, Operation } from "../read/line.ts"
import type { KafkaEvent } from "./events.ts"

const leadersIn = (topics: NonNullable<KafkaEvent["topics"]>): string =>
  topics
    .flatMap(({ name, partitions }) =>
      partitions.map(({ partition, leader, epoch }) => `${name}-${partition} has leader ${leader} in epoch ${epoch}`),
    )
    .join(", ")

const listed = (records: NonNullable<KafkaEvent["records"]>): string =>
  records.length === 0 ? "no records" : records.map(([offset, value]) => `${value} at ${offset}`).join(", ")

export function textOf({ request, answer }: Operation<KafkaEvent>): {
  readonly request: string
  readonly answer: string
} {
  return { request: requestText(request.event), answer: answer === undefined ? "no answer" : answerText(answer) }
}

function requestText({ f, partition, value, acks, offset, final, at, topic }: KafkaEvent): string {
  switch (f) {
    case "produce":
      return `sends ${value} to ${partition} with acks=${acks}`
    case "fetch":
      return `reads ${partition} from offset ${offset}${final === true ? " to the end" : ""}`
    case "offsets":
      return `asks for the ${at} offset of ${partition}`
    case "metadata":
      return "asks who leads"
    default:
      return `${f} ${topic}`
  }
}

function answerText(line: Line<KafkaEvent>): string {
  const { event, request } = line
  const { type, error, offset, records, highWatermark } = event
  if (type !== "ok") return error ?? (type === "info" ? "no answer" : "refused")
  if (event.topics !== undefined) return leadersIn(event.topics)
  if (request?.event.f !== "fetch") return offset === undefined ? "ok" : `offset ${offset}`
  const mark = highWatermark === undefined ? "" : ` (high watermark ${highWatermark})`
  return `${records === undefined ? "ok" : listed(records)}${mark}`
}
