// The dictionary between rows and paths through the diagram. A level has several components, and an edge of that level has
// the number of one combination of their values. A component that has had only one value has no level.

import type { ComponentValues } from "../memo/catalogue.ts"
import type { RowWrites } from "../memo/effect-runner.ts"
import { IntList } from "../memo/int-list.ts"
import { PairMap } from "../memo/pair-map.ts"
import { withSlots } from "../memo/row-capacity.ts"

export const noLevel = -1
/** The empty list of writes. */
export const noWrites = 0

/** A component that joins a level later has number 0 in all earlier combinations, so zeros at the end do not count. */
const keyOf = (numbers: readonly number[]): string => numbers.slice(0, numbers.findLastIndex(Boolean) + 1).join()

interface Level {
  readonly slots: number[]
  readonly combinations: number[][]
  readonly byKey: Map<string, number>
}

export class Levels {
  readonly count: number
  /** By level: the value of the edge that the running operation has taken. */
  readonly path: Int32Array
  /** By list of writes: its first level, and the list for the other levels. */
  readonly levelOfList = new IntList()
  readonly restOfList = new IntList()
  readonly #components: readonly ComponentValues[]
  readonly #choose: (slot: number) => number
  readonly #levels: readonly Level[]
  /** By slot: its level plus 1, and its index there. */
  #levelOf: Int32Array = new Int32Array(0)
  #indexOf: Int32Array = new Int32Array(0)
  /** By list: the number of what it writes to its first level. */
  readonly #changeOfList = new IntList()
  readonly #changes: RowWrites[] = []
  readonly #changeNumbers = new Map<string, number>()
  readonly #lists = new PairMap()
  /** By change and value: the new value plus 1. */
  readonly #changed = new PairMap()

  /** `choose` gives a component its level. */
  constructor(components: readonly ComponentValues[], count: number, choose: (slot: number) => number) {
    this.count = count
    this.path = new Int32Array(count)
    this.#components = components
    this.#choose = choose
    this.#levels = Array.from({ length: count }, () => ({ slots: [], combinations: [[]], byKey: new Map([["", 0]]) }))
    this.levelOfList.add(noLevel)
    this.restOfList.add(noWrites)
    this.#changeOfList.add(0)
  }

  levelOf(slot: number): number {
    return slot < this.#levelOf.length ? (this.#levelOf[slot] as number) - 1 : noLevel
  }

  slotsAt(level: number): readonly number[] {
    return (this.#levels[level] as Level).slots
  }

  /** Gives a level to each component that has got a second value. Returns whether there was one. */
  admitComponents(): boolean {
    this.#levelOf = withSlots(this.#levelOf, this.#components.length)
    this.#indexOf = withSlots(this.#indexOf, this.#components.length)
    let hasAdmitted = false
    for (const [slot, { list }] of this.#components.entries()) {
      if (list.length === 1 || this.levelOf(slot) !== noLevel) continue
      const level = this.#choose(slot)
      const { slots, combinations } = this.#levels[level] as Level
      this.#levelOf[slot] = level + 1
      this.#indexOf[slot] = slots.push(slot) - 1
      for (const numbers of combinations) numbers.push(0)
      hasAdmitted = true
    }
    return hasAdmitted
  }

  /** The number that a component has on an edge of its level. */
  numberIn(level: number, value: number, slot: number): number {
    return ((this.#levels[level] as Level).combinations[value] as number[])[this.#indexOf[slot] as number] as number
  }

  numberOnPath(slot: number): number {
    const level = this.levelOf(slot)
    return level === noLevel ? 0 : this.numberIn(level, this.path[level] as number, slot)
  }

  /** Writes the state on the path to a row. */
  fillRow(row: Int32Array = new Int32Array(this.#components.length)): Int32Array {
    for (let level = 0; level < this.count; level += 1) {
      const { slots, combinations } = this.#levels[level] as Level
      const numbers = combinations[this.path[level] as number] as number[]
      for (let at = 0; at < slots.length; at += 1) row[slots[at] as number] = numbers[at] as number
    }
    return row
  }

  /** The value that a row has at a level. Undefined if no edge has it. */
  findValue(level: number, row: Int32Array): number | undefined {
    const { slots, byKey } = this.#levels[level] as Level
    return byKey.get(keyOf(slots.map((slot) => row[slot] ?? 0)))
  }

  /** The writes to the levels from `first` to `last`, as a list in that order. */
  listWrites(writes: RowWrites, first: number, last: number, direction: 1 | -1): number {
    let list = noWrites
    for (let level = last; direction * (level - first) >= 0; level -= direction) {
      // `writes` has pairs of a slot and a number, and `at & ~1` is the index of the slot in the pair.
      const own = writes.filter((_, at) => this.levelOf(writes[at & ~1] as number) === level)
      if (own.length > 0) list = this.#prepend(level, own, list)
    }
    return list
  }

  #prepend(level: number, writes: RowWrites, rest: number): number {
    const change = this.#changeNumbers.get(writes.join()) ?? this.#changes.push(writes) - 1
    this.#changeNumbers.set(writes.join(), change)
    const known = this.#lists.get(change, rest)
    if (known !== 0) return known
    this.#lists.set(change, rest, this.levelOfList.length)
    this.levelOfList.add(level)
    this.restOfList.add(rest)
    this.#changeOfList.add(change)
    return this.levelOfList.length - 1
  }

  /** The value of an edge after a list has written to its first level. */
  apply(list: number, value: number): number {
    const change = this.#changeOfList.all[list] as number
    const known = this.#changed.get(change, value)
    if (known !== 0) return known - 1
    const { combinations, byKey } = this.#levels[this.levelOfList.all[list] as number] as Level
    const numbers = [...(combinations[value] as number[])]
    const writes = this.#changes[change] as RowWrites
    for (let at = 0; at < writes.length; at += 2)
      numbers[this.#indexOf[writes[at] as number] as number] = writes[at + 1] as number
    const key = keyOf(numbers)
    const result = byKey.get(key) ?? combinations.push(numbers) - 1
    byKey.set(key, result)
    this.#changed.set(change, value, result + 1)
    return result
  }
}
