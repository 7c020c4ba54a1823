import { errorCode, errorName } from "../../../tools/wire/kafka/errors.ts"
import type { Api } from "../../../tools/wire/kafka/messages.ts"
import { type EditableRequest, type EditableResponse, editResponse, type FilterHook } from "../server-mutant.ts"

/** The partitions of all topics in a fetch, in ListOffsets, in its response, and in the response to Metadata. */
export const fetchRequestPartitions = ({ topics }: EditableRequest<"Fetch">) =>
  topics.flatMap((topic) => topic.partitions)
export const offsetRequestPartitions = ({ topics }: EditableRequest<"ListOffsets">) =>
  topics.flatMap((topic) => topic.partitions)
export const offsetResponsePartitions = ({ topics }: EditableResponse<"ListOffsets">) =>
  topics.flatMap((topic) => topic.partitions)
export const metadataPartitions = ({ topics }: EditableResponse<"Metadata">) =>
  topics.flatMap((topic) => topic.partitions)

/** Puts another error, or with "NONE" a success, in place of an error anywhere in a response. */
export function swapError<A extends Api>(from: string, to: string): FilterHook<A> {
  const swap = (value: unknown): void => {
    if (typeof value !== "object" || value === null || Buffer.isBuffer(value)) return
    if ("errorCode" in value && errorName(Number(value.errorCode)) === from)
      value.errorCode = to === "NONE" ? 0 : errorCode(to as Parameters<typeof errorCode>[0])
    for (const inner of Object.values(value)) swap(inner)
  }
  return editResponse<A>(swap)
}
