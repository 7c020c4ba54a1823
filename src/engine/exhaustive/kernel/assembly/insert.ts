// The second and third phases of a kernel round: finds out which successors are new states, and stores them.
//
// A thread that works alone meets the successors in order, and needs one pass (`addInOrder`). Several threads race for
// the same table entries, so they need two. `insert` claims an entry by compare-and-swap and marks it as pending, and a
// successor with a smaller parent and ordinal may still take it over. After a barrier, `commit` numbers and stores the
// winners. So the numbers do not depend on timing.

import { batchWords } from "../sizes"
import { Layout } from "./rows"
import { Store } from "./store"
import { Successor, successorHead } from "./successor"
import { firstCandidate, isSame, keep, lineFor, nextEntry, pending } from "./table"

/** What one thread has counted in a round. The counts of the actions follow. */
@unmanaged
class Tally {
  maxOutDegree: u32
  /** Keeps the compiler from removing reads whose only purpose is to fill the cache. */
  touched: u32
}

/**
 * Sets the `entry` of each successor to its line of the table, and reads that line. The reads have a loop of their own, because the
 * shorter the loop is, the more of them the processor waits for at once.
 */
function fetchLines(states: Store, from: usize, to: usize, size: usize, tally: Tally): void {
  let touched: u32 = 0
  // The first word of a successor is the lower half of its hash.
  for (let at = from; at < to; at += size) changetype<Successor>(at).entry = lineFor(states, load<u32>(at))
  for (let at = from; at < to; at += size) touched |= load<u32>(changetype<Successor>(at).entry)
  tally.touched = touched
}

function count(tally: Tally, successor: Successor): void {
  const taken = changetype<usize>(tally) + offsetof<Tally>() + (successor.action << 2)
  store<u32>(taken, load<u32>(taken) + 1)
  tally.maxOutDegree = max(tally.maxOutDegree, u32(successor.ordinal) + 1)
}

/**
 * For a thread that works alone. It meets the earliest of equal successors first, so it can store each new state at once. Numbers
 * them from `first`, lists them, and returns where the list ends.
 */
export function addInOrder(
  states: Store,
  layout: Layout,
  from: usize,
  to: usize,
  tally: Tally,
  list: usize,
  first: u32,
): usize {
  const size = successorHead + layout.bytes
  fetchLines(states, from, to, size, tally)
  let end = list
  let state = first
  for (let at = from; at < to; at += size) {
    const successor = changetype<Successor>(at)
    inline.always(count(tally, successor))
    successor.entry = inline.always(freeEntry(states, layout, successor))
    if (successor.entry === 0) continue
    inline.always(keep(states, layout, successor, state++))
    store<usize>(end, at)
    end += 4
  }
  return end
}

/** The entry where a successor belongs, or 0 where its state is known. */
function freeEntry(states: Store, layout: Layout, successor: Successor): usize {
  const tag = u32(successor.hash) | pending
  let entry = firstCandidate(successor.entry, tag)
  while (true) {
    const seen = load<u64>(entry)
    if (seen === 0) return entry
    if (inline.always(isSame(states, layout, successor, seen))) return 0
    entry = nextEntry(entry)
  }
}

/**
 * Enters successors as pending, and returns how many got an entry. Of equal ones, the earliest keeps the entry, whichever thread
 * comes first. A successor that loses its entry is taken from the count of its batch, which is the first word of that batch.
 */
export function insert(
  states: Store,
  layout: Layout,
  from: usize,
  to: usize,
  tally: Tally,
  batches: usize,
  firstParent: i32,
  batchStates: i32,
): i32 {
  const size = successorHead + layout.bytes
  fetchLines(states, from, to, size, tally)
  let entered = 0
  for (let at = from; at < to; at += size) {
    const successor = changetype<Successor>(at)
    inline.always(count(tally, successor))
    const loser = inline.always(enter(states, layout, successor))
    if (loser !== at) entered += 1
    if (loser === 0) continue
    changetype<Successor>(loser).entry = 0
    if (loser === at) continue
    atomic.sub<i32>(batches + ((changetype<Successor>(loser).parent - firstParent) / batchStates) * batchWords * 4, 1)
  }
  return entered
}

/** Returns 0 where the state is new. Otherwise it returns the successor that is not needed: this one, or a later one. */
function enter(states: Store, layout: Layout, successor: Successor): usize {
  const address = changetype<usize>(successor)
  const tag = u32(successor.hash) | pending
  let entry = firstCandidate(successor.entry, tag)
  while (true) {
    const seen = atomic.load<u64>(entry)
    const other = usize(seen >> 32)
    if (seen !== 0) {
      if (!inline.always(isSame(states, layout, successor, seen))) {
        entry = nextEntry(entry)
        continue
      }
      if ((u32(seen) & pending) === 0 || rankOf(changetype<Successor>(other)) < rankOf(successor)) return address
    }
    successor.entry = entry
    if (atomic.cmpxchg<u64>(entry, seen, (u64(address) << 32) | tag) === seen) return other
  }
}

function rankOf(successor: Successor): u64 {
  return (u64(successor.parent) << 16) | successor.ordinal
}

/** Lists the successors that have kept their entries, and returns where the list ends. It needs room for one more. */
export function listFresh(layout: Layout, from: usize, to: usize, list: usize): usize {
  let end = list
  let touched: u32 = 0
  for (let at = from, size = successorHead + layout.bytes; at < to; at += size) {
    const entry = changetype<Successor>(at).entry
    store<usize>(end, at)
    end += usize(entry !== 0) << 2
    touched |= load<u32>(entry)
  }
  // The entries were read only to fetch them into the cache for `commit`. Storing the result keeps the compiler from
  // removing the reads.
  store<u32>(end, touched)
  return end
}

/** Stores the successors in a list, numbered from `first`. */
export function commit(states: Store, layout: Layout, list: usize, end: usize, first: u32): void {
  for (let at = list, state = first; at < end; at += 4)
    inline.always(keep(states, layout, load<Successor>(at), state++))
}

/** How many states the successors in a list represent. */
export function represented(list: usize, end: usize): f64 {
  let sum: u64 = 0
  for (let at = list; at < end; at += 4) sum += load<Successor>(at).orbit
  return f64(sum)
}

/** Once all successors are stored with their rows: replaces the hash of each by the number of its state. */
export function numberSuccessors(states: Store, layout: Layout, from: usize, to: usize): void {
  for (let at = from, size = successorHead + layout.bytes; at < to; at += size) {
    const successor = changetype<Successor>(at)
    let entry = firstCandidate(lineFor(states, u32(successor.hash)), u32(successor.hash) | pending)
    while (!isSame(states, layout, successor, load<u64>(entry))) entry = nextEntry(entry)
    successor.hash = load<u32>(entry, 4) - 1
  }
}
