// Selects the operations that the page of `quorate judge` draws as bars, one for each request and its response. It
// reads the history again instead of keeping it, because a history can have millions of lines.

import { QuorateError } from "../../support/errors.ts"
import type { HistorySystem } from "./judged-system.ts"
import { newEventReader } from "./read/event-reader.ts"
import type { History } from "./read/history.ts"
import { unlessStopped } from "./read/limits.ts"
import type { HistoryLine, HistoryOperation } from "./read/line.ts"
import { truncate } from "./truncate.ts"

/** An operation of a client, from its request to its response. */
export interface OperationBar {
  readonly process: string
  readonly request: string
  readonly answer: string
  /** What the client learned. `open`: there is no response. */
  readonly outcome: "ok" | "fail" | "info" | "event" | "open"
  /** The places of the request and of the response in the file; the response's is null where there is none. */
  readonly from: number
  readonly to: number | null
}

/** What happened between the operations, such as a fault. */
export interface TimelineRemark {
  readonly at: number
  readonly text: string
}

export interface HistoryTimeline {
  readonly bars: readonly OperationBar[]
  readonly remarks: readonly TimelineRemark[]
  /** Operations that are left out of a long history. */
  readonly hidden: number
}

/** More operations than anybody looks at. */
const barsMax = 150

/**
 * The operations of a history as bars in time. Of a long one it keeps the operations at the line numbers in `matters`,
 * and the last ones before the highest of these lines. Without any such line, it keeps the last ones of the history.
 */
export function buildTimeline<E extends Event, C>(
  { textOf, ...system }: HistorySystem<E, C>,
  history: History,
  matters: readonly number[],
): HistoryTimeline {
  const originOf = history.originOf ?? ((number: number) => number)
  const meant = new Set(matters)
  const until = matters.reduce((last, one) => Math.max(last, one), 0) || Number.POSITIVE_INFINITY
  const kept = newKept<E>((line) => meant.has(originOf(line.number)))
  const remarks: TimelineRemark[] = []
  const reader = newEventReader<E>(system, history)
  let isHeader = true
  readAsFarAsPossible(() => {
    for (const { data, number } of history.events()) {
      if (originOf(number) > until) return
      const remark = isHeader ? undefined : readRemark(data)
      if (remark !== undefined) remarks.push({ at: number, text: remark })
      if (remarks.length > barsMax) remarks.shift()
      if (!isHeader) for (const line of reader.read(data, number)) kept.add(line)
      isHeader = false
    }
  })
  const bars = kept.operations().map((operation) => createBar(operation, textOf(operation)))
  const first = bars[0]?.from ?? Number.POSITIVE_INFINITY
  return {
    bars: bars.map((bar) => ({ ...bar, from: originOf(bar.from), to: bar.to === null ? null : originOf(bar.to) })),
    remarks: remarks.filter(({ at }) => at >= first).map(({ at, text }) => ({ at: originOf(at), text })),
    hidden: kept.hidden(),
  }
}

type Event = HistoryLine["event"]

function createBar<E extends Event>(
  { request, answer }: HistoryOperation<E>,
  text: { readonly request: string; readonly answer: string },
): OperationBar {
  const { process, type } = request.event
  const outcome = answer?.event.type ?? (type === "event" ? "event" : "open")
  return {
    process: truncate(process),
    request: truncate(text.request),
    answer: truncate(text.answer),
    outcome: outcome === "invoke" ? "open" : outcome,
    from: request.number,
    to: answer?.number ?? (type === "event" ? request.number : null),
  }
}

/**
 * Keeps at most `barsMax` operations, each as a request with its response. When there are too many, it drops the oldest
 * one that is not meant, or else the oldest of all.
 */
function newKept<E extends Event>(isMeant: (line: HistoryLine<E>) => boolean) {
  const meant = new Map<HistoryLine<E>, HistoryLine<E> | undefined>()
  const others = new Map<HistoryLine<E>, HistoryLine<E> | undefined>()
  let count = 0
  return {
    add(line: HistoryLine<E>): void {
      const { request = line } = line
      const answer = request === line ? undefined : line
      if (answer === undefined) count += 1
      if (isMeant(line) || isMeant(request)) {
        others.delete(request)
        meant.set(request, answer)
      } else if (answer === undefined || others.has(request)) others.set(request, answer)
      const fuller = others.size > 0 ? others : meant
      if (meant.size + others.size > barsMax) fuller.delete(fuller.keys().next().value as HistoryLine<E>)
    },
    operations: (): readonly HistoryOperation<E>[] =>
      [...meant, ...others]
        .map(([request, answer]) => ({ request, answer }))
        .sort((a, b) => a.request.number - b.request.number),
    hidden: (): number => count - meant.size - others.size,
  }
}

/** The verdict has already said if the reading was stopped, or a line is wrong. */
function readAsFarAsPossible(read: () => void): void {
  try {
    unlessStopped(read)
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error
  }
}

/** The text of a note. Recorders give it different names. */
function readRemark(data: unknown): string | undefined {
  if (typeof data !== "object" || data === null || !("type" in data) || data.type !== "note") return undefined
  const { type: _, ...fields } = data
  const texts = Object.entries(fields).flatMap(([name, value]) => {
    if (value === null || typeof value === "object") return []
    return [name === "text" || name === "note" ? String(value) : `${name} ${value}`]
  })
  return texts.length === 0 ? undefined : truncate(texts.join(", "))
}
