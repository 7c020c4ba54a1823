// Finds impossible dependencies between transactions that read with read_committed. If T1 reads a record of T2, and T2
// one of T1, each must have committed before the other. Jepsen calls this anomaly G1c. The check is a depth-first
// search over "has read a record of", which also finds the earliest line at which each transaction can have committed.

import type { OperationLines } from "../../../checker.ts"
import { endOf, type ObservedBatch, type ObservedTransaction } from "../facts.ts"
import type { KafkaViolations } from "../violations.ts"

const property = "only-committed-is-visible"

/** A transaction has read a record of another one before its own commit. */
interface Dependency {
  readonly writer: ObservedTransaction
  readonly part: string
  readonly offset: number
  readonly matters: readonly [write: OperationLines, read: OperationLines]
}

/** The first line at which a transaction can be committed, and the reads that keep it from being earlier. */
interface Earliest {
  readonly line: number
  readonly because: Dependency | undefined
}

/**
 * A transaction commits after all whose records it has read. So none reads its own records, no cycle of them reads each other's,
 * and nobody reads one before those can have committed. This matters only where the lines do not show that a read came before
 * the commit.
 */
export function checkCycles(violations: KafkaViolations, transactions: readonly ObservedTransaction[]): void {
  const earliest = new Map<ObservedTransaction, Earliest>()
  /** The stack of the search: each transaction with the dependencies that are `left`, and the one that the search has `taken`. */
  const path: { readonly reader: ObservedTransaction; readonly left: Dependency[]; taken?: Dependency }[] = []
  const onPath = new Set<ObservedTransaction>()

  function enter(reader: ObservedTransaction): void {
    earliest.set(reader, { line: reader.commit?.[0] ?? 0, because: undefined })
    path.push({ reader, left: findDependencies(reader) })
    onPath.add(reader)
  }

  function reportCycle(last: Dependency): void {
    const from = path.findLastIndex(({ reader }) => reader === last.writer)
    const matters = path.slice(from).flatMap(({ taken }) => taken?.matters ?? [])
    violations.add({ ...last, property, anomaly: from === path.length - 1 ? "precommitted-read" : "G1c", matters })
  }

  let cycles = 0
  for (const transaction of transactions) {
    if (!earliest.has(transaction)) enter(transaction)
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      const dependency = top.left.at(-1)
      if (dependency === undefined) {
        checkReaders(violations, top.reader, earliest)
        onPath.delete(top.reader)
        path.pop()
        continue
      }
      top.taken = dependency
      const known = earliest.get(dependency.writer)
      // The dependency stays in `left`, so that it is looked at again once its writer is done.
      if (known === undefined) enter(dependency.writer)
      else {
        top.left.pop()
        if (dependency.writer === top.reader) reportCycle(dependency)
        else if (onPath.has(dependency.writer) && cycles < cyclesMost) {
          cycles += 1
          reportCycle(dependency)
        } else if (known.line > (earliest.get(top.reader)?.line ?? 0))
          earliest.set(top.reader, { line: known.line, because: dependency })
      }
    }
  }
}

/** Only one cycle is shown, and each takes time. */
const cyclesMost = 10

function findDependencies({ reads }: ObservedTransaction): Dependency[] {
  const byWriter = new Map<ObservedTransaction, Dependency>()
  for (const { part, by, entries } of reads)
    for (const { batch, offset } of entries) {
      const writer = batch?.transaction
      if (writer !== undefined && !byWriter.has(writer))
        byWriter.set(writer, { writer, part, offset, matters: [(batch as ObservedBatch).place, by] })
    }
  return [...byWriter.values()]
}

/** Nobody has read a transaction before it can have committed. */
function checkReaders(
  violations: KafkaViolations,
  transaction: ObservedTransaction,
  earliest: ReadonlyMap<ObservedTransaction, Earliest>,
): void {
  const { line = 0, because } = earliest.get(transaction) ?? {}
  if (because === undefined) return
  for (const { entries, place } of transaction.batches)
    for (const entry of entries)
      if (entry?.committedRead !== undefined && endOf(entry.committedRead) < line)
        violations.add({
          ...because,
          property,
          anomaly: "G1c-realtime",
          matters: [place, entry.committedRead, ...because.matters],
        })
}
