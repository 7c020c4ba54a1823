// The hash table of known states, which all threads share. It uses linear probing within a page. The lowest bits of a
// hash choose the page, and bits 22 to 31 choose a cache line of eight entries in it.
//
// An entry has 64 bits, and is 0 while it is empty. Its lower half is the lower half of the hash. The page already
// implies the lowest bit of that, so this bit says instead whether the entry is pending (see insert.ts). The upper half
// is one of these:
// - while the entry is pending, the address of the successor that has claimed it;
// - afterwards, the number of the state plus 1;
// - with fingerprints, the upper half of the hash instead of that number.

import { pageBytes } from "../sizes"
import { areEqual, copyWords, hashRow, Layout, unpack } from "./rows"
import { packedRow, pageOf, Store, setLink } from "./store"
import { rowOf, Successor } from "./successor"

export const pending: u32 = 1
/** The offset of the last entry in a page, which is also the mask for the offset of any entry. */
const inPage: usize = pageBytes - 8

/** The address of the cache line in which the search for a hash begins. */
export function lineFor(states: Store, low: u32): usize {
  return pageOf(states.table, low & (states.tablePages - 1)) + (usize(low >> 22) << 6)
}

/**
 * The first entry of a line that is empty or has a tag, or else its last one. A tag is the lower half of a hash with the bit `pending`
 * set, so the tag 0 finds only empty entries. Other threads can only fill empty entries meanwhile.
 */
export function firstCandidate(line: usize, tag: u32): usize {
  const wanted = i64x2.splat(tag)
  const flags = i64x2.splat(pending)
  const first = i32x4.eq(v128.or(v128.load(line), flags), wanted)
  const second = i32x4.eq(v128.or(v128.load(line, 16), flags), wanted)
  const third = i32x4.eq(v128.or(v128.load(line, 32), flags), wanted)
  const fourth = i32x4.eq(v128.or(v128.load(line, 48), flags), wanted)
  const halves = i8x16.narrow_i16x8_s(i16x8.narrow_i32x4_s(first, second), i16x8.narrow_i32x4_s(third, fourth))
  // The mask has two bits for each entry: its lower half equals the tag, and its upper half is 0. 0x8000 stands for the last entry.
  return line + ((ctz(i8x16.bitmask(halves) | 0x8000) >> 1) << 3)
}

export function nextEntry(entry: usize): usize {
  return (entry & ~inPage) | ((entry + 8) & inPage)
}

function fingerprintOf(hash: u64): u32 {
  return max(u32(hash >> 32), 1)
}

/** Stores a successor as the state with this number, and makes its entry final. */
export function keep(states: Store, layout: Layout, successor: Successor, state: u32): void {
  copyWords(packedRow(states, layout, state), rowOf(successor), layout.bytes)
  setLink(states, state, successor.parent, successor.ordinal)
  const upper = states.usesFingerprints ? fingerprintOf(successor.hash) : state + 1
  store<u64>(successor.entry, (u64(upper) << 32) | (u32(successor.hash) & ~pending))
}

/** Whether an entry that is not empty holds the state of a successor. */
export function isSame(states: Store, layout: Layout, successor: Successor, seen: u64): bool {
  if ((u32(seen) | pending) !== (u32(successor.hash) | pending)) return false
  const upper = u32(seen >> 32)
  const isPending = (u32(seen) & pending) !== 0
  const other = changetype<Successor>(usize(upper))
  if (states.usesFingerprints) return fingerprintOf(successor.hash) === (isPending ? fingerprintOf(other.hash) : upper)
  return areEqual(rowOf(successor), isPending ? rowOf(other) : packedRow(states, layout, upper - 1), layout.bytes)
}

/** Divides the entries of a page between it and its new twin, when a table of so many pages doubles. */
export function split(states: Store, index: u32, pages: u32, spare: usize): void {
  const page = pageOf(states.table, index)
  const twin = pageOf(states.table, index + pages)
  let end = spare
  for (let at: usize = 0; at <= inPage; at += 8) {
    const seen = load<u64>(page + at)
    store<u64>(end, seen)
    end += usize(seen !== 0) << 3
    store<u64>(page + at, 0)
    store<u64>(twin + at, 0)
  }
  for (let at = spare; at < end; at += 8) {
    const low = load<u32>(at)
    // The hash bit that the doubling adds chooses between the page and its twin.
    let entry = firstCandidate(page + (twin - page) * usize((low & pages) !== 0) + (usize(low >> 22) << 6), 0)
    while (load<u64>(entry) !== 0) entry = nextEntry(entry)
    store<u64>(entry, load<u64>(at))
  }
}

/** Replaces the numbers of states in a page by their fingerprints. */
export function fingerprint(states: Store, layout: Layout, index: u32, row: usize): void {
  const page = pageOf(states.table, index)
  for (let at: usize = 0; at <= inPage; at += 8) {
    const upper = load<u32>(page + at, 4)
    if (upper === 0) continue
    unpack(layout, packedRow(states, layout, upper - 1), row)
    store<u32>(page + at, fingerprintOf(hashRow(layout, row)), 4)
  }
}
