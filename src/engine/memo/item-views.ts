// What code sees of a set or a bag that has a component for each item.
//
// 1. The functions of `set` and `bag` find an `ItemStore` behind it, and read or change only the items that they name.
// 2. Any other use reads all items first, and then works on an ordinary array. So no callback ever gets an item that the state
//    lacks, and the order of its calls is that of plain execution.

import type { CanonicalForm } from "../canonical.ts"
import { type ItemStore, itemStoreKey } from "../collections.ts"
import { assignment } from "../draft/assignment.ts"
import { backingKey, checkOpen, DraftNode, type DraftScope, type DraftStandIn } from "../draft/draft-node.ts"
import { immerState, immerStateOf } from "../draft/immer-state.ts"
import { draftOf } from "../draft/proxy.ts"
import { viewKey } from "../getter-record.ts"
import { absent, type StatePlace, selectionPrefix } from "./place.ts"
import type { RowReader } from "./row-reader.ts"
import { listItems, newValueBuilder } from "./row-to-state.ts"

/** The items of the row that the reader shows, with the changes of an effect. */
class RowItems implements ItemStore {
  readonly place: StatePlace
  /** By the place of an item: its new count, or `absent`. */
  readonly changes = new Map<StatePlace, unknown>()
  protected readonly reader: RowReader

  constructor(reader: RowReader, place: StatePlace) {
    this.reader = reader
    this.place = place
  }

  count({ text }: CanonicalForm): number {
    const count = this.countAt(this.childOf(text))
    return count === absent ? 0 : (count as number)
  }

  setCount(_item: CanonicalForm, _count: number): void {
    throw new TypeError(`${this.place.name} is changed outside an effect`)
  }

  where({ text }: CanonicalForm): unknown[] {
    return this.itemsOf(this.childOf(selectionPrefix + text))
  }

  protected itemsOf(parent: StatePlace): unknown[] {
    const counts = this.reader.listNames(parent).map((name) => this.countAt(parent.children.get(name) as StatePlace))
    return listItems(parent, counts)
  }

  protected childOf(name: string): StatePlace {
    return this.reader.childOf(this.place, name) as StatePlace
  }

  private countAt(item: StatePlace): unknown {
    return this.changes.get(item) ?? this.reader.ownValueAt(item)
  }
}

/** For guards and properties. It always shows the row that the reader shows. */
export function newItemsView(reader: RowReader, place: StatePlace): readonly unknown[] {
  const store = new RowItems(reader, place)
  const build = newValueBuilder()
  let all: unknown[] = []
  // The recording in which `all` was read. Each run of a query is a new recording, and must read the items again to record them.
  let readIn = -1
  function readAll(): unknown[] {
    if (readIn !== reader.recording) all = reader.valueAt(place, build) as unknown[]
    readIn = reader.recording
    return all
  }
  return newLazyArray(readAll, (key) => (key === itemStoreKey ? store : key === viewKey || undefined))
}

/** For an effect. Like any draft, it stands for the value that its place had before the effect. */
export class ItemsDraft extends RowItems implements DraftStandIn {
  readonly proxy: object
  /** An ordinary draft of all items, once the effect has needed them. `changes` then counts no more. */
  whole: unknown[] | null = null
  readonly #scope: DraftScope

  constructor(reader: RowReader, scope: DraftScope, place: StatePlace) {
    super(reader, place)
    this.#scope = scope
    this.proxy = newLazyArray(
      () => this.valueAfter(),
      (key) => {
        checkOpen(scope)
        if (key === itemStoreKey) return this.whole === null ? this : undefined
        if (key === immerState) return immerStateOf(this.proxy)
        return key === backingKey ? this : undefined
      },
    )
  }

  override setCount({ text }: CanonicalForm, count: number): void {
    assignment.hasChanged = true
    this.changes.set(this.childOf(text), count === 0 ? absent : count)
  }

  valueBefore(): object {
    return this.reader.valueAt(this.place) as object
  }

  valueAfter(): unknown[] {
    checkOpen(this.#scope)
    this.place.wasReadWhole = true
    this.whole ??= draftOf(new DraftNode(this.#scope, Object.freeze(this.itemsOf(this.place)), null)) as unknown[]
    return this.whole
  }
}

const ownKeys: readonly (string | symbol)[] = [itemStoreKey, backingKey, immerState, viewKey]

/** An array that passes every use on to `all()`. For the engine's own symbols it asks `own`. */
function newLazyArray(all: () => unknown[], own: (key: string | symbol) => unknown): unknown[] {
  const proxy: unknown[] = new Proxy([], {
    get(_, key) {
      if (ownKeys.includes(key)) return own(key)
      const items = all()
      const value: unknown = Reflect.get(items, key)
      if (typeof value !== "function" || key === "constructor") return value
      // A method is several times as fast on the array itself. `sort` and `reverse` return that array.
      return (...args: unknown[]): unknown => {
        const result: unknown = value.apply(items, args)
        return result === items ? proxy : result
      }
    },
    has: (_, key) => (ownKeys.includes(key) ? own(key) !== undefined : key in all()),
    set: (_, key, value) => Reflect.set(all(), key, value),
    deleteProperty: (_, key) => Reflect.deleteProperty(all(), key),
    defineProperty: (_, key, given) => Reflect.defineProperty(all(), key, given),
    ownKeys: () => Reflect.ownKeys(all()),
    getOwnPropertyDescriptor(_, key) {
      const found = ownKeys.includes(key) ? undefined : Reflect.getOwnPropertyDescriptor(all(), key)
      return found && { ...found, writable: true, configurable: key !== "length" }
    },
    preventExtensions: () => false,
  })
  return proxy
}
