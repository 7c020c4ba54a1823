import { z } from "zod"
import { QuorateError } from "../../errors.ts"
import { check } from "../../spec/check.ts"
import { nearest, suggestion } from "../../spec/nearest.ts"
import { dotted } from "../../spec/problem.ts"
import { counted } from "../../trace/text.ts"
import { common, label, type Operations } from "./event-fields.ts"
import { type History, type LeftOut, placeIn } from "./history.ts"
import { parsedLeniently } from "./lenient.ts"
import type { HistoryEvent, Line } from "./line.ts"

/** What tells how to read the rest of an event. */
const kind = z.looseObject({
  process: label.optional(),
  type: z.enum(["invoke", "ok", "fail", "info", "event", "note"]),
  f: z.string().optional(),
  op: label.optional(),
})

/** The events of a system. */
export interface Events {
  readonly operations: Operations
  /** What a client learns without a request, in events of type `event`. */
  readonly notices: Readonly<Record<string, z.ZodType>>
  /**
   * The operations, events and fields that the format got after its release. An older history may use these names in its own
   * way. So one that does not fit is left out and named, and the history is not refused.
   */
  readonly added?: readonly string[]
}

/** Reads events one after another, and finds the request for each answer. */
export interface EventReader<E extends HistoryEvent> {
  /**
   * Returns nothing for a note or an operation that is not judged, and two lines for an answer that repeats its request: a
   * request that was answered at once. Fails with BAD_HISTORY where the event is wrong.
   */
  read(data: unknown, number: number): readonly Line<E>[]
  /** The operations that are not judged. */
  leftOut(): readonly LeftOut[]
}

export function newEventReader<E extends HistoryEvent>(
  { operations, notices }: Events,
  history: Pick<History, "name" | "counts">,
): EventReader<E> {
  /** The open requests of each process, oldest first. */
  const open = new Map<string, Line<E>[]>()
  /** How often the history has each operation that is not judged. */
  const unknown = new Map<string, number>()

  const failed = (number: number, says: string) =>
    new QuorateError("BAD_HISTORY", `${placeIn(history, number)}: ${says}`)

  function checked<T>(schema: z.ZodType<T>, data: unknown, number: number): T {
    const parsed = parsedLeniently(schema, data)
    if ("value" in parsed) return parsed.value
    const result = check(schema, parsed.data)
    if (result.ok) return result.value
    const says = result.mistakes.map(({ path, says: what }) => (path.length === 0 ? what : `${dotted(path)}: ${what}`))
    throw failed(number, says.join("; "))
  }

  function named<T>(f: string | undefined, all: Readonly<Record<string, T>>, what: string, number: number): T {
    const known = f !== undefined && Object.hasOwn(all, f) ? all[f] : undefined
    if (known !== undefined) return known
    const found = f === undefined ? ", and it is missing" : `, found ${f}${suggestion(f, Object.keys(all))}`
    throw failed(number, `f: expected ${what}${found}`)
  }

  /** The newest request of the process that fits, which is no longer open then. */
  function requestOf(process: string, { f, op }: z.infer<typeof kind>): Line<E> | undefined {
    const waiting = open.get(process) ?? []
    const at = waiting.findLastIndex(
      ({ event }) => (op === undefined || event.op === op) && (f === undefined || event.f === f),
    )
    return at === -1 ? undefined : waiting.splice(at, 1)[0]
  }

  /** The request that an answer repeats, for recorders that write one line for an operation. A version is that of the answer. */
  function repeatedIn(data: unknown, process: string, { f, op }: z.infer<typeof kind>, number: number): Line<E> {
    const schema = f !== undefined && Object.hasOwn(operations, f) ? operations[f]?.request : undefined
    const { version: _, ...repeated } = data as { readonly version?: unknown }
    const request = schema && parsedLeniently(schema, { ...repeated, type: "invoke", error: undefined })
    if (request !== undefined && "value" in request) return { number, event: request.value as E }
    const what = [f, op === undefined ? undefined : `with op ${op}`].filter((one) => one !== undefined).join(" ")
    throw failed(
      number,
      `expected an answer to an open request, and process ${process} has none${what && ` (${what})`}`,
    )
  }

  function read(data: unknown, number: number): readonly Line<E>[] {
    const event = checked(kind, data, number)
    const { type, f, process } = event
    if (type === "note") return []
    if (process === undefined) throw failed(number, "process: expected a number or a name, and it is missing")
    if (type === "event") return [{ number, event: checked(named(f, notices, "an event", number), data, number) as E }]
    if (type !== "invoke") {
      const open = requestOf(process, event)
      const request = open ?? repeatedIn(data, process, event, number)
      if (!Object.hasOwn(operations, request.event.f)) return []
      const { answer } = operations[request.event.f] as Operations[string]
      const answered = { number, event: { ...(checked(answer, data, number) as E), f: request.event.f }, request }
      return open === undefined ? [request, answered] : [answered]
    }
    const isUnknown =
      f !== undefined && !Object.hasOwn(operations, f) && nearest(f, Object.keys(operations)) === undefined
    const schema = isUnknown ? common : named(f, operations, "an operation", number).request
    const request = { number, event: checked(schema, data, number) as E }
    const waiting = open.get(process)
    if (waiting === undefined) open.set(process, [request])
    else waiting.push(request)
    if (isUnknown) unknown.set(f, (unknown.get(f) ?? 0) + 1)
    return isUnknown ? [] : [request]
  }

  return {
    read,
    leftOut: () =>
      [...unknown].map(([f, times]) => ({
        what: `${f}, in ${counted(times, "request")}`,
        why: "Quorate does not judge it.",
      })),
  }
}
