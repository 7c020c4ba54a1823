// Encodes and decodes the subscriptions and assignments that classic consumers put into JoinGroup and SyncGroup.

import type { PartitionName } from "../../src/model/broker/ids.ts"
import { indexOf, partitionName, topicOf } from "../../src/model/broker/names.ts"
import type { ConsumerCodec } from "../../src/model/groups/coordinator/operation.ts"
import { groupBy } from "../../src/support/collections.ts"
import { ByteReader, ByteWriter } from "../wire/bytes.ts"
import { DecodeBudget, DecodeError } from "../wire/decode-error.ts"
import { readStruct, writeStruct } from "../wire/kafka/codec.ts"
import { array, bytes, int32, type StructOf, string, structs, type WireFields } from "../wire/kafka/fields.ts"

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
export const toOpaqueText = (metadata: Buffer): string => metadata.toString("latin1")
export const fromOpaqueText = (text = ""): Buffer => Buffer.from(text, "latin1")

/** Later versions only add fields at the end. */
const newest = 3

/** Decodes the fields up to version `last`. Returns null for bytes that are something else. */
function read<Given extends WireFields>(
  fields: Given,
  text: string,
  last = newest,
): (StructOf<Given> & { readonly version: number }) | null {
  const from = new ByteReader(fromOpaqueText(text))
  try {
    const given = from.number("int16")
    // A caller that wants only the fields of version 0 accepts any stated version, even a negative one.
    const version = last === 0 ? 0 : Math.min(given, last)
    if (version < 0) return null
    return {
      ...(readStruct(from, fields, { version, isFlexible: false, budget: new DecodeBudget(4) }) as StructOf<Given>),
      version,
    }
  } catch (error) {
    if (error instanceof DecodeError) return null
    throw error
  }
}

const toPartitionNames = (topics: typeof partitions.fallback): readonly PartitionName[] =>
  topics.flatMap(({ topic, partitions }) => partitions.map((index) => partitionName(topic, index)))

/** Partitions as the protocol lists them. */
export const groupByTopic = (names: readonly PartitionName[]): typeof partitions.fallback =>
  [...groupBy(names, topicOf)].map(([topic, own]) => ({ topic, partitions: own.map(indexOf).sort((a, b) => a - b) }))

/** The partitions in the assignment of a classic member, if it is one of a consumer. */
export const decodeAssignment = (text: string): readonly PartitionName[] =>
  toPartitionNames(read(assignment, text)?.assigned ?? [])

/** ConsumerProtocolSubscription and ConsumerProtocolAssignment. */
export const consumerCodec: ConsumerCodec = {
  subscriptionOf(metadata, version) {
    const found = read(subscription, metadata, version)
    return found && { ...found, owned: toPartitionNames(found.owned) }
  },
  partitionsOf(text) {
    if (text === "") return []
    const found = read(assignment, text)
    // An upgrade of the group to KIP-848 would lose an assignor's own data, so an assignment with such data counts as unreadable.
    return found === null || found.userData?.length ? null : toPartitionNames(found.assigned)
  },
  assignmentOf(names, metadata = "") {
    // The assignment states the version of the member's subscription. Its fields are the same in all versions.
    const to = new ByteWriter().number("int16", read({}, metadata)?.version ?? 0)
    writeStruct(to, assignment, { assigned: groupByTopic(names) }, { version: 0, isFlexible: false })
    return toOpaqueText(to.done())
  },
}
