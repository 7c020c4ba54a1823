import type { PartitionName } from "../model/broker/ids.ts"
import { indexOf, partitionName, topicOf } from "../model/broker/names.ts"
import type { ConsumerCodec } from "../model/groups/coordinator/operation.ts"
import { groupedBy } from "../support/collections.ts"
import { ByteReader, ByteWriter } from "../wire/bytes.ts"
import { Room } from "../wire/garbled.ts"
import { readStruct, writeStruct } from "../wire/kafka/codec.ts"
import { array, bytes, type Fields, int32, type StructOf, string, structs } from "../wire/kafka/fields.ts"

const partitions = structs({ topic: string, partitions: array(int32) })
const subscription = { topics: array(string), userData: bytes.nullable(), owned: partitions.since(1) }
const assignment = { assigned: partitions, userData: bytes.nullable() }

/** The model keeps the metadata of classic members as text, with one character for each byte. */
export const opaque = (metadata: Buffer): string => metadata.toString("latin1")
export const opaqueBytes = (text = ""): Buffer => Buffer.from(text, "latin1")

/** Later versions only add fields at the end. */
function read<Given extends Fields>(fields: Given, text: string): StructOf<Given> {
  const from = new ByteReader(opaqueBytes(text))
  return readStruct(from, fields, {
    version: from.number("int16") > 0 ? 1 : 0,
    isFlexible: false,
    room: new Room(4),
  }) as StructOf<Given>
}

const namesIn = (topics: typeof partitions.fallback): readonly PartitionName[] =>
  topics.flatMap(({ topic, partitions }) => partitions.map((index) => partitionName(topic, index)))

/** Partitions as the protocol lists them. */
export const byTopic = (names: readonly PartitionName[]): typeof partitions.fallback =>
  [...groupedBy(names, topicOf)].map(([topic, own]) => ({ topic, partitions: own.map(indexOf).sort((a, b) => a - b) }))

/** ConsumerProtocolSubscription and ConsumerProtocolAssignment. Reading throws `Garbled`. */
export const consumerCodec: ConsumerCodec = {
  subscriptionOf(metadata) {
    const { topics, owned } = read(subscription, metadata)
    return { topics, owned: namesIn(owned) }
  },
  partitionsOf: (text) => (text === "" ? [] : namesIn(read(assignment, text).assigned)),
  assignmentOf(names) {
    const to = new ByteWriter().number("int16", 0)
    writeStruct(to, assignment, { assigned: byTopic(names) }, { version: 0, isFlexible: false })
    return opaque(to.done())
  },
}
