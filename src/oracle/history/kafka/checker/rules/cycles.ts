import type { Place } from "../../../checker.ts"
import type { Blames } from "../blames.ts"
import { type Batch, endOf, type Transaction } from "../facts.ts"

const property = "only-committed-is-visible"

/** A transaction has read a record of another one before its own commit. */
interface Dependency {
  readonly writer: Transaction
  readonly part: string
  readonly offset: number
  readonly matters: readonly [write: Place, read: Place]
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
export function checkCycles(blames: Blames, transactions: readonly Transaction[]): void {
  const earliest = new Map<Transaction, Earliest>()
  const path: { readonly reader: Transaction; readonly left: Dependency[]; taken?: Dependency }[] = []
  const onPath = new Set<Transaction>()

  function enter(reader: Transaction): void {
    earliest.set(reader, { line: reader.commit?.[0] ?? 0, because: undefined })
    path.push({ reader, left: dependenciesOf(reader) })
    onPath.add(reader)
  }

  function blameCycle(last: Dependency): void {
    const from = path.findLastIndex(({ reader }) => reader === last.writer)
    const matters = path.slice(from).flatMap(({ taken }) => taken?.matters ?? [])
    blames.add({ ...last, property, anomaly: from === path.length - 1 ? "precommitted-read" : "G1c", matters })
  }

  let cycles = 0
  for (const transaction of transactions) {
    if (!earliest.has(transaction)) enter(transaction)
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      const dependency = top.left.at(-1)
      if (dependency === undefined) {
        checkReaders(blames, top.reader, earliest)
        onPath.delete(top.reader)
        path.pop()
        continue
      }
      top.taken = dependency
      const known = earliest.get(dependency.writer)
      if (known === undefined) enter(dependency.writer)
      else {
        top.left.pop()
        if (dependency.writer === top.reader) blameCycle(dependency)
        else if (onPath.has(dependency.writer) && cycles < cyclesMost) {
          cycles += 1
          blameCycle(dependency)
        } else if (known.line > (earliest.get(top.reader)?.line ?? 0))
          earliest.set(top.reader, { line: known.line, because: dependency })
      }
    }
  }
}

/** Only one cycle is shown, and each takes time. */
const cyclesMost = 10

function dependenciesOf({ reads }: Transaction): Dependency[] {
  const byWriter = new Map<Transaction, Dependency>()
  for (const { part, by, entries } of reads)
    for (const { batch, offset } of entries) {
      const writer = batch?.transaction
      if (writer !== undefined && !byWriter.has(writer))
        byWriter.set(writer, { writer, part, offset, matters: [(batch as Batch).place, by] })
    }
  return [...byWriter.values()]
}

/** Nobody has read a transaction before it can have committed. */
function checkReaders(blames: Blames, transaction: Transaction, earliest: ReadonlyMap<Transaction, Earliest>): void {
  const { line = 0, because } = earliest.get(transaction) ?? {}
  if (because === undefined) return
  for (const { entries, place } of transaction.batches)
    for (const entry of entries)
      if (entry?.committedRead !== undefined && endOf(entry.committedRead) < line)
        blames.add({
          ...because,
          property,
          anomaly: "G1c-realtime",
          matters: [place, entry.committedRead, ...because.matters],
        })
}
