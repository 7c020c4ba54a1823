import { formatCount } from "../../../../src/support/text.ts"
import type { MessageFields } from "../../../serve/index.ts"
import { findError } from "../../../wire/kafka/errors.ts"
import type { StructOf } from "../../../wire/kafka/fields.ts"
import type { Api, apis, KafkaResponses } from "../../../wire/kafka/messages.ts"
import type { WireBatch } from "../../../wire/kafka/records/batch.ts"
import { readBatches } from "../../../wire/kafka/records.ts"
import type { RunLog } from "../../core/log.ts"
import type { ProxiedRequest } from "./connection.ts"

/* Describes the application's requests to real brokers, one line each, for the bug report of `--markdown`. */

type RequestOf<A extends Api> = StructOf<(typeof apis)[A]["request"]>

/** The top-level fields that tell most about a request or a response, with their labels. */
const shownFields = {
  groupId: "group",
  transactionalId: "transactional.id",
  generationId: "generation",
  generationIdOrMemberEpoch: "generation",
  memberEpoch: "epoch",
  producerId: "producer",
  producerEpoch: "epoch",
  sessionTimeoutMs: "session.timeout.ms",
  acks: "acks",
  committed: "commit",
}

const describeFields = (fields: MessageFields = {}): readonly string[] =>
  Object.entries(shownFields).flatMap(([name, label]) =>
    (fields[name] ?? "") === "" ? [] : `${label}=${fields[name]}`,
  )

/** A client may send corrupt batches, and the broker's error then says so. */
function readValidBatches(records: Buffer | null): readonly WireBatch[] {
  try {
    return readBatches(records)
  } catch {
    return []
  }
}

function describeBatch({ records, producer: { id, epoch, sequence } }: WireBatch): string {
  const count = formatCount(records.length, "record")
  return id < 0 ? count : `${count}, producer ${id}, epoch ${epoch}, sequence ${sequence}`
}

function describeAsked({ api, body, topicName }: ProxiedRequest): readonly string[] {
  if (api === "Produce")
    return (body as RequestOf<"Produce">).topicData.flatMap((topic) =>
      topic.partitionData.map(
        ({ index, records }) =>
          `${topicName(topic)}-${index} (${readValidBatches(records).map(describeBatch).join("; ")})`,
      ),
    )
  if (!api.endsWith("OffsetCommit")) return []
  return (body as RequestOf<"OffsetCommit">).topics.flatMap((topic) =>
    topic.partitions.map((one) => `${topicName(topic)}-${one.partitionIndex}@${one.committedOffset}`),
  )
}

function describeOffsets({ api, response, topicName }: ProxiedRequest): readonly string[] {
  if (response && api === "Produce")
    return (response as KafkaResponses["Produce"]).responses.flatMap((topic) =>
      topic.partitionResponses.flatMap((one) =>
        one.errorCode ? [] : `${topicName(topic)}-${one.index}@${one.baseOffset}`,
      ),
    )
  if (!response || api !== "Fetch") return []
  return (response as KafkaResponses["Fetch"]).responses.flatMap((topic) =>
    topic.partitions.flatMap(({ partitionIndex, records }) => {
      const batches = readValidBatches(records)
      return batches[0]
        ? `${topicName(topic)}-${partitionIndex}@${batches[0].firstOffset}..${batches.at(-1)?.lastOffset}`
        : []
    }),
  )
}

/** Writes one line for a request and its response, unless it is an empty fetch, and notes the client library. */
export function logRequest(log: Pick<RunLog, "request" | "clients">, request: ProxiedRequest, fate?: string): void {
  const { api, version, body, response, listener, broker, clientId } = request
  if (body.clientSoftwareName) log.clients.add(`${body.clientSoftwareName} ${body.clientSoftwareVersion}`)
  else if (log.clients.size === 0 && api !== "ApiVersions") log.clients.add(`client.id ${clientId}`)
  const error = findError(response)
  const offsets = describeOffsets(request)
  if (api === "Fetch" && offsets.length === 0 && !error && !fate) return
  const asked = [`${api} v${version}`, ...describeFields(body), ...describeAsked(request)].join(" ")
  const result = response && [error ?? "ok", ...(error ? [] : describeFields(response)), ...offsets].join(" ")
  log.request(`broker ${broker}`, `${listener}: ${asked} → ${[result, fate].filter(Boolean).join(", but ")}`)
}
