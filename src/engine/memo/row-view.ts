import { newGetterRecord, viewKey } from "../getter-record.ts"
import type { Parts } from "../splits/split.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { absent, type StatePlace, splitUp } from "./place.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import { type RowPositions, RowReader } from "./row-reader.ts"

/**
 * The read-only state that guards and properties see: plain data that records which components are read. It is built once
 * and always shows the row that the recorder holds.
 */
export function newRowView<S extends object>(
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
  positions: RowPositions,
): Readonly<S> {
  const reader = new RowReader(catalogue, recorder, positions)
  const getters = Array.from(catalogue.top.values(), (place) => newGetter(reader, place))
  return newGetterRecord(Symbol("state"), [...catalogue.top.keys()], getters) as S
}

/** The getter returns the value of a place, a view of it, or `absent`. */
function newGetter(reader: RowReader, place: StatePlace): () => unknown {
  const { split, children } = place
  if (split === 0) return () => reader.visibleValueAt(place)
  const view =
    typeof split === "number"
      ? newOpenRecord(reader, place)
      : newGetterRecord(
          Symbol("place"),
          [...children.keys()],
          Array.from(children.values(), (child) => newGetter(reader, child)),
          { isArray: split.isArray },
        )
  return () => {
    const value = reader.ownValueAt(place)
    return value === splitUp ? view : value
  }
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
