import type { PartitionName } from "../model/broker/ids.ts"
import { indexOf, partitionName, topicOf } from "../model/broker/names.ts"
import type { ConsumerCodec } from "../model/groups/coordinator/operation.ts"
import { groupBy } from "../support/collections.ts"
import { ByteReader, ByteWriter } from "../wire/bytes.ts"
import { Garbled, Room } from "../wire/garbled.ts"
import { readStruct, writeStruct } from "../wire/kafka/codec.ts"
import { array, bytes, type Fields, int32, type StructOf, string, structs } from "../wire/kafka/fields.ts"

const partitions = structs({ topic: string, partitions: array(int32) })
const subscription = {
  topics: array(string),
  userData: bytes.nullable(),
  owned: partitions.since(1),
  generation: int32.since(2),
  rackId: string.nullable().since(3),
}
const assignment = { assigned: partitions, userData: bytes.nullable() }

/** The model keeps the metadata of classic members as text, with one character for each byte. */
export const opaque = (metadata: Buffer): string => metadata.toString("latin1")
export const opaqueBytes = (text = ""): Buffer => Buffer.from(text, "latin1")

/** Later versions only add fields at the end. */
const newest = 3

/** Null for bytes that are something else. */
function read<Given extends Fields>(
  fields: Given,
  text: string,
  last = newest,
): (StructOf<Given> & { readonly version: number }) | null {
  const from = new ByteReader(opaqueBytes(text))
  try {
    const given = from.number("int16")
    const version = last === 0 ? 0 : Math.min(given, last)
    if (version < 0) return null
    return {
      ...(readStruct(from, fields, { version, isFlexible: false, room: new Room(4) }) as StructOf<Given>),
      version,
    }
  } catch (error) {
    if (error instanceof Garbled) return null
    throw error
  }
}

const namesIn = (topics: typeof partitions.fallback): readonly PartitionName[] =>
  topics.flatMap(({ topic, partitions }) => partitions.map((index) => partitionName(topic, index)))

/** Partitions as the protocol lists them. */
export const byTopic = (names: readonly PartitionName[]): typeof partitions.fallback =>
  [...groupBy(names, topicOf)].map(([topic, own]) => ({ topic, partitions: own.map(indexOf).sort((a, b) => a - b) }))

/** The partitions in the assignment of a classic member, if it is one of a consumer. */
export const assignedIn = (text: string): readonly PartitionName[] => namesIn(read(assignment, text)?.assigned ?? [])

/** ConsumerProtocolSubscription and ConsumerProtocolAssignment. */
export const consumerCodec: ConsumerCodec = {
  subscriptionOf(metadata, version) {
    const found = read(subscription, metadata, version)
    return found && { ...found, owned: namesIn(found.owned) }
  },
  partitionsOf(text) {
    if (text === "") return []
    const found = read(assignment, text)
    return found === null || found.userData?.length ? null : namesIn(found.assigned)
  },
  assignmentOf(names, metadata = "") {
    const to = new ByteWriter().number("int16", read({}, metadata)?.version ?? 0)
    writeStruct(to, assignment, { assigned: byTopic(names) }, { version: 0, isFlexible: false })
    return opaque(to.done())
  },
}
