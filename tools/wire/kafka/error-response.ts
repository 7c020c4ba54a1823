import { isRecord } from "../../../src/support/collections.ts"
import type { MessageStruct } from "./codec.ts"
import { errorName } from "./errors.ts"
import type { WireField, WireFields } from "./fields.ts"
import { type Api, apis } from "./messages.ts"
import type { ReceivedRequest } from "./server-side.ts"

/** The fields that say which part of the request an entry of the response is about. */
const identifies =
  /^(name|key|index|feature|topic(Id|Name)?|partition(Id|Index)?|resource(Type|Name)|(group|groupInstance|member|producer|transactional)Id)$/
const holdsError = /^(error|partitionError)Code$/

/** Where 0 would look like a result, or null would not be valid in each version. */
const noResult: MessageStruct = {
  baseOffset: -1,
  committedOffset: -1n,
  highWatermark: -1,
  lowWatermark: -1,
  nodeId: -1,
  port: -1,
  metadata: "",
  protocolName: "",
  records: Buffer.alloc(0),
}

/** Whether clients expect an error for the whole request or group, where its topics and partitions have error fields too. */
function isTopLevelError(api: Api, error: string): boolean {
  if (api === "Fetch") return error.includes("FETCH_SESSION")
  if (api === "Metadata") return error === "REBOOTSTRAP_REQUIRED"
  return !/TOPIC|LEADER|REPLICA|ELECTION|REASSIGNMENT|UNSTABLE_OFFSET/.test(error)
}

/**
 * The response that fails all parts of a request with one error. It follows from the API's fields: each list of results mirrors a
 * list of the request. Undefined if there is no place for the error, as in a Produce without partitions.
 */
export function buildErrorResponse(
  { api, version, request }: Omit<ReceivedRequest, "id">,
  code: number,
): MessageStruct | undefined {
  const present = (fields: WireFields) => Object.entries(fields).filter(([, field]) => field.isIn(version))
  const hasError = (fields: WireFields): boolean =>
    present(fields).some(([name, field]) => holdsError.test(name) || hasError(itemFields(field)))
  /** How many error fields have been set so far. */
  let places = 0

  /**
   * Builds one level of the response (`fields`) from the same level of the request (`asked`). Its list gets an entry
   * for each entry of the request's list, and identifying fields are copied. The error goes into the innermost level
   * that has an error field, and into outer levels only if `isTopLevelError`.
   */
  function mirror(fields: WireFields, askedFields: WireFields, asked: MessageStruct): MessageStruct {
    const response: Record<string, unknown> = {}
    const [askedName = "", askedList] = present(askedFields).find(([, { type }]) => type.kind === "array") ?? []
    const items = (asked[askedName] ?? []) as readonly unknown[]
    const [listName, list] = present(fields).find(([, field]) => hasError(itemFields(field))) ?? []
    const before = places
    if (listName && list && askedList) {
      // A request may list plain names or numbers.
      const [id = ""] = present(itemFields(list)).find(([name]) => identifies.test(name)) ?? []
      response[listName] = items.map((item) =>
        mirror(itemFields(list), itemFields(askedList), isRecord(item) ? item : { [id]: item }),
      )
    }
    // A level is the innermost if no level below it has taken the error. The top level of Fetch and Metadata never
    // counts as that, because it carries only the errors of `isTopLevelError`.
    const isInnermost = places === before && !(asked === request && (api === "Fetch" || api === "Metadata"))
    // Some responses have another name than their request for an identifying field.
    const known: MessageStruct = { partitionIndex: asked.partition, topicName: asked.name, ...asked }
    for (const [name] of present(fields))
      if (holdsError.test(name) && (isInnermost || isTopLevelError(api, errorName(code)))) {
        response[name] = code
        places += 1
      } else response[name] ??= identifies.test(name) ? known[name] : noResult[name]
    return response
  }

  // Only this request has a level that its response lacks.
  const response =
    api === "AlterReplicaLogDirs"
      ? mirror(apis[api].response, itemFields(apis[api].request.dirs), {
          topics: (request.dirs as MessageStruct[]).flatMap(({ topics }) => topics),
        })
      : mirror(apis[api].response, apis[api].request, request)
  return places > 0 ? response : undefined
}

const itemFields = ({ type }: WireField<unknown>): WireFields =>
  type.kind === "array" && type.items.type.kind === "struct" ? type.items.type.fields : {}
