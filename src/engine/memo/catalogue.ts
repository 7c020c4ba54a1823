// The dictionary between states and rows. For the state `{ leader: 2, logs: { 1: ["a"] } }`, it may have the components
// `leader` and `logs.1`, each with the list of the values that it has had so far. A row has one index into each list.
// Components and values are only ever added, so a row stays valid.
//
// A place is a node in the tree of a state's parts, such as `logs` or `logs.1`, and its split says how it divides into
// children. Most places are components, and have a slot, which is their index in a row. If a component's content is in its
// children, its own value is the marker `splitUp`. A set with the split `byItem` has one child for each item.
//
// Two kinds of place store no value, and so have slot -1: a key that the model's `components` declares as split, because
// it is always a record, and a selection, which groups the items of a set that one call of `where` matches.

import { invariant } from "../../support/errors.ts"
import { notARecordError } from "../check-model.ts"
import { hasFields } from "../collections.ts"
import type { Model } from "../model.ts"
import { byItem } from "../splits/items.ts"
import {
  declaredSplits,
  isDeclaredSplit,
  type Parts,
  partsOf,
  type Split,
  type Splits,
  splitOfPart,
} from "../splits/split.ts"
import { hashAt, newComponentHasher, type ValueHash } from "./hash.ts"
import { doubleCapacity, IntList } from "./int-list.ts"
import { absent, addChild, newPlace, type StatePlace, selectionPrefix, splitUp } from "./place.ts"
import { ValueList } from "./value-list.ts"

/** The values of one component. Rows refer to them by number. */
export interface ComponentValues {
  readonly place: StatePlace
  /** By number. The initial state has number 0. */
  readonly list: unknown[]
  /**
   * By number: two hashes of the value, which are the same in every run and on every machine. Both are 0 for number 0.
   */
  low: Int32Array
  high: Int32Array
}

/** Keeps the numbers of components and values the same in all threads of a search. */
export interface NumberSync {
  /** Locks the numbers, adds those that other threads have made, then runs `work`. */
  exclusively<T>(work: () => T): T
  /** Announces a new component, as a path of names. */
  announceComponent(path: readonly string[]): void
  announceValue(slot: number, value: unknown): void
}

/**
 * Gives numbers to the components of a model's states and to their values. A state is then a row: for each component,
 * the number of its value. The initial state is all zeros. A component that appears later has number 0 in all earlier
 * rows, which means that it is absent there.
 */
export interface ComponentCatalogue<S extends object> {
  readonly model: Pick<Model<S>, "name" | "components" | "initial">
  readonly splits: Splits
  /** The places of the state's keys. */
  readonly top: ReadonlyMap<string, StatePlace>
  /** By ID. All threads of a search add them in the same order. */
  readonly places: readonly StatePlace[]
  /** By slot, which is the index of a component in a row. */
  readonly slots: readonly ComponentValues[]
  /** The slot of each value, in the order in which they were added. */
  readonly added: IntList
  /** The place with this name in another place. A new name gets a new component, or a new selection. */
  child(place: StatePlace, name: string): StatePlace
  /**
   * The number of a value. A new value gets the next number. Fails with BAD_MODEL where the value is not plain data.
   */
  numberOf(slot: number, value: unknown): number
  valueOf(slot: number, number: number): unknown
  /** The hash of a value for a component. Fails like `numberOf`. */
  hashOf(slot: number, value: unknown): ValueHash
  /**
   * The listener is called when a record gets a new part, or a component its second value. Memoized answers may depend
   * on this.
   */
  onChange(listener: Listener): void
  /** From now on numbers are shared with other threads. */
  synchronise(sync: NumberSync): void
  /** Adds what another thread has announced. */
  readonly adopt: {
    component(path: readonly string[]): void
    value(slot: number, value: unknown): void
  }
}

type Listener = (place: StatePlace, what: "component" | "second value") => void

const knownChild = ({ children, selections }: StatePlace, name: string): StatePlace | undefined =>
  children.get(name) ?? selections.get(name)

const singleThread: NumberSync = { exclusively: (work) => work(), announceComponent: () => {}, announceValue: () => {} }

export function newCatalogue<S extends object>(
  model: Pick<Model<S>, "name" | "components" | "initial">,
  splits: Splits = declaredSplits(model),
): ComponentCatalogue<S> {
  const hashOf = newComponentHasher(model.name)
  const slots: ComponentValues[] = []
  const numbers: ValueList[] = []
  const places: StatePlace[] = []
  const added = new IntList()
  const listeners: Listener[] = []
  let sync = singleThread
  const top = new Map<string, StatePlace>()

  function addPlace(name: string, parent: StatePlace | null, slot: number, split: Split): StatePlace {
    const place = newPlace(places.length, name, parent, slot, split)
    places.push(place)
    return place
  }

  function addComponent(name: string, parent: StatePlace | null, split: Split, initial: unknown): StatePlace {
    const place = addPlace(name, parent, slots.length, split)
    const values = new ValueList()
    slots.push({ place, list: values.list, low: new Int32Array(4), high: new Int32Array(4) })
    numbers.push(values)
    addValue(place.slot, initial)
    return place
  }

  function addValue(slot: number, value: unknown, hash: ValueHash = checkedHash(slot, value)): number {
    const values = slots[slot] as ComponentValues
    const number = (numbers[slot] as ValueList).add(value, hash)
    added.add(slot)
    if (number >= values.low.length) {
      values.low = doubleCapacity(values.low)
      values.high = doubleCapacity(values.high)
    }
    if (number > 0) {
      const { low, high } = hashAt(values.place.name, hash)
      values.low[number] = low
      values.high[number] = high
    }
    if (number === 1) for (const listener of listeners) listener(values.place, "second value")
    return number
  }

  function checkedHash(slot: number, value: unknown): ValueHash {
    return hashOf(value, (slots[slot] as ComponentValues).place.name)
  }

  function find(slot: number, value: unknown, hash: ValueHash): number | undefined {
    return (numbers[slot] as ValueList).find(value, hash)
  }

  function numberOf(slot: number, value: unknown): number {
    const known = (numbers[slot] as ValueList).findScalar(value)
    if (known !== undefined) return known
    const hash = checkedHash(slot, value)
    return find(slot, value, hash) ?? newNumber(slot, value, hash)
  }

  const newNumber = (slot: number, value: unknown, hash: ValueHash): number =>
    sync.exclusively(() => {
      const known = find(slot, value, hash)
      if (known !== undefined) return known
      sync.announceValue(slot, value)
      return addValue(slot, value, hash)
    })

  function child(place: StatePlace, name: string): StatePlace {
    return knownChild(place, name) ?? sync.exclusively(() => knownChild(place, name) ?? newChild(place, name))
  }

  function newChild(place: StatePlace, name: string): StatePlace {
    sync.announceComponent([...place.path, name])
    return addTo(place, name)
  }

  function placeAt([key, ...rest]: readonly string[]): StatePlace {
    return rest.reduce((place, name) => place.children.get(name) as StatePlace, top.get(key as string) as StatePlace)
  }

  function addTo(place: StatePlace, name: string): StatePlace {
    if (place.split === byItem && name.startsWith(selectionPrefix)) return addSelection(place, name)
    const made = addComponent(name, place, splitOfPart(place.split, name), absent)
    const selecting = [...place.selections.values()].filter(({ item }) => hasFields(made.item, item as Parts))
    for (const parent of [place, ...selecting]) {
      addChild(parent, name, made)
      for (const listener of listeners) listener(parent, "component")
    }
    return made
  }

  function addSelection(set: StatePlace, name: string): StatePlace {
    const selection = addPlace(name, set, -1, byItem)
    for (const [text, child] of set.children)
      if (hasFields(child.item, selection.item as Parts)) addChild(selection, text, child)
    set.selections.set(name, selection)
    return selection
  }

  /** Creates a place with the components that it has in the initial state. */
  function initialise(name: string, parent: StatePlace | null, split: Split, value: unknown): StatePlace {
    const parts = partsOf(split, value)
    const isDeclared = parent === null && isDeclaredSplit(model, name)
    if (isDeclared && parts === undefined) throw notARecordError(model.name, name, model.components?.[name as keyof S])
    const place = isDeclared
      ? addPlace(name, null, -1, split)
      : addComponent(name, parent, split, parts === undefined ? value : splitUp)
    for (const part of Object.keys(typeof split === "number" ? (parts ?? {}) : split.parts)) {
      place.initial += 1
      addChild(
        place,
        part,
        initialise(part, place, splitOfPart(split, part), parts === undefined ? absent : parts[part]),
      )
    }
    return place
  }

  for (const [key, split] of Object.entries(splits))
    top.set(key, initialise(key, null, split, model.initial[key as keyof S]))

  return {
    model,
    splits,
    top,
    places,
    slots,
    added,
    child,
    numberOf,
    hashOf: checkedHash,
    valueOf: (slot, number) => {
      const values = slots[slot]
      invariant(values !== undefined && number < values.list.length, "a row has a number that no value has")
      return values.list[number]
    },
    onChange: (listener) => listeners.push(listener),
    synchronise: (other) => {
      sync = other
    },
    adopt: {
      component: (path) => addTo(placeAt(path.slice(0, -1)), path.at(-1) as string),
      value: addValue,
    },
  }
}
