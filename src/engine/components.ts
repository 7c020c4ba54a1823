// Gives a plain state an exact key, so that shrinking can recognise states that it has seen. Each component of the
// state, such as `brokers.1`, gets the number of its value, and the list of those numbers identifies the state. The
// searches use the similar rows of memo/catalogue.ts instead, which can also be turned back into states.

import { cached, isPlainRecord } from "../support/collections.ts"
import { notARecordError, notDataError, wrongKeysError } from "./check-model.ts"
import { newValueInterner } from "./intern.ts"
import { componentsOf, type Model } from "./model.ts"

/** The numbers of a state's components, by slot. 0, or nothing at the end, where the state does not have the component. */
export type StateRow = readonly number[]

/** Turns states into rows of numbers. Two rows of the same interner are equal exactly when the states are. */
export interface StateInterner<S> {
  row(state: S): StateRow
  /** The name of each slot (`brokers.1`), in the order in which components were first seen. */
  readonly slots: readonly string[]
}

interface Entry {
  readonly slot: number
  readonly id: number
}

/** A key of the state: the slots of its components, and the entries of the records met so far. */
interface Column {
  readonly key: string
  readonly split: "one" | "each" | "eachField"
  readonly slotOf: Map<string, number>
  readonly known: WeakMap<object, readonly Entry[]>
}

/**
 * Makes an interner for the states of one model. A component gets its slot when it is first seen, so entries of an `each`
 * record may come and go. Fails with BAD_MODEL on data that is not plain JSON, and names the component.
 */
export function newInterner<S extends object>(
  model: Pick<Model<S>, "name" | "initial" | "components">,
): StateInterner<S> {
  const { name } = model
  const components = componentsOf(model)
  const columns = (Object.keys(components) as (keyof S & string)[]).map((key): Column & { key: keyof S } => ({
    key,
    split: components[key],
    slotOf: new Map(),
    known: new WeakMap(),
  }))
  const { idOf } = newValueInterner()
  const slots: string[] = []

  function entry({ key, slotOf }: Column, part: string, value: unknown): Entry {
    const component = part === "" ? key : `${key}.${part}`
    const id = idOf(value)
    if (id === 0) throw notDataError(name, value, component)
    let slot = slotOf.get(part)
    if (slot === undefined) {
      slot = slots.length
      slots.push(component)
      slotOf.set(part, slot)
    }
    return { slot, id }
  }

  /** The components of one key of the state. `eachField` splits like `each` here, by entry only. */
  function entries(column: Column, value: unknown): readonly Entry[] {
    if (column.split === "one") return [entry(column, "", value)]
    if (!isPlainRecord(value)) throw notARecordError(name, column.key, column.split)
    return Object.keys(value).map((part) => entry(column, part, value[part]))
  }

  /** Frozen values cannot change, and states share them. So their entries are cached by identity. */
  function remembered(column: Column, value: unknown): readonly Entry[] {
    const isShared = typeof value === "object" && value !== null && Object.isFrozen(value)
    if (!isShared) return entries(column, value)
    return cached(column.known, value, () => entries(column, value))
  }

  function row(state: S): StateRow {
    if (Object.keys(state).length !== columns.length) throw wrongKeysError(name, Object.keys(components), state)
    const ids: number[] = new Array(slots.length).fill(0)
    for (const column of columns) for (const found of remembered(column, state[column.key])) put(ids, found)
    return ids
  }

  return { row, slots }
}

/** New slots may be added while a row is made. */
function put(ids: number[], { slot, id }: Entry): void {
  while (ids.length <= slot) ids.push(0)
  ids[slot] = id
}

/** A key that is the same for two rows exactly when they are equal. Slots that are added later do not change it. */
export function rowKey(row: StateRow): string {
  let key = ""
  for (let slot = 0, length = usedLength(row); slot < length; slot += 1) {
    const id = row[slot] as number
    key += String.fromCharCode(id & 0xffff, id >>> 16)
  }
  return key
}

function usedLength(row: StateRow): number {
  let length = row.length
  while (length > 0 && row[length - 1] === 0) length -= 1
  return length
}
