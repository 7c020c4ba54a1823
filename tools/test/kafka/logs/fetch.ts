// Translates the model's fetches into Fetch requests, and their responses back.

import type { StrictResponse } from "../../../strict/core/exchange.ts"
import type {
  StrictFetchPosition,
  StrictFetchRequest,
  StrictFetchResponse,
} from "../../../strict/kafka/operations/logs.ts"
import { errorName } from "../../../wire/kafka/errors.ts"
import { isolationLevels } from "../../../wire/kafka/field-codes.ts"
import { type KafkaRequests, type KafkaResponses, namedVersions } from "../../../wire/kafka/messages.ts"
import { magicOf } from "../../../wire/kafka/records.ts"
import { BlockedError, NotOfferedError } from "../../server.ts"
import type { KafkaCalls } from "../calls.ts"
import type { KafkaRunLink, KafkaSendOptions } from "../link.ts"
import { toRejection } from "../refusal.ts"
import { consume } from "./records.ts"
import { findPartition, newestUsableVersion, sendToLeaders, topicIdOf } from "./routing.ts"

export type TestFetchOptions = Omit<StrictFetchRequest, keyof StrictFetchPosition>

/** A byte limit of 8 MiB, which is more than all records of a run take. */
const noLimit = 1 << 23

/** The versions that can carry a fetch. Version 3 added `maxBytes`, 4 the isolation level, 10 zstd, and 13 topic ids. */
export function selectVersions(
  link: KafkaRunLink,
  { minVersion = 0, maxBytes, isolation, topicId, wait }: TestFetchOptions,
): KafkaSendOptions {
  const minVersions = [
    minVersion,
    maxBytes === undefined ? 0 : 3,
    isolation === "read_committed" ? 4 : 0,
    link.hasZstd ? 10 : 0,
    topicId === undefined ? 0 : (namedVersions.Fetch ?? 0) + 1,
  ]
  return { minVersion: Math.max(...minVersions), maxVersion: newestUsableVersion(link, "Fetch"), waits: wait }
}

export function buildRequest(
  link: KafkaRunLink,
  positions: readonly StrictFetchPosition[],
  options: TestFetchOptions,
): KafkaRequests["Fetch"] {
  const { wait, maxBytes = noLimit, isolation, topicId = topicIdOf(link) ?? "" } = options
  const partitions = positions.map(({ partition, offset }) => ({
    partition,
    fetchOffset: offset,
    partitionMaxBytes: maxBytes,
  }))
  const topics = partitions.length === 0 ? [] : [{ topic: link.topic, topicId, partitions }]
  return { maxWaitMs: wait, minBytes: 1, maxBytes, isolationLevel: isolationLevels[isolation], topics }
}

/** The errors of a broker whose settings keep it from converting its batches for an old version. */
const noConversion = ["UNSUPPORTED_VERSION", "UNSUPPORTED_COMPRESSION_TYPE"]

/** Above its quota, a fetch gets a response without partitions. Version 0 does not say why. */
export function refuseThrottled(
  link: KafkaRunLink,
  { responses, throttleTimeMs }: KafkaResponses["Fetch"],
  version: number,
): void {
  if (responses.length > 0) return
  const isLimited =
    version === 0 &&
    ["consumer_byte_rate", "request_percentage"].some((quota) =>
      link.brokers.constraints.settings.blame(quota, Boolean, ""),
    )
  if (throttleTimeMs > 0 || isLimited)
    throw new BlockedError("a quota emptied the response to a fetch", { isHarmless: true })
}

export function readResult(
  link: KafkaRunLink,
  response: KafkaResponses["Fetch"],
  fetch: StrictFetchRequest,
  version: number,
): StrictResponse<StrictFetchResponse> {
  if (response.errorCode !== 0) return { error: errorName(response.errorCode) }
  refuseThrottled(link, response, version)
  const parts = response.responses.flatMap(({ partitions }) => partitions)
  const part = findPartition(fetch.partition, parts, ({ partitionIndex }) => partitionIndex)
  const refused = toRejection(part.errorCode)
  if (version < 10 && noConversion.includes(refused?.error ?? "")) throw new NotOfferedError("Fetch")
  return (
    refused ?? {
      ...consume(link, part, fetch, magicOf("Fetch", version)),
      highWatermark: part.highWatermark,
      ...(version >= 4 && { lastStableOffset: part.lastStableOffset }),
      ...(version >= 5 && { logStart: part.logStartOffset }),
    }
  )
}

export async function fetchOne(
  link: KafkaRunLink,
  fetch: StrictFetchRequest,
  channel?: string,
): Promise<StrictResponse<StrictFetchResponse>> {
  const sendOptions = { ...selectVersions(link, fetch), channel }
  const version = link.version("Fetch", sendOptions)
  const response = await link.call(
    link.leader(fetch.partition),
    "Fetch",
    buildRequest(link, [fetch], fetch),
    sendOptions,
  )
  return readResult(link, response, fetch, version)
}

export const createFetchCalls = (link: KafkaRunLink): KafkaCalls<"fetch" | "fetchFromSeveral"> => ({
  fetch: (fetch) => fetchOne(link, fetch),

  fetchFromSeveral: async ({ positions }) => ({
    results: await sendToLeaders(link, positions, async (leader, own) => {
      const options = { isolation: "read_uncommitted", wait: 10 } as const
      const sendOptions = selectVersions(link, options)
      const response = await link.call(leader, "Fetch", buildRequest(link, own, options), sendOptions)
      const results = own.map((position) =>
        readResult(link, response, { ...position, ...options }, link.version("Fetch", sendOptions)),
      )
      return results.map((result) => result.error ?? result.records ?? [])
    }),
  }),
})
