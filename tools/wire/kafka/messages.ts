/**
 * The table of all Kafka APIs that Quorate knows, the types of their messages, and the client's half of the encoding:
 * writing a request and reading a response. The server's half is in server-side.ts. The length that precedes each
 * message is not handled here.
 */
import { ByteReader, ByteWriter, readAll } from "../bytes.ts"
import { DecodeBudget, DecodeError, decodePart } from "../decode-error.ts"
import { adminApis } from "./apis/admin.ts"
import { clusterApis } from "./apis/cluster.ts"
import { groupAdminApis } from "./apis/group-admin.ts"
import { groupApis } from "./apis/groups.ts"
import { handshakeApis } from "./apis/handshake.ts"
import { logApis } from "./apis/logs.ts"
import { metadataApis } from "./apis/metadata.ts"
import { offsetApis } from "./apis/offsets.ts"
import { operatorApis } from "./apis/operators.ts"
import { rightsApis } from "./apis/rights.ts"
import { topicApis } from "./apis/topics.ts"
import { transactionApis } from "./apis/transactions.ts"
import {
  type DecodeContext,
  headerTags,
  type MessageEncoding,
  type MessageStruct,
  readStruct,
  writeStruct,
} from "./codec.ts"
import { type StructOf, struct } from "./fields.ts"

export const apis = {
  ...handshakeApis,
  ...metadataApis,
  ...logApis,
  ...topicApis,
  ...transactionApis,
  ...offsetApis,
  ...groupApis,
  ...groupAdminApis,
  ...clusterApis,
  ...adminApis,
  ...operatorApis,
  ...rightsApis,
}

export type Api = keyof typeof apis

/** A value of which each field may be left out. */
export type Sparse<Value> = Value extends Buffer | bigint | string | number | boolean | null
  ? Value
  : Value extends readonly (infer Item)[]
    ? readonly Sparse<Item>[]
    : { readonly [name in keyof Value]?: Sparse<Value[name]> }

export type KafkaRequests = { readonly [api in Api]: Sparse<StructOf<(typeof apis)[api]["request"]>> }
export type KafkaResponses = { readonly [api in Api]: StructOf<(typeof apis)[api]["response"]> }

/** Only `DescribeTopicPartitions` shows the eligible leader replicas. */
export type WirePartitionMetadata = KafkaResponses["Metadata"]["topics"][number]["partitions"][number] & {
  readonly eligibleLeaderReplicas?: readonly number[] | null
}

/** How a controller sees the quorum. Only the leader knows the voters. */
export type QuorumMetadata = KafkaResponses["DescribeQuorum"]["topics"][number]["partitions"][number]

/** The last versions that name topics, and that ask for one coordinator or one group. Later ones take ids or lists. */
export const namedVersions: { readonly [api in Api]?: number } = {
  Produce: 12,
  Fetch: 12,
  DeleteTopics: 5,
  FindCoordinator: 3,
  OffsetCommit: 9,
  OffsetFetch: 7,
  TxnOffsetCommit: 5,
}

export const clientId = "quorate"

export function encodingOf(api: Api, version: number): MessageEncoding {
  return { version, isFlexible: version >= apis[api].flexibleSince }
}

/** A request with its header. The response will begin with the same `id`. */
export function writeRequest<A extends Api>(api: A, version: number, id: number, request: KafkaRequests[A]): Buffer {
  const encoding = encodingOf(api, version)
  const to = new ByteWriter()
    .number("int16", apis[api].key)
    .number("int16", version)
    .number("int32", id)
    .number("int16", clientId.length)
    .bytes(Buffer.from(clientId))
  if (encoding.isFlexible) writeStruct(to, headerTags, {}, encoding)
  writeStruct(to, apis[api].request, request as MessageStruct, encoding)
  return to.done()
}

/** Enough for the metadata of some 250,000 partitions. */
const megabytesMax = 256

export const newDecodeContext = (api: Api, version: number, megabytes = megabytesMax): DecodeContext => ({
  version,
  isFlexible: version >= apis[api].flexibleSince,
  budget: new DecodeBudget(megabytes),
})

/**
 * Reads the bytes that follow the id of a response. Throws only `DecodeError`. With `onSurplus`, it ignores bytes after the last
 * field, as Kafka's clients do, and passes their number.
 */
export function readResponse<A extends Api>(
  api: A,
  version: number,
  bytes: Buffer,
  onSurplus?: (count: number) => void,
): KafkaResponses[A] {
  const reading = newDecodeContext(api, version)
  const read = (from: ByteReader): MessageStruct => {
    // The header of an ApiVersions response has no tags, so that every client can read it.
    if (api !== "ApiVersions") decodePart("header", () => readStruct(from, headerTags, reading))
    const response = readStruct(from, apis[api].response, reading)
    onSurplus?.(from.bytes(from.left).length)
    return response
  }
  const isRefusal = api === "ApiVersions" && bytes.length >= 2 && bytes.readInt16BE() !== 0
  return (isRefusal ? readRefusal(bytes) : readAll(bytes, read)) as KafkaResponses[A]
}

/** Kafka refuses a version of `ApiVersions` in version 0 (KIP-511). Other servers have other forms, which begin with the error too. */
function readRefusal(bytes: Buffer): MessageStruct {
  const { response } = apis.ApiVersions
  try {
    return readStruct(new ByteReader(bytes), response, newDecodeContext("ApiVersions", 0))
  } catch {
    return { ...struct(response).fallback, errorCode: bytes.readInt16BE() }
  }
}

/** The part of a response for the one topic, or the one partition, that the request named. */
export function only<Item>(items: readonly Item[]): Item {
  const [item] = items
  if (item === undefined || items.length > 1)
    throw new DecodeError(`expected a response with one entry, found ${items.length}`)
  return item
}
