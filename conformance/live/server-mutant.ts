import type { Socket } from "node:net"
import type { StructOf } from "../../tools/wire/kafka/fields.ts"
import type { Api, apis, KafkaRequests, KafkaResponses, Sparse } from "../../tools/wire/kafka/messages.ts"
import { isData, type WireBatch, type WireRecord } from "../../tools/wire/kafka/records/batch.ts"
import { readBatches, writeBatches } from "../../tools/wire/kafka/records.ts"

type Editable<Value> = Value extends Buffer | bigint | string | number | boolean | null
  ? Value
  : { -readonly [name in keyof Value]: Editable<Value[name]> }

export type EditableRequest<A extends Api> = Editable<StructOf<(typeof apis)[A]["request"]>>
export type EditableResponse<A extends Api> = Editable<KafkaResponses[A]>

/** A request on its way through the filter. Where its version has only the id of a topic, the filter adds the name, also in responses. */
export interface InterceptedRequest<A extends Api> {
  readonly version: number
  readonly request: EditableRequest<A>
  /** Sends the request to the broker as it is now. With acks=0, the response is empty. */
  forward(): Promise<EditableResponse<A>>
  /** Sends another request to the broker, in the newest version that names topics. */
  ask<Other extends Api>(api: Other, request: KafkaRequests[Other]): Promise<EditableResponse<Other>>
  /** The connection of the client. */
  readonly socket: Socket
  /** A response to this request as it lies on the wire, with its length and its id. */
  bytesOf(response: Sparse<KafkaResponses[A]>): Buffer
}

/** A field that is left out gets its fallback. A `Buffer` is sent as it is. A write that still has acks=0 gets no response. */
export type HookResponse<A extends Api> = Sparse<KafkaResponses[A]> | Buffer | "silence" | "close"

export type FilterHook<A extends Api> = (passing: InterceptedRequest<A>) => HookResponse<A> | Promise<HookResponse<A>>

/** A request without a hook passes unchanged. */
export type FilterHooks = { readonly [api in Api]?: FilterHook<api> }

/** A real broker with one bug, which a filter in front of it adds. */
export interface ServerMutant {
  /** The rule that must fail. */
  readonly rule: string
  /** Follows "a server that": "shows aborted records". */
  readonly wrong: string
  /** The features whose runs show it. By default that of the rule. */
  readonly features?: readonly string[]
  /** Matches the last response in the report, if the rule can fail for other reasons too. */
  readonly shows?: RegExp
  /** Called once for each test, so it can make state for the hooks. All runs of a test share it, so keep it by topic or group. */
  hooks(): FilterHooks
}

/** A hook that changes a request in place, and forwards it. */
export function editRequest<A extends Api>(
  edit: (request: EditableRequest<A>, passing: InterceptedRequest<A>) => unknown,
): FilterHook<A> {
  return async (passing) => {
    await edit(passing.request, passing)
    return (await passing.forward()) as HookResponse<A>
  }
}

/** A hook that forwards a request, and changes its response in place. */
export function editResponse<A extends Api>(
  edit: (response: EditableResponse<A>, passing: InterceptedRequest<A>) => unknown,
): FilterHook<A> {
  return async (passing) => {
    const response = await passing.forward()
    await edit(response, passing)
    return response as HookResponse<A>
  }
}

/** The partitions of all topics in a write, in its response, and in the response to a fetch. */
export const writtenPartitions = ({ topicData }: EditableRequest<"Produce">) =>
  topicData.flatMap((topic) => topic.partitionData)
export const acknowledgedPartitions = ({ responses }: EditableResponse<"Produce">) =>
  responses.flatMap((topic) => topic.partitionResponses)
export const fetchedPartitions = ({ responses }: EditableResponse<"Fetch">) =>
  responses.flatMap((topic) => topic.partitions)

type WithRecords = readonly { records: Buffer | null }[]

/** Replaces each batch of some partitions with none, one or several. They get right lengths and CRCs. */
export function editBatches(
  partitions: WithRecords,
  edit: (batch: WireBatch) => WireBatch | readonly WireBatch[],
): void {
  for (const partition of partitions) partition.records = writeBatches(readBatches(partition.records).flatMap(edit))
}

/** The same for each record that is no marker. */
export function editRecords(
  partitions: WithRecords,
  edit: (record: WireRecord) => WireRecord | readonly WireRecord[],
): void {
  editBatches(partitions, (batch) => (isData(batch) ? { ...batch, records: batch.records.flatMap(edit) } : batch))
}
