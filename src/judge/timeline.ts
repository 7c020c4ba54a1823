import type { JudgedSystem } from "./judged-system.ts"
import { newEventReader } from "./read/event-reader.ts"
import type { History } from "./read/history.ts"
import type { Line, Operation } from "./read/line.ts"

/** An operation of a client, from its request to its answer. */
export interface Bar {
  readonly process: string
  readonly request: string
  readonly answer: string
  /** What the client learned. `open`: there is no answer. */
  readonly outcome: "ok" | "fail" | "info" | "event" | "open"
  /** The places of the request and of the answer in the file; the answer's is null where there is none. */
  readonly from: number
  readonly to: number | null
}

/** What happened between the operations, such as a fault. */
export interface Remark {
  readonly at: number
  readonly text: string
}

export interface Timeline {
  readonly bars: readonly Bar[]
  readonly remarks: readonly Remark[]
  /** Operations that are left out of a long history. */
  readonly hidden: number
}

/** More operations than anybody looks at. */
const barsMax = 150

/**
 * The operations of a history as bars in time. Of a long one it keeps those that matter, and the last ones before the place
 * where the history ends or becomes impossible.
 */
export function timelineIn<E extends Event, C>(
  { textOf, ...system }: JudgedSystem<E, C>,
  history: History,
  matters: readonly number[],
): Timeline {
  const originOf = history.originOf ?? ((number: number) => number)
  const operations = new Map<Line<E>, Line<E> | undefined>()
  const remarks: Remark[] = []
  const reader = newEventReader<E>(system, history)
  const until = matters.length === 0 ? Number.POSITIVE_INFINITY : Math.max(...matters)
  let isHeader = true
  for (const { data, number } of history.events()) {
    if (originOf(number) > until) break
    const remark = isHeader ? undefined : remarkIn(data)
    if (remark !== undefined) remarks.push({ at: number, text: remark })
    if (!isHeader)
      for (const line of reader.read(data, number))
        if (line.request === undefined) operations.set(line, undefined)
        else operations.set(line.request, line)
    isHeader = false
  }
  const all = [...operations].map(([request, answer]): Operation<E> => ({ request, answer }))
  const isMeant = ({ request, answer }: Operation<E>): boolean =>
    [request, answer].some((line) => line !== undefined && matters.includes(originOf(line.number)))
  const shown = nearTheEnd(all, isMeant)
  const bars = shown.map((operation) => barOf(operation, textOf(operation)))
  const first = Math.min(...bars.map(({ from }) => from))
  return {
    bars: bars.map((bar) => ({ ...bar, from: originOf(bar.from), to: bar.to === null ? null : originOf(bar.to) })),
    remarks: remarks.filter(({ at }) => at >= first).map(({ at, text }) => ({ at: originOf(at), text })),
    hidden: all.length - shown.length,
  }
}

type Event = Line["event"]

function barOf<E extends Event>(
  { request, answer }: Operation<E>,
  text: { readonly request: string; readonly answer: string },
): Bar {
  const { process, type } = request.event
  const outcome = answer === undefined ? (type === "event" ? "event" : "open") : answer.event.type
  return {
    process,
    ...text,
    outcome: outcome === "invoke" ? "open" : outcome,
    from: request.number,
    to: answer?.number ?? (type === "event" ? request.number : null),
  }
}

/** All operations, or those that are meant and the last others. */
function nearTheEnd<T>(all: readonly T[], isMeant: (one: T) => boolean): readonly T[] {
  if (all.length <= barsMax) return all
  const meant = all.filter(isMeant).slice(-barsMax)
  const others = all.filter((one) => !isMeant(one)).slice(meant.length - barsMax)
  const shown = new Set([...meant, ...(meant.length < barsMax ? others : [])])
  return all.filter((one) => shown.has(one))
}

/** The text of a note. Recorders give it different names. */
function remarkIn(data: unknown): string | undefined {
  if (typeof data !== "object" || data === null || !("type" in data) || data.type !== "note") return undefined
  const { type: _, ...fields } = data
  const texts = Object.entries(fields).flatMap(([name, value]) => {
    if (value === null || typeof value === "object") return []
    return [name === "text" || name === "note" ? String(value) : `${name} ${value}`]
  })
  return texts.length === 0 ? undefined : texts.join(", ")
}
