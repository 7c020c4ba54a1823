import type { Answer } from "../../../../oracle/strict/core/exchange.ts"
import type { Batch, Produce } from "../../../../oracle/strict/kafka/operations/logs.ts"
import { type Answers, only, type Requests } from "../../../../wire/kafka/messages.ts"
import { newBatch } from "../../../../wire/kafka/records/batch.ts"
import { magicOf, writeBatches } from "../../../../wire/kafka/records.ts"
import { NotOffered } from "../../server.ts"
import type { Calls } from "../calls.ts"
import type { Link, Sending } from "../link.ts"
import { isNotYet, refusal } from "../refusal.ts"
import { isLarge, wireRecord } from "./records.ts"
import { atLeaders, newestFor, partFor, topicIdOf } from "./routing.ts"

type Result = Answer<{ readonly offset: number }>

type How = Omit<Produce, keyof Batch>

/** The versions that can carry some batches. */
function versionsFor(link: Link, batches: readonly Batch[], how: How): Sending {
  const records = batches.flatMap((batch) => batch.records)
  const hasTimes = records.every(({ time }) => time !== null)
  // Kafka 4 has dropped the old formats. It still lists the versions of Produce that carry them, and refuses those.
  const [oldestFetch = 0] = link.brokers.offer.versions.Fetch ?? []
  const needsBatch = oldestFetch >= 4 || how.producer !== undefined || records.some(({ headers }) => headers.length > 0)
  return {
    minVersion: Math.max(how.minVersion ?? 0, hasTimes ? 2 : 0, needsBatch ? 3 : 0, how.compression === "zstd" ? 7 : 0),
    maxVersion: Math.min(how.maxVersion ?? Number.POSITIVE_INFINITY, hasTimes ? newestFor(link, "Produce") : 1),
  }
}

function bytesOf(link: Link, { records }: Batch, how: How, version: number): Buffer {
  const { compression = "none", producer, transactionalId, hasWrongChecksum } = how
  const magic = magicOf("Produce", version)
  const batch = newBatch(
    records.map((record) => wireRecord(link, record)),
    {
      magic,
      compression,
      kind: transactionalId === undefined ? "plain" : "transactional",
      ...(producer && { producer: { ...producer, id: BigInt(producer.id) } }),
    },
  )
  const bytes = writeBatches([batch])
  const checksumAt = magic === 2 ? 17 : 12
  if (hasWrongChecksum === true) bytes.writeUInt8(bytes.readUInt8(checksumAt) ^ 1, checksumAt)
  return bytes
}

function requestFor(link: Link, batches: readonly Batch[], how: How, version: number): Requests["Produce"] {
  link.require("records")
  if (batches.some(({ records }) => records.some(isLarge))) link.require("largeRecords")
  link.hasZstd ||= how.compression === "zstd"
  const partitionData = batches.map((batch) => ({
    index: batch.partition,
    records: bytesOf(link, batch, how, version),
  }))
  return {
    transactionalId: how.transactionalId === undefined ? null : link.named(how.transactionalId),
    acks: how.acks === "all" ? -1 : Number(how.acks),
    timeoutMs: link.brokers.timeout,
    topicData: [{ name: link.topic, topicId: topicIdOf(link) ?? "", partitionData }],
  }
}

function resultIn({ responses }: Answers["Produce"], { partition }: Batch): Result {
  const parts = responses.flatMap(({ partitionResponses }) => partitionResponses)
  const { errorCode, baseOffset } = partFor(partition, parts, ({ index }) => index)
  return refusal(errorCode) ?? { offset: baseOffset }
}

/** Like Kafka 4, a server may list the versions that carry the old formats, and refuse them. */
const noOldFormats = ["UNSUPPORTED_VERSION", "UNSUPPORTED_FOR_MESSAGE_FORMAT"]

async function send(link: Link, broker: number, batches: readonly Batch[], how: How): Promise<readonly Result[]> {
  const sending = versionsFor(link, batches, how)
  const version = link.version("Produce", sending)
  const answer = await link.call(broker, "Produce", requestFor(link, batches, how, version), sending)
  const results = batches.map((batch) => resultIn(answer, batch))
  if (version < 3 && results.every(({ error = "" }) => noOldFormats.includes(error))) throw new NotOffered("Produce")
  return results
}

/** Sends a write on a connection of its own, and reads no response. Returns whether one came, unless the connection is cut. */
async function sendOnly(link: Link, broker: number, write: Produce): Promise<{ readonly answered?: boolean }> {
  // Without a response, a refusal of the old formats would look like a lost record.
  const minVersion = Math.max(3, write.minVersion ?? 0)
  const version = link.version("Produce", versionsFor(link, [write], { ...write, minVersion }))
  const request = requestFor(link, [write], write, version)
  const connection = await link.connection(broker, "unanswered")
  link.note("Produce", version)
  if (write.isCut === true) {
    await connection.call("Produce", request, { version, timeout: 0 })
    return {}
  }
  connection.sendOnly("Produce", request, { version })
  // A broker answers in order, so a response to the write would come before this one.
  const next = await connection.call("ApiVersions", {}, { maxVersion: 2 })
  const answered = connection.trouble?.kind === "answeredSendOnly"
  if (typeof next === "string" && !answered)
    throw link.lines.silence(connection, `the request after Produce v${version}`)
  return { answered }
}

export const produceCalls = (link: Link): Calls<"produce" | "produceToSeveral"> => ({
  async produce(write) {
    const leader = link.leader(write.partition)
    const broker = write.avoidsLeader === true ? (link.brokers.ids.find((id) => id !== leader) ?? leader) : leader
    if (write.acks === "0" || write.isCut === true) return sendOnly(link, broker, write)
    const ask = async (): Promise<Result> => only(await send(link, broker, [write], write))
    return link.until(ask, (answer) => !isNotYet(answer))
  },

  produceToSeveral: async ({ batches }) => ({
    results: await atLeaders(link, batches, async (leader, own) => {
      const results = await send(link, leader, own, { acks: "all" })
      return results.map((result) => result.error ?? result.offset ?? -1)
    }),
  }),
})
