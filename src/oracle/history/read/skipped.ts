// Keeps the operations that no checker gets, because their name or form is unknown. Such an operation may have changed
// the system, so a response that it can explain is no certain violation.

import { isRecord } from "../../../support/collections.ts"
import type { HistoryEvent } from "./line.ts"

/** An operation that was left out, and may have taken effect. Its lines are in the numbers of the events. */
export interface SkippedOperation {
  readonly f: string
  readonly request: number
  /** The line of its success. Without one, it may take effect at any later time. */
  readonly answer: number
  /** Its place in the file, if that differs from `request`. */
  readonly origin?: number
  /** The keys, paths, partitions or topics that it may concern. Undefined if it may concern any. */
  readonly targets: readonly string[] | undefined
}

export interface SkippedOperations {
  /** `id` ties a request to its response. */
  onRequest(id: unknown, operation: Omit<SkippedOperation, "answer">): void
  onResponse(id: unknown, response: Pick<HistoryEvent, "type" | "error">, number: number): void
  /** In the order of their requests. */
  all(): readonly SkippedOperation[]
}

export function newSkippedOperations(): SkippedOperations {
  const open = new Map<unknown, number>()
  const byCount = new Map<number, SkippedOperation>()
  let count = 0
  return {
    onRequest(id, operation) {
      count += 1
      open.set(id, count)
      if (!isNamedAs(operation.f, harmless)) byCount.set(count, { ...operation, answer: Number.POSITIVE_INFINITY })
    },
    onResponse(id, response, number) {
      const at = open.get(id) ?? 0
      const operation = byCount.get(at)
      open.delete(id)
      if (operation === undefined) return
      if (outcomeOf(response) === "fail") byCount.delete(at)
      else if (response.type === "ok") byCount.set(at, { ...operation, answer: number })
    },
    all: () => [...byCount.values()],
  }
}

/** Errors after which a client cannot know whether its request has arrived. */
const indeterminateErrors =
  /time[d _-]*out|deadline|indeterminate|connection[ _-]?(loss|lost|reset|closed)|broken[ _-]?pipe/i

/** What a response says. A timeout leaves it open whether a write was done, also where the history says `fail`. */
export const outcomeOf = ({ type, error }: Pick<HistoryEvent, "type" | "error">): HistoryEvent["type"] =>
  type === "fail" && error !== undefined && indeterminateErrors.test(error) ? "info" : type

/**
 * The first words of operations that change no data and return none. An election or a reassignment is harmless, because
 * every checker allows for a new leader at any time.
 */
const harmless = /^(describe|debug|stats?|status|ping|health|version|sleep|quorum|elect|reassign|heartbeat|flush)$/
const reading = /^(get|read|list|scan|range|count|contains|exists|query|select)$/

/** A name such as `get-and-set` says more than its first word. */
function isNamedAs(f: string, first: RegExp): boolean {
  const words = f.split(/[^A-Za-z]+|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase())
  return first.test(words[0] ?? "") && !words.some((word) => /^(and|or|set|put|write|modify|update|delete)$/.test(word))
}

/** Whether an operation only reads, by its name. */
export const isReading = ({ f }: SkippedOperation): boolean => isNamedAs(f, reading)

/** The strings and numbers in a value, at any depth. */
export function listScalars(data: unknown): readonly string[] {
  if (Array.isArray(data)) return data.flatMap(listScalars)
  if (isRecord(data)) return Object.entries(data).flatMap(listScalars)
  return data === null || data === undefined ? [] : [String(data)]
}

/**
 * What a request may concern. If it names a key, path, partition or topic, these are all strings and numbers in its own
 * fields, because any field may name another one, as in a move from one key to another. Otherwise it may concern
 * anything.
 */
export function findTargets(request: Readonly<Record<string, unknown>>): SkippedOperation["targets"] {
  const { process: _process, type: _type, f: _f, op: _op, index: _index, time: _time, value: _value, ...own } = request
  const isScoped = ["key", "path", "partition", "topic"].some((name) => listScalars(own[name]).length > 0)
  return isScoped ? listScalars(Object.values(own)) : undefined
}
