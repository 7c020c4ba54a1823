import { isDeepStrictEqual } from "node:util"
import type { MessageStruct } from "../../tools/wire/kafka/codec.ts"
import { uuid } from "../../tools/wire/kafka/fields.ts"
import { readBatches } from "../../tools/wire/kafka/records.ts"
import type { ResponseDifference } from "./exchange.ts"
import { type IdMapping, isId } from "./ids.ts"

/** The fields that tell the entries of a list apart. The first that has a value names the entry. */
const keyFields = [
  "name",
  "topic",
  "topicName",
  "topicId",
  "partition",
  "partitionIndex",
  "index",
  "resourceName",
  "partitionId",
  "apiKey",
  "groupId",
  "memberId",
  "transactionalId",
  "key",
  "firstOffset",
  "producerId",
]

const isStruct = (value: unknown): value is MessageStruct =>
  typeof value === "object" && value !== null && !Buffer.isBuffer(value)

/** Kafka shuffles the results of DeleteTopics, which can have one name several times. */
function sortResults(results: unknown): readonly MessageStruct[] {
  const idRank = ({ topicId }: MessageStruct): number => (topicId === uuid.fallback ? 1 : 0)
  return (results as MessageStruct[]).toSorted(
    (a, b) => Number(a.errorCode) - Number(b.errorCode) || idRank(a) - idRank(b),
  )
}

/** Compares every field of two responses. `isForeign` tells the names that other runs have left on Kafka. */
export function findDifferences(
  responses: ResponseDifference,
  ids: IdMapping,
  isForeign: (name: string) => boolean,
): ResponseDifference[] {
  function compare(path: string, field: string, kafka: unknown, served: unknown): ResponseDifference[] {
    if (field === "records" && Buffer.isBuffer(kafka) && Buffer.isBuffer(served))
      return [
        ...compareLists(path, readBatches(kafka), readBatches(served)),
        ...compare(`${path}.size`, "", kafka.length, served.length),
      ]
    if (path === "DeleteTopics.responses") return compareLists(path, sortResults(kafka), sortResults(served))
    if (Array.isArray(kafka) && Array.isArray(served)) return compareLists(path, kafka, served)
    if (isStruct(kafka) && isStruct(served)) {
      // Different errors explain the other differences of an entry.
      const names = kafka.errorCode === served.errorCode ? Object.keys(kafka) : ["errorCode"]
      return names.flatMap((name) => compare(`${path}.${name}`, name, kafka[name], served[name]))
    }
    const isSame = isId(field) ? ids.match(kafka, served) : isDeepStrictEqual(kafka, served)
    return isSame ? [] : [{ path, kafka, served }]
  }

  function compareLists(path: string, kafka: readonly unknown[], served: readonly unknown[]): ResponseDifference[] {
    const theirs = indexByKey("kafka", kafka)
    const ours = indexByKey("served", served)
    const keys = [...new Set([...theirs.keys(), ...ours.keys()])]
    const order = {
      path: `${path}.order`,
      kafka: keys.filter((key) => theirs.has(key) && ours.has(key)),
      served: [...ours.keys()].filter((key) => theirs.has(key)),
    }
    return [
      ...keys.flatMap((key) => compare(`${path}[${key}]`, "", theirs.get(key), ours.get(key))),
      ...(isDeepStrictEqual(order.kafka, order.served) ? [] : [order]),
    ]
  }

  function indexByKey(side: "kafka" | "served", entries: readonly unknown[]): Map<string, unknown> {
    const keyOf = (entry: MessageStruct): unknown =>
      keyFields
        .map((field) => (isId(field) ? ids.known(side, entry[field]) : entry[field]))
        .find((value) => (value ?? "") !== "")
    const found = new Map<string, unknown>()
    for (const entry of entries) {
      let key = `${(isStruct(entry) ? keyOf(entry) : entry) ?? ""}`
      while (found.has(key)) key += "'"
      if (!isForeign(key)) found.set(key, entry)
    }
    return found
  }

  return compare(responses.path, "", responses.kafka, responses.served)
}
