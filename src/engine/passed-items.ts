// Remembers which items have passed the checks of `findInEach`, while one state follows another.
//
// 1. A check gets a view that records what it reads: single entries of a record, such as `replicas.1/orders-0`, or else a whole key of the
//    state. So a check may read anything, also what belongs to another item.
// 2. An item counts as passed only while all of that has the same value as when it was read. States may come in any order.
// 3. No view is used for two checks. A cache that goes by the identity of a view would hide reads.

import { isPlainRecord } from "../support/collections.ts"
import { sameData } from "./data.ts"
import type { ItemCheck } from "./find-in-each.ts"
import { writtenBetween } from "./large-records.ts"
import type { Where } from "./where.ts"

type Entries = Readonly<Record<string, unknown>>

/** What is known about one check. */
interface CheckStatus {
  context: unknown
  /** By the index of the item. */
  readonly statuses: ItemStatus[]
  /** The list of which all items have passed, if there is one. */
  passedItems: readonly unknown[] | null
}

/** What is known about one item and one check. */
interface ItemStatus {
  readonly check: CheckStatus
  item: unknown
  hasPassed: boolean
}

/** A key of the state, with the items whose checks have read it. */
interface KeyReaders {
  value: unknown
  readonly ofWhole: Set<ItemStatus>
  readonly byEntry: Map<string, Set<ItemStatus>>
}

export class PassedItems<S extends object> {
  readonly #readers = new Map<string, KeyReaders>()
  readonly #checks = new WeakMap<object, CheckStatus>()
  #state: S | undefined

  /** The keys of the state on which the remembered results can depend. */
  get keysRead(): Iterable<string> {
    return this.#readers.keys()
  }

  /** Does what `findInEach` does, but skips the items that are known to pass. */
  find<T, C>(state: S, items: readonly T[], check: ItemCheck<S, T, C>, context: C): Where | null {
    this.#moveTo(state)
    const known = this.#statusOf(check, context)
    if (known.passedItems === items) return null
    known.passedItems = null
    const { statuses } = known
    for (let index = 0; index < items.length; index += 1) {
      const item = items[index] as T
      statuses[index] ??= { check: known, item, hasPassed: false }
      const status = statuses[index] as ItemStatus
      if (status.item !== item) {
        status.hasPassed &&= sameData(status.item, item)
        status.item = item
      }
      status.hasPassed ||= check(this.#newStateView(state, status), item, context) === null
      // The location of a violation is kept, so it must not contain a view.
      if (!status.hasPassed) return check(state, item, context)
    }
    known.passedItems = items
    return null
  }

  #statusOf(check: object, context: unknown): CheckStatus {
    const known = this.#checks.get(check) ?? { context, statuses: [], passedItems: null }
    this.#checks.set(check, known)
    if (!sameData(known.context, context)) known.statuses.forEach(forget)
    known.context = context
    return known
  }

  #moveTo(state: S): void {
    if (state === this.#state) return
    this.#state = state
    for (const [key, readers] of this.#readers) {
      const [before, after] = [readers.value, (state as Entries)[key]]
      if (before === after) continue
      readers.value = after
      forgetAll(readers.ofWhole)
      for (const name of writtenBetween(before, after) ?? readers.byEntry.keys())
        if (!isPlainRecord(after) || (before as Entries | undefined)?.[name] !== after[name])
          forgetAll(readers.byEntry.get(name))
    }
  }

  #newStateView(state: S, status: ItemStatus): S {
    const read = (key: string): unknown => {
      const readers = this.#readersOf(state, key)
      if (isPlainRecord(readers.value)) return newRecordView(readers, status)
      readers.ofWhole.add(status)
      return readers.value
    }
    // All states of a model have the same keys, so a question about those is not a read.
    return newView(state as Entries, read, () => {}) as S
  }

  #readersOf(state: S, key: string): KeyReaders {
    const known = this.#readers.get(key)
    if (known !== undefined) return known
    const readers: KeyReaders = { value: (state as Entries)[key], ofWhole: new Set(), byEntry: new Map() }
    this.#readers.set(key, readers)
    return readers
  }
}

function forget(status: ItemStatus): void {
  status.hasPassed = false
  status.check.passedItems = null
}

function forgetAll(statuses: Set<ItemStatus> | undefined): void {
  if (statuses === undefined || statuses.size === 0) return
  statuses.forEach(forget)
  statuses.clear()
}

function newRecordView({ value, ofWhole, byEntry }: KeyReaders, status: ItemStatus): Entries {
  function read(name: string): unknown {
    const statuses = byEntry.get(name)
    if (statuses === undefined) byEntry.set(name, new Set([status]))
    else statuses.add(status)
    return (value as Entries)[name]
  }
  return newView(value as Entries, read, () => ofWhole.add(status))
}

/** Shows a record with the values of `read`. It calls `onKeys` if the reader learns which keys the record has. */
const newView = (record: Entries, read: (key: string) => unknown, onKeys: () => void): Entries =>
  // A proxy of a frozen record would have to return the very same values, so the target is an empty object.
  new Proxy(
    {},
    {
      get: (_, key) => (typeof key === "string" ? read(key) : undefined),
      has(_, key) {
        onKeys()
        return key in record
      },
      ownKeys() {
        onKeys()
        return Object.keys(record)
      },
      getOwnPropertyDescriptor(_, key) {
        onKeys()
        return Object.hasOwn(record, key)
          ? { configurable: true, enumerable: true, get: () => read(key as string) }
          : undefined
      },
    },
  )
