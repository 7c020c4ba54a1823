// Symmetry reduction in the kernel: replaces a row by the smallest of its images under all permutations of the model's
// interchangeable members. It must choose the same row as ../../parts/canon.ts, which explains the idea.

import { imageOf } from "./host"
import { componentAt, hashOf } from "./rows"

/** The permutations of a symmetry, except the one that changes nothing. ../permutations.ts writes these records. */
@unmanaged
export class Group {
  permutations: i32
  /** How many components a permutation can change, and their offsets in a row, in the order of comparison. */
  positions: i32
  order: usize
  /** By permutation, then by position. */
  moves: usize
  /** By position: the smallest image so far. */
  best: usize
}

/** Where a component gets its value from under one permutation. */
@unmanaged
class Move {
  source: usize
  /** By number of the value: the number of its image plus 1, or 0 where it is not known. */
  images: usize
  length: u32
}

/** Replaces a row by the canonical one, and returns how many different states that one stands for. */
export function canonise(group: Group, components: usize, row: usize): i32 {
  const positions = group.positions
  const order = group.order
  const best = group.best
  for (let at = 0; at < positions; at += 1)
    store<u32>(best + (at << 2), load<u32>(row + load<usize>(order + (at << 2))))
  // Counts the permutations that give the smallest image. The orbit is the number of all permutations divided by this.
  let equal = 1
  for (let permutation = 0; permutation < group.permutations; permutation += 1) {
    const difference = tryOne(group, permutation, components, row)
    if (difference === 0) equal += 1
    if (difference < 0) equal = 1
  }
  for (let at = 0; at < positions; at += 1)
    store<u32>(row + load<usize>(order + (at << 2)), load<u32>(best + (at << 2)))
  return (group.permutations + 1) / equal
}

/**
 * Compares the image of a row with the best one so far, and replaces that where the image is smaller. Returns -1 if the
 * image is smaller, 0 if it is equal, and 1 if it is larger.
 */
function tryOne(group: Group, permutation: i32, components: usize, row: usize): i32 {
  const positions = group.positions
  let difference = 0
  for (let at = 0; at < positions; at += 1) {
    const move = changetype<Move>(group.moves + (permutation * positions + at) * offsetof<Move>())
    const value = load<u32>(row + move.source)
    const known = value < move.length ? load<u32>(move.images + (value << 2)) : 0
    const image = known === 0 ? imageOf(permutation, at, value) : known - 1
    const best = group.best + (at << 2)
    if (difference === 0 && image !== load<u32>(best)) {
      const component = componentAt(components, load<usize>(group.order + (at << 2)))
      if (!isSmaller(hashOf(component, image), hashOf(component, load<u32>(best)))) return 1
      difference = -1
    }
    store<u32>(best, image)
  }
  return difference
}

/** Compares the lower halves first, with their signs. */
function isSmaller(one: u64, other: u64): bool {
  return i32(one) === i32(other) ? i32(one >> 32) < i32(other >> 32) : i32(one) < i32(other)
}
