import { toCanonicalJson } from "../src/engine/data.ts"
import { initialState, type Model } from "../src/engine/index.ts"
import type { Observer } from "../src/oracle/history/follow/index.ts"
import { newStateFinder, type PossibleState } from "../src/oracle/history/follow/possible-states.ts"
import { type EventSchemas, newEventReader } from "../src/oracle/history/read/event-reader.ts"
import type { HistoryEvent, HistoryLine } from "../src/oracle/history/read/line.ts"
import type { TraceAutomaton } from "./trace-inclusion.ts"

/** The most states that may explain one history. A larger set is an error, because dropping states could reject a valid history. */
const statesMax = 10_000

/** Stands for the end of a history among its events. */
export const endOfHistory = "end"

/** The definition of a correct system: a model of what its clients can see, and how lines are steps of that model. */
interface Definition<E extends HistoryEvent, C, S extends object> extends EventSchemas {
  readonly settings: { parse(config: unknown): C }
  model(config: C, part: string): Model<S>
  observer(config: C, part: string): Observer<S, HistoryLine<E>>
  /** An event for the end of the history, if only then can something be checked. */
  readonly end?: E
}

/** What matters of a history so far. */
interface HistoryPrefix<E extends HistoryEvent, S> {
  /** All states of the visible model that explain it. */
  readonly states: readonly PossibleState<S>[]
  readonly open: readonly HistoryLine<E>[]
  /** The number of the last line that changed anything. Later lines can take the numbers after it. */
  readonly last: number
}

/**
 * The histories of one part of a system that its visible model allows. A label is the JSON text of the events of one step.
 */
export function createHistoryAutomaton<E extends HistoryEvent, C, S extends object>(
  system: Definition<E, C, S>,
  config: unknown,
  part: string,
): TraceAutomaton {
  const settings = system.settings.parse(config)
  const model = system.model(settings, part)
  const finder = newStateFinder(model, system.observer(settings, part), { keepsSteps: false })
  const known: HistoryPrefix<E, S>[] = []
  const numbers = new Map<string, number>()
  const memo = new Map<string, number | null>()

  const formatStates = (states: readonly PossibleState<S>[]): string =>
    toCanonicalJson(states.map(({ state }) => state))

  function numberOf(prefix: HistoryPrefix<E, S>): number {
    const text = `${formatStates(prefix.states)} ${toCanonicalJson(prefix.open)} ${prefix.last}`
    const existing = numbers.get(text)
    if (existing !== undefined) return existing
    const number = known.length
    known.push(prefix)
    numbers.set(text, number)
    return number
  }

  function applyLine({ states, open, last }: HistoryPrefix<E, S>, line: HistoryLine<E>): HistoryPrefix<E, S> {
    const next = finder.after(states, line, line.number, "thorough", statesMax)
    if (next === undefined) throw new RangeError("too many states explain this history")
    return {
      states: next,
      open:
        line.event.type === "invoke" ? [...open, line] : open.filter(({ number }) => number !== line.request?.number),
      last: formatStates(next) === formatStates(states) ? last : Math.max(last, line.number, line.request?.number ?? 0),
    }
  }

  function applyEvents(prefix: HistoryPrefix<E, S>, events: readonly unknown[]): HistoryPrefix<E, S> {
    const reader = newEventReader<E>(system, { name: "run" })
    for (const { event, number } of prefix.open) reader.read(event, number)
    let next = prefix
    for (const event of events) {
      const number = Math.max(next.last, ...next.open.map((line) => line.number)) + 1
      const lines = event === endOfHistory ? [{ number, event: system.end as E }] : reader.read(event, number)
      for (const line of lines) next = applyLine(next, line)
    }
    return next
  }

  return {
    start: numberOf({ states: [{ state: initialState(model), last: undefined }], open: [], last: 0 }),
    after(history, label) {
      const key = `${history} ${label}`
      const before = memo.get(key)
      if (before !== undefined) return before
      const events = JSON.parse(label) as readonly unknown[]
      const prefix = applyEvents(known[history] as HistoryPrefix<E, S>, events)
      let next: number | null = null
      // The search can observe the end any number of times, so the end must not create a new history.
      if (prefix.states.length > 0) next = events.includes(endOfHistory) ? history : numberOf(prefix)
      memo.set(key, next)
      return next
    },
  }
}
