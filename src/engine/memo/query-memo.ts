// The memo of a model's guards, effects or properties. On a miss it runs the code on a view of the row, records which
// components it reads, and stores the answer under the values of only those. It also keeps the cached answers right as
// the catalogue grows, and exchanges them with other threads.
//
// All of this is sound only if the code is deterministic and reads nothing but the state. Two different answers for the
// same reads are reported as a bug of the model.

import { QuorateError } from "../../support/errors.ts"
import { ArrayCopies } from "./array-copies.ts"
import { newBundledLookup } from "./bundled-lookup.ts"
import { MemoBypass } from "./bypass.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { KeptAnswers, type QueryDependencies } from "./kept-answers.ts"
import type { StatePlace } from "./place.ts"
import type { QueryEvaluation, QueryLookup } from "./queries.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import { newStableRun } from "./stable-run.ts"

/** The queries of a memo whose rows consist of components of a catalogue. */
export interface QueryDefinitions {
  readonly count: number
  /** Names the query in error messages: `action Fetch`. */
  readonly nameOf: (query: number) => string
  /** Runs a query. The recorder notes what it reads. */
  readonly answer: (query: number) => number
  /** Replaces `answer` when the query bypasses the memo, so that its result is not kept. */
  readonly answerOnce?: (query: number) => number
  /** The component at a position, or -1 where the position holds something else. */
  readonly slotOf: (position: number) => number
  /** Converts answers for other threads. Null where there are never other threads. */
  readonly codec: FactCodec | null
}

/**
 * Answers can contain numbers that only one thread knows. A codec converts them to words that all threads understand.
 */
export interface FactCodec {
  /** Converts an answer to words and back. Null where this is not possible. */
  readonly encode: (answer: number) => readonly number[] | null
  readonly decode: (query: number, words: readonly number[]) => number
  /** Whether the number at a position means the same in every thread. */
  readonly isPortable: (position: number, number: number) => boolean
  /** Whether a query is no longer needed. Its answer is then 0 in this thread, whatever other threads find. */
  readonly isRetired: (query: number) => boolean
}

/** A memoized answer as threads exchange it. */
export interface MemoFact extends QueryDependencies {
  readonly query: number
  readonly words: readonly number[]
}

/** Exchanges facts with other threads. */
export interface FactChannel {
  publish(fact: MemoFact): void
  /** Calls `learn` of the memos for each fact that other threads have published. */
  receive(): void
}

/** Memoizes the answers of queries over rows. */
export interface QueryMemo extends QueryLookup {
  /** Runs every query twice to check that it gives the same answer. For the option `verify`. */
  evaluatesTwice: boolean
  /** Missing for a model with `components`. Its author has tuned it, and the kernel cannot run queries directly. */
  readonly bypass: MemoBypass | undefined
  /** Publishes the kept answers, and from now on exchanges answers with other threads. */
  connect(channel: FactChannel): void
  /** Adds a fact of another thread. */
  learn(fact: MemoFact): void
}

/** The end of the error message for a model with `components`, whose views are the same objects in every state. */
function warnOfCaches({ components }: { readonly components?: object | undefined }): string {
  if (components === undefined) return ""
  const split = Object.entries(components).flatMap(([key, how]) => (how === "one" ? [] : [key]))
  const views = ["the state", ...(split.length > 5 ? ["a record that splits"] : split)].join(" or ")
  return `, and with components it cannot remember a result by the identity of ${views}`
}

/**
 * A component that has had only one value so far cannot change an answer, so decision trees leave it out. When it gets a second
 * value, the trees of the queries that read it are built again from the kept answers. The same happens when a record gets a new
 * part, but the answers that listed its names are lost then.
 */
export function newQueryMemo<S extends object>(
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
  { count, nameOf, answer, answerOnce = answer, slotOf, codec }: QueryDefinitions,
): QueryMemo {
  /** By the ID of a place, and then by query: 1 if its tree must be built again when the place changes. */
  const dependents: (Uint8Array | undefined)[] = []
  const runUntilStable = newStableRun(catalogue, recorder)
  /** Queries for which facts of other threads are ignored. */
  const unshared = new Set<number>()
  const kept = new KeptAnswers()
  const copies = new ArrayCopies()
  /** Queries whose trees lack the kept answers. */
  const removed = new Set<number>()
  let channel: FactChannel | undefined

  function addDependent(query: number, place: StatePlace): void {
    while (dependents.length <= place.id) dependents.push(undefined)
    const marks = dependents[place.id] ?? new Uint8Array(count)
    dependents[place.id] = marks
    marks[query] = 1
  }

  catalogue.onChange((place) => {
    const marks = dependents[place.id]
    if (marks === undefined) return
    for (let query = marks.indexOf(1); query >= 0; query = marks.indexOf(1, query + 1)) {
      removeTree(query)
      removed.add(query)
    }
    dependents[place.id] = undefined
  })

  function forget(query: number): void {
    removeTree(query)
    kept.drop(query)
    removed.delete(query)
  }

  /** Inserts the answers that are known without running the model's code. */
  function recall(query: number): void {
    if (removed.has(query)) {
      for (const one of kept.of(query)) {
        insert(query, one, one.answer)
        // A conflict has dropped the other answers.
        if (!removed.has(query)) break
      }
      removed.delete(query)
    }
    channel?.receive()
  }

  /** Skips an answer that listed the names of a record which has more parts now. */
  function insert(query: number, { read, numbers, listed }: QueryDependencies, given: number): void {
    for (let at = 0; at < listed.length; at += 2) {
      const place = catalogue.places[listed[at] as number] as StatePlace
      if (place.children.size !== listed[at + 1]) return
      addDependent(query, place)
    }
    const neededPositions: number[] = []
    const neededNumbers: number[] = []
    for (let at = 0; at < read.length; at += 1) {
      if (!isInformative(query, read[at] as number)) continue
      neededPositions.push(read[at] as number)
      neededNumbers.push(numbers[at] as number)
    }
    forest.insert(query, neededPositions, neededNumbers, given)
  }

  /** Whether a position can change the answer. If not yet, the query depends on the component staying as it is. */
  function isInformative(query: number, position: number): boolean {
    const slot = slotOf(position)
    const values = slot < 0 ? undefined : catalogue.slots[slot]
    if (values === undefined || values.list.length > 1) return true
    addDependent(query, values.place)
    return false
  }

  function evaluateOnce(query: number, row: Int32Array): QueryEvaluation {
    try {
      const given = runUntilStable(row, () => recorder.lender.call(() => answer(query)))
      const { read } = recorder
      const listed: number[] = []
      for (const place of recorder.listed) {
        addDependent(query, place)
        listed.push(place.id, place.children.size)
      }
      const premises = { read, numbers: read.map((position) => row[position] ?? 0), listed }
      kept.add(query, premises, given)
      publish(query, premises, given)
      return { answer: given, read: read.filter((position) => isInformative(query, position)) }
    } finally {
      recorder.end()
    }
  }

  function publish(query: number, { read, numbers, listed }: QueryDependencies, given: number): void {
    if (channel === undefined || codec === null || codec.isRetired(query)) return
    const words = codec.encode(given)
    if (words !== null && read.every((position, index) => codec.isPortable(position, numbers[index] as number)))
      channel.publish({ query, read, numbers, listed, words })
  }

  function connect(given: FactChannel): void {
    channel = given
    for (let query = 0; query < count; query += 1) for (const one of kept.of(query)) publish(query, one, one.answer)
  }

  function learn(fact: MemoFact): void {
    const { query } = fact
    if (codec === null || codec.isRetired(query) || unshared.has(query)) return
    const given = codec.decode(query, fact.words)
    kept.add(query, fact, given)
    insert(query, fact, given)
  }

  function evaluate(query: number, row: Int32Array): QueryEvaluation {
    const first = evaluateOnce(query, row)
    if (!forest.evaluatesTwice) return first
    const second = evaluateOnce(query, row)
    if (second.answer !== first.answer || second.read.join() !== first.read.join()) throw notDeterministic(query)
    return second
  }

  const notDeterministic = (query: number, cause?: unknown): QuorateError =>
    new QuorateError(
      "BAD_MODEL",
      `${nameOf(query)} is not deterministic: for the same components it returned different results, or read different components. It may depend only on the state and its choice${warnOfCaches(catalogue.model)}`,
      { cause },
    )

  /**
   * A query may skip work where two values are the same object. In another thread they can be equal copies, so that it reads more
   * there. That is no bug: this thread finds the answers of such a query by itself.
   */
  function onConflict(query: number, cause: unknown): void {
    if (channel === undefined || unshared.has(query)) throw notDeterministic(query, cause)
    unshared.add(query)
    forget(query)
  }

  /**
   * Runs a query for the bypass, and caches nothing. The code gets unfrozen copies of arrays, which are faster to read,
   * so this checks afterwards that it has changed none.
   */
  function answerDirectly(query: number, row: Int32Array): number {
    recorder.begin(row)
    recorder.copies = copies
    try {
      const given = recorder.lender.call(() => answerOnce(query))
      const changed = copies.findChanged()
      if (changed !== undefined)
        throw new QuorateError("BAD_MODEL", `${nameOf(query)} changes ${changed.name} outside an effect`)
      return given
    } finally {
      recorder.copies = undefined
      recorder.end()
    }
  }

  const inner = newBundledLookup({ count, evaluate, onConflict, recall })
  // The next statement replaces `inner.forget`. The original removes only the tree of a query, and not its kept answers.
  const removeTree = inner.forget
  const forest: QueryMemo = Object.assign(inner, {
    forget,
    evaluatesTwice: false,
    bypass: catalogue.model.components === undefined ? new MemoBypass(inner, answerDirectly) : undefined,
    connect,
    learn,
  })

  return forest
}
