// The kernel works on blocks of up to 64 states. States that were found one after another are similar, so they share
// most steps of a look-up in a memo.
//
// A block is stored by columns: each component has an array of 64 value numbers, and a state's position in these arrays
// is its lane. A set of states is a 64-bit mask. So "which states have value 3 in this component?" takes a few SIMD
// comparisons (`statesWith`).

import { blockStates, columnWords } from "../sizes"
import { componentAt, hashOf, Layout } from "./rows"

/** After its words, a column has the same numbers as bytes, which are quicker to compare. A flag is set where they may not fit. */
const wordsEnd: usize = blockStates * 4
const isWideAt: usize = wordsEnd + blockStates

/** The column of the component that has this offset in a row. The offset is 4 times the slot, so the product is in bytes. */
export function columnAt(columns: usize, offset: usize): usize {
  return columns + offset * columnWords
}

/** The set of the first so many states, at least one. */
export function firstStates(count: i32): u64 {
  return u64.MAX_VALUE >> u64(blockStates - count)
}

/** Where the first state of a set is in a column, in bytes. */
export function laneOf(states: u64): usize {
  return usize(ctz(states)) << 2
}

/** The set of states that have this value in a column. */
export function statesWith(column: usize, value: u32): u64 {
  if (load<bool>(column, isWideAt)) return statesWithWord(column, i32x4.splat(value))
  const wanted = i8x16.splat(i8(value))
  const lower = sixteenWithByte(column, wanted) | (sixteenWithByte(column + 16, wanted) << 16)
  const upper = sixteenWithByte(column + 32, wanted) | (sixteenWithByte(column + 48, wanted) << 16)
  return (u64(upper) << 32) | lower
}

function sixteenWithByte(part: usize, wanted: v128): u32 {
  return i8x16.bitmask(i8x16.eq(v128.load(part, wordsEnd), wanted))
}

function statesWithWord(column: usize, wanted: v128): u64 {
  const lower = sixteenWithWord(column, wanted) | (sixteenWithWord(column + 64, wanted) << 16)
  const upper = sixteenWithWord(column + 128, wanted) | (sixteenWithWord(column + 192, wanted) << 16)
  return (u64(upper) << 32) | lower
}

function sixteenWithWord(part: usize, wanted: v128): u32 {
  const first = i16x8.narrow_i32x4_s(i32x4.eq(v128.load(part), wanted), i32x4.eq(v128.load(part, 16), wanted))
  const second = i16x8.narrow_i32x4_s(i32x4.eq(v128.load(part, 32), wanted), i32x4.eq(v128.load(part, 48), wanted))
  return i8x16.bitmask(i8x16.narrow_i16x8_s(first, second))
}

export function fillColumn(column: usize, value: u32): void {
  for (let at: usize = 0; at < wordsEnd; at += 16) v128.store(column + at, i32x4.splat(value))
  store<bool>(column, true, isWideAt)
}

export function copyColumn(to: usize, from: usize): void {
  for (let at: usize = 0; at <= isWideAt; at += 16) v128.store(to + at, v128.load(from + at))
}

/** Copies a row of so many bytes into columns. */
export function scatter(columns: usize, lane: usize, row: usize, bytes: usize): void {
  for (let at: usize = 0; at < bytes; at += 4) store<u32>(columnAt(columns + lane, at), load<u32>(row + at))
}

/** Copies a row of so many bytes out of columns. */
export function gather(columns: usize, lane: usize, row: usize, bytes: usize): void {
  for (let at: usize = 0; at < bytes; at += 4) store<u32>(row + at, load<u32>(columnAt(columns + lane, at)))
}

/** Converts columns of packed words to columns of components. */
export function unpackColumns(layout: Layout, packed: usize, columns: usize): void {
  for (let used = layout.used; used < layout.usedEnd; used += 4) {
    const component = componentAt(layout.components, load<usize>(used))
    const from = columnAt(packed, component.word)
    const to = columnAt(columns, load<usize>(used))
    const shift = component.shift
    const most = i32x4.splat(component.most)
    store<bool>(to, component.most > 255, isWideAt)
    for (let at: usize = 0; at < wordsEnd; at += 64) {
      const first = v128.and(i32x4.shr_u(v128.load(from + at), shift), most)
      const second = v128.and(i32x4.shr_u(v128.load(from + at, 16), shift), most)
      const third = v128.and(i32x4.shr_u(v128.load(from + at, 32), shift), most)
      const fourth = v128.and(i32x4.shr_u(v128.load(from + at, 48), shift), most)
      v128.store(to + at, first)
      v128.store(to + at, second, 16)
      v128.store(to + at, third, 32)
      v128.store(to + at, fourth, 48)
      const bytes = i8x16.narrow_i16x8_u(i16x8.narrow_i32x4_s(first, second), i16x8.narrow_i32x4_s(third, fourth))
      v128.store(to + (at >> 2), bytes, wordsEnd)
    }
  }
}

/** False only where all lanes of a column have the same value. */
function mayVary(column: usize): bool {
  const first = v128.load8_splat(column, wordsEnd)
  const lower = v128.or(v128.xor(v128.load(column, wordsEnd), first), v128.xor(v128.load(column + 16, wordsEnd), first))
  const upper = v128.or(
    v128.xor(v128.load(column + 32, wordsEnd), first),
    v128.xor(v128.load(column + 48, wordsEnd), first),
  )
  return load<bool>(column, isWideAt) || v128.any_true(v128.or(lower, upper))
}

/**
 * Writes the hashes of the first so many states, four at a time. Unused lanes must hold valid numbers too. Many components have
 * one value in the whole block. `varying` is room for a list of the others.
 */
export function hashColumns(layout: Layout, columns: usize, count: i32, hashes: usize, varying: usize): void {
  const components = layout.components
  let common: u64 = 0
  let end = varying
  for (let used = layout.used; used < layout.usedEnd; used += 4) {
    const column = columnAt(columns, load<usize>(used))
    const component = componentAt(components, load<usize>(used))
    const varies = mayVary(column)
    // Without a jump: a column with one value adds its hash to `common`, and only another column moves the end of the list.
    common ^= hashOf(component, load<u32>(column)) * u64(!varies)
    store<usize>(end, column)
    store<usize>(end, component.hashes, 4)
    end += usize(varies) << 3
  }
  for (let lane: usize = 0; lane < usize(count) << 2; lane += 16) {
    let first = common
    let second = common
    let third = common
    let fourth = common
    for (let at = varying; at < end; at += 8) {
      const values = load<usize>(at) + lane
      const known = load<usize>(at, 4)
      first ^= load<u64>(known + (load<u32>(values) << 3))
      second ^= load<u64>(known + (load<u32>(values, 4) << 3))
      third ^= load<u64>(known + (load<u32>(values, 8) << 3))
      fourth ^= load<u64>(known + (load<u32>(values, 12) << 3))
    }
    v128.store(hashes + (lane << 1), i64x2(first, second))
    v128.store(hashes + (lane << 1), i64x2(third, fourth), 16)
  }
}
