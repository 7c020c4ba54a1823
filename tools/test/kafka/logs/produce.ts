// Translates the model's writes into Produce requests, in a version that can carry their batch format.

import type { StrictResponse } from "../../../strict/core/exchange.ts"
import type { StrictBatch, StrictProduceRequest } from "../../../strict/kafka/operations/logs.ts"
import { type KafkaRequests, type KafkaResponses, only } from "../../../wire/kafka/messages.ts"
import { newBatch } from "../../../wire/kafka/records/batch.ts"
import { magicOf, writeBatches } from "../../../wire/kafka/records.ts"
import { NotOfferedError } from "../../server.ts"
import type { KafkaCalls } from "../calls.ts"
import type { KafkaRunLink, KafkaSendOptions } from "../link.ts"
import { isRetriable, toRejection } from "../refusal.ts"
import { isLarge, toWireRecord } from "./records.ts"
import { findPartition, newestUsableVersion, sendToLeaders, topicIdOf } from "./routing.ts"

type Result = StrictResponse<{ readonly offset: number }>

type ProduceCallOptions = Omit<StrictProduceRequest, keyof StrictBatch>

/**
 * The versions that can carry some batches. Version 2 added timestamps, 3 the record batch with headers and producer
 * ids, and 7 zstd. Records without a time need version 0 or 1.
 */
function selectVersions(
  link: KafkaRunLink,
  batches: readonly StrictBatch[],
  options: ProduceCallOptions,
): KafkaSendOptions {
  const records = batches.flatMap((batch) => batch.records)
  const hasTimes = records.every(({ time }) => time !== null)
  // Kafka 4 has dropped the old formats. It still lists the versions of Produce that carry them, and refuses those.
  const [oldestFetch = 0] = link.brokers.offer.versions.Fetch ?? []
  const needsBatch =
    oldestFetch >= 4 || options.producer !== undefined || records.some(({ headers }) => headers.length > 0)
  return {
    minVersion: Math.max(
      options.minVersion ?? 0,
      hasTimes ? 2 : 0,
      needsBatch ? 3 : 0,
      options.compression === "zstd" ? 7 : 0,
    ),
    maxVersion: Math.min(
      options.maxVersion ?? Number.POSITIVE_INFINITY,
      hasTimes ? newestUsableVersion(link, "Produce") : 1,
    ),
  }
}

function encode(link: KafkaRunLink, { records }: StrictBatch, options: ProduceCallOptions, version: number): Buffer {
  const { compression = "none", producer, transactionalId, hasWrongChecksum } = options
  const magic = magicOf("Produce", version)
  const batch = newBatch(
    records.map((record) => toWireRecord(link, record)),
    {
      magic,
      compression,
      kind: transactionalId === undefined ? "plain" : "transactional",
      ...(producer && { producer: { ...producer, id: BigInt(producer.id) } }),
    },
  )
  const bytes = writeBatches([batch])
  // The position of the CRC in a record batch, or in a message of the old formats.
  const checksumAt = magic === 2 ? 17 : 12
  if (hasWrongChecksum === true) bytes.writeUInt8(bytes.readUInt8(checksumAt) ^ 1, checksumAt)
  return bytes
}

function buildRequest(
  link: KafkaRunLink,
  batches: readonly StrictBatch[],
  options: ProduceCallOptions,
  version: number,
): KafkaRequests["Produce"] {
  link.require("records")
  if (batches.some(({ records }) => records.some(isLarge))) link.require("largeRecords")
  link.hasZstd ||= options.compression === "zstd"
  const partitionData = batches.map((batch) => ({
    index: batch.partition,
    records: encode(link, batch, options, version),
  }))
  return {
    transactionalId: options.transactionalId === undefined ? null : link.named(options.transactionalId),
    acks: options.acks === "all" ? -1 : Number(options.acks),
    timeoutMs: link.brokers.timeout,
    topicData: [{ name: link.topic, topicId: topicIdOf(link) ?? "", partitionData }],
  }
}

function readResult({ responses }: KafkaResponses["Produce"], { partition }: StrictBatch): Result {
  const parts = responses.flatMap(({ partitionResponses }) => partitionResponses)
  const { errorCode, baseOffset } = findPartition(partition, parts, ({ index }) => index)
  return toRejection(errorCode) ?? { offset: baseOffset }
}

/** Like Kafka 4, a server may list the versions that carry the old formats, and refuse them. */
const noOldFormats = ["UNSUPPORTED_VERSION", "UNSUPPORTED_FOR_MESSAGE_FORMAT"]

async function send(
  link: KafkaRunLink,
  broker: number,
  batches: readonly StrictBatch[],
  options: ProduceCallOptions,
): Promise<readonly Result[]> {
  const sendOptions = selectVersions(link, batches, options)
  const version = link.version("Produce", sendOptions)
  const response = await link.call(broker, "Produce", buildRequest(link, batches, options, version), sendOptions)
  const results = batches.map((batch) => readResult(response, batch))
  if (version < 3 && results.every(({ error = "" }) => noOldFormats.includes(error)))
    throw new NotOfferedError("Produce")
  return results
}

/**
 * Sends a write whose response is not read, on a connection of its own. With `isCut`, the client closes the connection
 * as soon as the request has left. Otherwise the write has acks=0, and `answered` says whether the broker wrongly
 * responded.
 */
async function sendOnly(
  link: KafkaRunLink,
  broker: number,
  write: StrictProduceRequest,
): Promise<{ readonly answered?: boolean }> {
  // Without a response, a refusal of the old formats would look like a lost record.
  const minVersion = Math.max(3, write.minVersion ?? 0)
  const version = link.version("Produce", selectVersions(link, [write], { ...write, minVersion }))
  const request = buildRequest(link, [write], write, version)
  const connection = await link.connection(broker, "unanswered")
  link.note("Produce", version)
  if (write.isCut === true) {
    await connection.call("Produce", request, { version, timeout: 0 })
    return {}
  }
  connection.sendOnly("Produce", request, { version })
  // A broker answers in order, so a response to the write would come before this one.
  const next = await connection.call("ApiVersions", {}, { maxVersion: 2 })
  const answered = connection.failure?.kind === "answeredSendOnly"
  if (typeof next === "string" && !answered)
    throw link.pool.explainNoResponse(connection, `the request after Produce v${version}`)
  return { answered }
}

export const createProduceCalls = (link: KafkaRunLink): KafkaCalls<"produce" | "produceToSeveral"> => ({
  async produce(write) {
    const leader = link.leader(write.partition)
    const broker = write.avoidsLeader === true ? (link.brokers.ids.find((id) => id !== leader) ?? leader) : leader
    if (write.acks === "0" || write.isCut === true) return sendOnly(link, broker, write)
    const ask = async (): Promise<Result> => only(await send(link, broker, [write], write))
    return link.until(ask, (response) => !isRetriable(response))
  },

  produceToSeveral: async ({ batches }) => ({
    results: await sendToLeaders(link, batches, async (leader, own) => {
      const results = await send(link, leader, own, { acks: "all" })
      return results.map((result) => result.error ?? result.offset ?? -1)
    }),
  }),
})
