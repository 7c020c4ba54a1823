import { ByteReader, ByteWriter } from "../bytes.ts"
import { adminApis } from "./apis/admin.ts"
import { groupApis } from "./apis/groups.ts"
import { logApis } from "./apis/logs.ts"
import { metadataApis } from "./apis/metadata.ts"
import { transactionApis } from "./apis/transactions.ts"
import { type Encoding, readStruct, type Struct, writeStruct } from "./codec.ts"
import type { StructOf } from "./fields.ts"

export const apis = { ...logApis, ...metadataApis, ...adminApis, ...groupApis, ...transactionApis }

export type Api = keyof typeof apis

/** A value of which each field may be left out. */
type Sparse<Value> = Value extends Buffer | bigint | string | number | boolean | null
  ? Value
  : Value extends readonly (infer Item)[]
    ? readonly Sparse<Item>[]
    : { readonly [name in keyof Value]?: Sparse<Value[name]> }

export type Requests = { readonly [api in Api]: Sparse<StructOf<(typeof apis)[api]["request"]>> }
export type Answers = { readonly [api in Api]: StructOf<(typeof apis)[api]["answer"]> }

/** Only `DescribeTopicPartitions` shows the eligible leader replicas. */
export type PartitionMetadata = Answers["Metadata"]["topics"][number]["partitions"][number] & {
  readonly eligibleLeaderReplicas?: readonly number[] | null
}

/** How a controller sees the quorum. Only the leader knows the voters. */
export type QuorumMetadata = Answers["DescribeQuorum"]["topics"][number]["partitions"][number]

export const clientId = "quorate"

function encodingOf(api: Api, version: number): Encoding {
  return { version, isFlexible: version >= apis[api].flexibleSince }
}

/** A request with its header. The answer will begin with the same `id`. */
export function writeRequest<A extends Api>(api: A, version: number, id: number, request: Requests[A]): Buffer {
  const encoding = encodingOf(api, version)
  const to = new ByteWriter()
    .number("int16", apis[api].key)
    .number("int16", version)
    .number("int32", id)
    .number("int16", clientId.length)
    .bytes(Buffer.from(clientId))
  if (encoding.isFlexible) writeStruct(to, {}, {}, encoding) // tags of the header
  writeStruct(to, apis[api].request, request as Struct, encoding)
  return to.done()
}

/** Reads the bytes that follow the id of an answer. */
export function readAnswer<A extends Api>(api: A, version: number, bytes: Buffer): Answers[A] {
  // The header of this answer has no tags, and a broker refuses an unknown version in version 0. So each client can read it.
  const isHandshake = api === "ApiVersions"
  const encoding = encodingOf(api, isHandshake && bytes.readInt16BE(0) !== 0 ? 0 : version)
  const from = new ByteReader(bytes)
  if (!isHandshake) readStruct(from, {}, encoding) // tags of the header
  return readStruct(from, apis[api].answer, encoding) as Answers[A]
}

/** The part of an answer for the one topic, or the one partition, that the request named. */
export function only<Item>(items: readonly Item[]): Item {
  const [item] = items
  if (item === undefined || items.length > 1) throw new Error(`Expected an answer with one entry, got ${items.length}.`)
  return item
}
