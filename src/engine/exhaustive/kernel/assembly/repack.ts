// Converts all stored rows to a wider layout, after a component has got more values than its bits can number. The rows
// are transposed into columns in small groups, so that SIMD instructions can move one component of four rows at once.

import { repackedAtOnce } from "../sizes"
import { componentAt, Layout } from "./rows"
import { packedRow, Store } from "./store"

/** A column holds the same word of all rows that are converted at once. */
const columnBytes: usize = repackedAtOnce * 4

/**
 * Converts rows in place. They may get longer, so the last ones move first. `columns` is room for `repackedAtOnce` rows in both
 * layouts. Each component must have at least as many bits as before.
 */
export function repack(states: Store, from: Layout, to: Layout, columns: usize, first: i32, end: i32): void {
  const converted = columns + from.bytes * repackedAtOnce
  for (let top = end; top > first; top -= repackedAtOnce) {
    const bottom = max(first, top - repackedAtOnce)
    for (let state = bottom; state < top; state += 1)
      toColumns(packedRow(states, from, state), from.bytes, columns + usize(state - bottom) * 4)
    convert(from, columns, to, converted)
    for (let state = bottom; state < top; state += 1)
      fromColumns(packedRow(states, to, state), to.bytes, converted + usize(state - bottom) * 4)
  }
}

function toColumns(packed: usize, bytes: usize, columns: usize): void {
  for (let at: usize = 0; at < bytes; at += 4) store<u32>(columns + at * repackedAtOnce, load<u32>(packed + at))
}

function fromColumns(packed: usize, bytes: usize, columns: usize): void {
  for (let at: usize = 0; at < bytes; at += 4) store<u32>(packed + at, load<u32>(columns + at * repackedAtOnce))
}

/** Moves each component's bits, for four rows in one instruction. */
function convert(from: Layout, columns: usize, to: Layout, converted: usize): void {
  for (let at: usize = 0, end = to.bytes * repackedAtOnce; at < end; at += 16)
    v128.store(converted + at, i32x4.splat(0))
  for (let used = from.used, end = from.usedEnd; used < end; used += 4) {
    const old = componentAt(from.components, load<usize>(used))
    const now = componentAt(to.components, load<usize>(used))
    const source = columns + old.word * repackedAtOnce
    const target = converted + now.word * repackedAtOnce
    const most = i32x4.splat(old.most)
    const down = old.shift
    const up = now.shift
    for (let at: usize = 0; at < columnBytes; at += 16) {
      const numbers = v128.and(i32x4.shr_u(v128.load(source + at), down), most)
      v128.store(target + at, v128.or(v128.load(target + at), i32x4.shl(numbers, up)))
    }
  }
}
