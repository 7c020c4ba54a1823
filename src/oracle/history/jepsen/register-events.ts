// Translates Jepsen's `read`, `write` and `cas` operations to our register events. register-shape.ts has found out
// before how the values are wrapped.

import { isRecord } from "../../../support/collections.ts"
import { formatCount, formatData, truncateLine } from "../../../support/text.ts"
import type { History, LeftOut, NumberedEvent } from "../read/history.ts"
import { listScalars, newSkippedOperations } from "../read/skipped.ts"
import type { RegisterEvent } from "../register/events.ts"
import { isOfClient, type JepsenOperation, parseOperation, toResponse } from "./operation.ts"
import { isFlatCas, isPair, type RegisterShape, unwrap } from "./register-shape.ts"

/** Clojure's `nil` is a value here: the register is empty. Jepsen's registers begin with it. */
const header = { format: "quorate-history/1", system: "register", config: { initial: "nil" } }

/** Translates a history of registers while it is read. Each event keeps its number, and faults become notes. */
export function importRegisters(source: History, shape: RegisterShape): History {
  let unknown: ReadonlyMap<string, number> = new Map()
  let skipped = newSkippedOperations()

  function* events(): Iterable<NumberedEvent> {
    const own = newSkippedOperations()
    const counts = new Map<string, number>()
    /** The processes whose last request is left out. */
    const skipping = new Set<string>()

    function eventOf(operation: JepsenOperation, number: number): object | undefined {
      const { type, f, process, value } = operation
      if (type !== "invoke") {
        if (skipping.size === 0 || !skipping.delete(process)) return translateResponse(operation, shape)
        own.onResponse(process, toResponse(operation), number)
        return undefined
      }
      const request = translateRequest(operation, shape)
      if (request === undefined) {
        counts.set(f, (counts.get(f) ?? 0) + 1)
        skipping.add(process)
        const names = shape.hasKeys ? listScalars(value) : []
        own.onRequest(process, { f, request: number, targets: names.length > 0 ? names : undefined })
      } else if (skipping.size > 0) skipping.delete(process)
      return request
    }

    yield { data: header, number: 0 }
    unknown = counts
    skipped = own
    for (const { data, number } of source.events()) {
      const event = isOfClient(data) ? eventOf(parseOperation(source, data, number), number) : toNote(data)
      if (event !== undefined) yield { data: event, number }
    }
  }

  const versions = shape.hasVersions ? [{ what: "the versions of the registers", why: "Only values are checked." }] : []
  return {
    ...source,
    events,
    isParsed: true,
    skipped: () => [...(source.skipped?.() ?? []), ...skipped.all()],
    leftOut: () => [...(source.leftOut?.() ?? []), ...[...unknown].map(leftOut), ...versions],
  }
}

const leftOut = ([f, times]: readonly [string, number]): LeftOut => ({
  what: `${f}, in ${formatCount(times, "request")}`,
  why: "Quorate does not know this operation, or the form of its value.",
})

function toNote(data: unknown): object {
  const { process, f, value = null } = isRecord(data) ? data : {}
  return {
    type: "note",
    text: truncateLine([process, f, ...(value === null ? [] : [value])].map(formatData).join(" "), 100),
  }
}

/**
 * A value as text. Our own format treats "4" as 4. To Jepsen they differ, and a store that mixes them up has a bug, so a
 * string of digits keeps its quotes.
 */
function datum(value: unknown): string {
  if (typeof value === "string") return /^-?\d{1,15}$/.test(value) ? `"${value}"` : value
  if (value === undefined || value === null) return "nil"
  return Number.isInteger(value) ? `${value}` : JSON.stringify(value)
}

/** All events have the same fields, which makes their readers faster. */
const createEvent = (
  { process, type, f }: JepsenOperation,
  key: string | undefined,
  from: string | undefined,
  value: string | undefined,
  error?: string,
): RegisterEvent => ({ process, type, f, key, from, value, error, op: undefined })

/** Nothing for a request of another name or form. */
function translateRequest(operation: JepsenOperation, shape: RegisterShape): RegisterEvent | undefined {
  const { f, value } = operation
  const isFlat = shape.hasKeys && isFlatCas(operation)
  if (shape.hasKeys && !isFlat && !isPair(value)) return undefined
  const name = shape.hasKeys ? (value as readonly unknown[])[0] : undefined
  const data = isFlat ? (value as readonly unknown[]).slice(1) : unwrap(value, shape)
  const key = name === undefined || typeof name === "string" ? name : formatData(name)
  if (f === "read") return createEvent(operation, key, undefined, undefined)
  if (f === "write") return createEvent(operation, key, undefined, datum(data))
  return f === "cas" && isPair(data) ? createEvent(operation, key, datum(data[0]), datum(data[1])) : undefined
}

function translateResponse(operation: JepsenOperation, shape: RegisterShape): RegisterEvent | undefined {
  const { type, f, value } = operation
  if (f !== "read" && f !== "write" && f !== "cas") return undefined
  const shown = type === "ok" && f === "read" ? datum(unwrap(value, shape)) : undefined
  return createEvent(operation, undefined, undefined, shown, toResponse(operation).error)
}
