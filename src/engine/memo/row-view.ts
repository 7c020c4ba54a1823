import { newGetterRecord, viewKey } from "../getter-record.ts"
import { byItem } from "../splits/items.ts"
import type { Parts } from "../splits/split.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { newItemsView } from "./item-views.ts"
import { absent, type StatePlace, splitUp } from "./place.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import { type RowPositions, RowReader } from "./row-reader.ts"

/**
 * Returns a function that gives guards and properties the read-only state: plain data that records which components are read. It is
 * built once and always shows the row that the recorder holds.
 */
export function newRowView<S extends object>(
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
  positions: RowPositions,
): () => Readonly<S> {
  const { lender } = recorder
  const reader = new RowReader(catalogue, recorder, positions)
  const places = [...catalogue.top.values()]
  const owner = Symbol("state")
  const newView = (getterOf: (place: StatePlace) => () => unknown): S =>
    newGetterRecord(owner, [...catalogue.top.keys()], places.map(getterOf)) as S
  const lend = lender.lending(
    newView((place) => newGetter(reader, place)),
    "a state",
  )
  // `avoidsProxies` is set while code runs again because it has passed a proxy to `structuredClone`. It then gets plain values.
  return () => (lender.avoidsProxies ? newView((place) => () => reader.valueAt(place)) : lend())
}

/** The getter returns the value of a place, a view of it, or `absent`. */
function newGetter(reader: RowReader, place: StatePlace): () => unknown {
  if (place.split === 0) return () => reader.visibleValueAt(place)
  const lend = reader.lender.lending(newPlaceView(reader, place), place.name)
  return () => {
    const value = reader.ownValueAt(place)
    return value === splitUp ? lend() : value
  }
}

function newPlaceView(reader: RowReader, place: StatePlace): object {
  const { split, children } = place
  if (split === byItem) return newItemsView(reader, place)
  if (typeof split === "number") return newOpenRecord(reader, place)
  const getters = Array.from(children.values(), (child) => newGetter(reader, child))
  return newGetterRecord(Symbol("place"), [...children.keys()], getters, { isArray: split.isArray })
}

/** A record whose names come and go. */
function newOpenRecord(reader: RowReader, place: StatePlace): Readonly<Parts> {
  const getters = new Map<string, () => unknown>()

  function own(name: string | symbol): unknown {
    if (typeof name === "symbol") return absent
    let getter = getters.get(name)
    if (getter === undefined) {
      getter = newGetter(reader, reader.childOf(place, name) as StatePlace)
      getters.set(name, getter)
    }
    return getter()
  }

  function refuse(_target: Parts, name: string | symbol): never {
    throw new TypeError(`${place.name}.${String(name)} is changed outside an effect`)
  }

  return new Proxy<Parts>(
    {},
    {
      get(target, name) {
        const value = own(name)
        return value === absent ? Reflect.get(target, name) : value
      },
      has: (target, name) => name === viewKey || own(name) !== absent || name in target,
      ownKeys: () => reader.listNames(place).filter((name) => own(name) !== absent),
      getOwnPropertyDescriptor(_target, name) {
        const value = own(name)
        return value === absent ? undefined : { configurable: true, enumerable: true, writable: false, value }
      },
      set: refuse,
      deleteProperty: refuse,
      defineProperty: refuse,
    },
  )
}
