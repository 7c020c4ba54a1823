// Symmetry reduction. If brokers 1 and 2 are interchangeable, "1 leads and 2 is down" behaves like "2 leads and 1 is
// down", so the search stores only one of the two. A permutation of the members changes a row in two ways: it moves
// components (`brokers.1` to `brokers.2`), and it renames members inside values (`leader: 1` to `leader: 2`). The
// result is an image of the row, and the smallest image is the canonical row.

import { QuorateError, shouldPropagate } from "../../../support/errors.ts"
import { deepFreeze } from "../../data.ts"
import type { ComponentCatalogue, ComponentValues } from "../../memo/catalogue.ts"
import { absent, type StatePlace, splitUp } from "../../memo/place.ts"
import type { Symmetry } from "../../model.ts"
import { byItem } from "../../splits/items.ts"
import { type KeyRenaming, renameComponent, renameItem, renamingOf } from "./renaming.ts"
import { listPermutations } from "./symmetry.ts"

/** Chooses the one row that stands for all rows that are equal up to a permutation of members. */
export interface Canonicaliser {
  /** Replaces a row by the one that represents it, and returns how many rows that one represents. */
  canonise(row: Int32Array): number
  /** The image of a row under one of the `size` permutations. Permutation 0 changes nothing. */
  imageOf(row: Int32Array, permutation: number): Int32Array
  readonly size: number
  /** The components that a permutation can change, in the order in which rows are compared. This can add components. */
  order(): Int32Array
  /** The component whose value a permutation moves to this one. */
  sourceOf(permutation: number, slot: number): number
  /** The number that a component gets under a permutation, where its source has this number. */
  imageAt(permutation: number, slot: number, number: number): number
}

/** A permutation of members, and what it does to components and their values. */
interface Permutation {
  /** By key of the state. */
  readonly renamings: ReadonlyMap<string, KeyRenaming>
  /** By component: the component to which its value moves. */
  readonly targets: number[]
  /** By component: the component from which its value comes. */
  source: Int32Array
  /** By source component, then by number of the value: the number of its image, or -1 where it is not computed yet. */
  readonly images: (Int32Array | undefined)[]
}

function refuseItem(): never {
  throw new TypeError("it must return one item of plain data for each item of a set")
}

/**
 * The image of each value is computed once and then looked up. Of all images of a row, the one with the smallest hashes
 * is chosen, compared component by component in the order of their names. This depends only on the state, not on when
 * its values were first met, so every thread and every run makes the same choice.
 */
export function newCanonicaliser<S extends object>(
  catalogue: ComponentCatalogue<S>,
  symmetries: readonly Symmetry<S>[],
): Canonicaliser {
  const { slots } = catalogue
  const group = listPermutations(symmetries).map(
    (members): Permutation => ({
      renamings: new Map(Array.from(catalogue.top.keys(), (key) => [key, renamingOf(symmetries, key, members)])),
      targets: [],
      source: new Int32Array(0),
      images: [],
    }),
  )
  let known = 0
  let order: Int32Array = new Int32Array(0)
  let best: Int32Array = new Int32Array(0)

  /** Computes where each component goes. Runs again when there are new components. */
  function prepare(): void {
    for (; known < slots.length; known += 1)
      for (const permutation of group) permutation.targets.push(targetOf(placeOf(known), permutation))
    for (const permutation of group) {
      permutation.source = new Int32Array(known)
      for (const [slot, target] of permutation.targets.entries()) permutation.source[target] = slot
    }
    const isMoved = slots.map(
      ({ place }, slot) => group.some(({ source }) => source[slot] !== slot) || isRenamed(place),
    )
    order = Int32Array.from(
      slots
        .map((_, slot) => slot)
        .filter((slot) => isMoved[slot])
        .sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1)),
    )
    best = new Int32Array(known)
  }

  /**
   * Whether a permutation can change the value of a component. An item of a set only moves, because its value is a
   * count.
   */
  function isRenamed({ path: [key, below], item }: StatePlace): boolean {
    if (item !== undefined) return false
    const { whole, entry, value } = group[0]?.renamings.get(key as string) ?? {}
    return (whole ?? value ?? (below === undefined ? entry : undefined)) !== undefined
  }

  const placeOf = (slot: number): StatePlace => (slots[slot] as ComponentValues).place
  const nameOf = (slot: number): string => placeOf(slot).name

  /** The component to which a permutation moves this one. */
  function targetOf({ path, item }: StatePlace, { renamings }: Permutation): number {
    const [key, entry, ...rest] = path as [string, ...string[]]
    const top = catalogue.top.get(key) as StatePlace
    if (entry === undefined) return top.slot
    const renaming = renamings.get(key) as KeyRenaming
    const renamed =
      top.split === byItem
        ? tryRenaming(key, [item], () => renameItem(renaming, item) ?? refuseItem())
        : String(renaming.entry?.(entry) ?? entry)
    return [renamed, ...rest].reduce((place, name) => catalogue.child(place, name), top).slot
  }

  function imageNumber(permutation: Permutation, source: number, number: number, target: number): number {
    let images = permutation.images[source]
    if (images === undefined || number >= images.length) {
      const more = new Int32Array(Math.max(8, number * 2 + 2)).fill(-1)
      if (images !== undefined) more.set(images)
      images = more
      permutation.images[source] = more
    }
    const found = images[number] as number
    if (found >= 0) return found
    const image = catalogue.numberOf(
      target,
      imageValue(placeOf(source), catalogue.valueOf(source, number), permutation),
    )
    images[number] = image
    return image
  }

  function imageValue(
    { path: [key = "", ...below], item }: StatePlace,
    value: unknown,
    { renamings }: Permutation,
  ): unknown {
    if (value === absent || value === splitUp || item !== undefined) return value
    return tryRenaming(key, value, () => deepFreeze(renameComponent(renamings.get(key) as KeyRenaming, below, value)))
  }

  function tryRenaming<T>(key: string, value: unknown, rename: () => T): T {
    try {
      return rename()
    } catch (cause) {
      if (shouldPropagate(cause)) throw cause
      const message = `model ${catalogue.model.name}: the renaming of ${key} failed at ${JSON.stringify(value)}: ${String(cause)}`
      throw new QuorateError("BAD_MODEL", message, { cause })
    }
  }

  /** Compares two values of a component by their hashes. */
  function compare(slot: number, a: number, b: number): number {
    const { low, high } = slots[slot] as ComponentValues
    return (low[a] as number) - (low[b] as number) || (high[a] as number) - (high[b] as number)
  }

  function canonise(row: Int32Array): number {
    if (known !== slots.length) prepare()
    for (let at = 0; at < order.length; at += 1) best[order[at] as number] = row[order[at] as number] as number
    // Counts the permutations that give the smallest image. The orbit is the number of all permutations divided by
    // this.
    let equal = 1
    for (let index = 1; index < group.length; index += 1) {
      const permutation = group[index] as Permutation
      const difference = tryOne(permutation, row)
      if (difference === 0) equal += 1
      if (difference < 0) equal = 1
    }
    for (let at = 0; at < order.length; at += 1) row[order[at] as number] = best[order[at] as number] as number
    return group.length / equal
  }

  /**
   * Compares the image of a row with the best one so far, and replaces it where the image is smaller. Returns -1 if the
   * image is smaller, 0 if it is equal, and 1 if it is larger.
   */
  function tryOne(permutation: Permutation, row: Int32Array): number {
    const { source, images } = permutation
    for (let at = 0; at < order.length; at += 1) {
      const slot = order[at] as number
      const from = source[slot] as number
      const number = row[from] as number
      const found = images[from]?.[number] ?? -1
      const image = found >= 0 ? found : imageNumber(permutation, from, number, slot)
      const other = best[slot] as number
      if (image === other) continue
      const difference = compare(slot, image, other)
      if (difference >= 0) return 1
      best[slot] = image
      for (let rest = at + 1; rest < order.length; rest += 1) {
        const to = order[rest] as number
        best[to] = imageNumber(permutation, source[to] as number, row[source[to] as number] as number, to)
      }
      return -1
    }
    return 0
  }

  return {
    size: group.length,
    canonise,
    order() {
      if (known !== slots.length) prepare()
      return order
    },
    sourceOf: (index, slot) => (group[index] as Permutation).source[slot] as number,
    imageAt(index, slot, number) {
      const permutation = group[index] as Permutation
      return imageNumber(permutation, permutation.source[slot] as number, number, slot)
    },
    imageOf(row, index) {
      if (known !== slots.length) prepare()
      const permutation = group[index] as Permutation
      const image = Int32Array.from(row)
      for (const slot of order) {
        const from = permutation.source[slot] as number
        image[slot] = imageNumber(permutation, from, row[from] as number, slot)
      }
      return image
    },
  }
}
