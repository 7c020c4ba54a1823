// The first phase of a kernel round: computes the successors of stored states, one block of 64 at a time.
//
// For each block it unpacks the rows into columns, looks up the transitions of all states together, and reserves room
// for each state's successors. It then applies each transition to all states that have it. A successor is its parent's
// packed row and hash with some bits flipped, so without symmetry it is never unpacked. Successors lie in the order of
// parent and ordinal, which the numbering of new states relies on.

import { blockStates, lacksBits, lacksRoom, transitionsMax } from "../sizes"
import { columnAt, fillColumn, firstStates, hashColumns, laneOf, scatter, statesWith, unpackColumns } from "./block"
import { canonise } from "./canon"
import { judgeStep, showBefore } from "./judge"
import { Item, itemBytes, lookUp } from "./lookup"
import { componentAt, fits, hashOf, hashRow, pack, unpack } from "./rows"
import { packedRow, Store } from "./store"
import { rowOf, Successor, successorHead } from "./successor"
import { Answer, Transition, Workspace, writesOf } from "./workspace"

/** The states of the block that some transition has changed. Each thread has its own variables. */
let changed: u64 = 0

/**
 * Writes the successors of the states from `first` to `end` between the addresses `from` and `to`, and judges the steps. Sets a
 * byte from `ends` on for each state in which no step changes anything. Returns the first state that it has not expanded.
 */
export function expand(
  space: Workspace,
  states: Store,
  first: i32,
  end: i32,
  from: usize,
  to: usize,
  ends: usize,
): i32 {
  space.written = from
  for (let state = first; state < end; state += blockStates) {
    const count = min(blockStates, end - state)
    loadBlock(space, states, state, count)
    const answers = sortAndCount(
      space,
      lookUp(space.transitions, space.columns, statesInside(space, firstStates(count)), space.row, space.rowBytes),
    )
    const before = space.written
    const fitting = placeSuccessors(space, count, to)
    if (fitting > 0 && !writeAll(space, answers, firstStates(fitting), state)) {
      space.written = before
      space.obstacle = lacksBits
      return state
    }
    for (let at = 0; at < fitting; at += 1) store<bool>(ends + state - first + at, ((changed >> u64(at)) & 1) === 0)
    space.obstacle = lacksRoom
    if (fitting < count) return state + fitting
  }
  return end
}

/** Those of the states that are within the model's constraint. */
function statesInside(space: Workspace, states: u64): u64 {
  const memo = space.constraint
  if (changetype<usize>(memo) === 0) return states
  let inside = states
  const end = lookUp(memo, space.columns, states, space.row, space.rowBytes)
  for (let item = memo.answers; item < end; item += itemBytes) inside &= ~changetype<Item>(item).states
  return inside
}

/** The last state also fills the lanes up to the next multiple of four. */
function loadBlock(space: Workspace, states: Store, first: i32, count: i32): void {
  const layout = space.layout
  for (let at = 0; at < ((count + 3) & ~3); at += 1) {
    const row = packedRow(states, layout, first + min(at, count - 1))
    store<usize>(space.parents + (at << 2), row)
    scatter(space.packed, at << 2, row, layout.bytes)
  }
  unpackColumns(layout, space.packed, space.columns)
  hashColumns(layout, space.columns, count, space.hashes, space.spare)
  if (space.both !== 0) showBefore(space)
}

/** Counts the transitions of each state in `ordinals`. Links the answers in the order of their queries, and returns the first. */
function sortAndCount(space: Workspace, end: usize): usize {
  const counts = space.ordinals
  const byQuery = space.byQuery
  fillColumn(counts, 0)
  for (let at = space.transitions.answers; at < end; at += itemBytes) {
    const item = changetype<Item>(at)
    const answer = changetype<Answer>(item.word)
    item.next = load<usize>(byQuery + (answer.query << 2))
    store<usize>(byQuery + (answer.query << 2), at)
    for (let left = item.states; left !== 0; left &= left - 1)
      store<i32>(counts + laneOf(left), load<i32>(counts + laneOf(left)) + answer.transitions)
  }
  let sorted: usize = 0
  for (let list = byQuery + ((space.queries - 1) << 2); list >= byQuery; list -= 4)
    for (let at = load<usize>(list); at !== 0; at = load<usize>(list)) {
      store<usize>(list, changetype<Item>(at).next)
      changetype<Item>(at).next = sorted
      sorted = at
    }
  return sorted
}

/** Gives each state room for its successors. Returns how many states have got it. */
function placeSuccessors(space: Workspace, count: i32, to: usize): i32 {
  const size = successorHead + space.layout.bytes
  let written = space.written
  let state = 0
  for (; state < count; state += 1) {
    const outDegree = load<i32>(space.ordinals + (state << 2))
    if (outDegree > transitionsMax || u64(outDegree) * size > u64(to - written)) {
      space.outDegree = outDegree
      break
    }
    store<usize>(space.successors + (state << 2), written)
    written += size * outDegree
  }
  space.written = written
  return state
}

/** Returns false where a number does not fit into its bits. */
function writeAll(space: Workspace, answers: usize, wanted: u64, first: i32): bool {
  fillColumn(space.ordinals, 0)
  changed = 0
  for (let at = answers; at !== 0; at = changetype<Item>(at).next) {
    const states = changetype<Item>(at).states & wanted
    const answer = changetype<Item>(at).word
    let transition = changetype<Transition>(answer + offsetof<Answer>())
    for (let left = changetype<Answer>(answer).transitions; left > 0; left -= 1) {
      if (space.both !== 0) judgeStep(space, transition, states, first)
      if (!write(space, transition, states, first)) return false
      transition = changetype<Transition>(transition.end)
    }
  }
  return changetype<usize>(space.group) === 0 || canoniseAll(space, load<usize>(space.successors))
}

/**
 * Writes the successors of some states by one transition. It flips the same bits of row and hash in all states in which it overwrites
 * the same values, so the states are handled in such groups (`alike`). Returns false where a number does not fit.
 */
function write(space: Workspace, transition: Transition, states: u64, first: i32): bool {
  const bytes = space.layout.bytes
  const components = space.layout.components
  const flips = space.flips
  for (let waiting = states; waiting !== 0;) {
    const lane = laneOf(waiting)
    let alike = waiting
    let hash: u64 = 0
    let difference: u32 = 0
    v128.store(flips, i32x4.splat(0))
    for (let at: usize = 16; at < bytes; at += 16) v128.store(flips + at, i32x4.splat(0))
    for (let at = writesOf(transition), end = transition.end; at < end; at += 8) {
      const value = load<u32>(at, 4)
      const component = componentAt(components, load<usize>(at))
      if (value > component.most) return false
      const column = columnAt(space.columns, load<usize>(at))
      const old = load<u32>(column + lane)
      alike &= inline.always(statesWith(column, old))
      flip(flips, bytes - 4 - component.word, (old ^ value) << component.shift)
      hash ^= hashOf(component, old) ^ hashOf(component, value)
      difference |= old ^ value
    }
    writeFlipped(space, alike, first, transition.action, hash)
    if (difference !== 0) changed |= alike
    waiting ^= alike
  }
  return true
}

/**
 * Flips bits in one word. `following` counts the bytes between that word and the end of the row. It stores a whole vector, because
 * the processor stalls when it loads a vector right after a smaller store.
 */
function flip(flips: usize, following: usize, bits: u32): void {
  const vector = flips + (following & ~15)
  const word = i32x4.eq(i32x4.splat(i32(following & 15)), i32x4(12, 8, 4, 0))
  v128.store(vector, v128.xor(v128.load(vector), v128.and(word, i32x4.splat(bits))))
}

/** Adds a successor to each of the states. The last vector of a row may reach into the head, so the head is written after it. */
function writeFlipped(space: Workspace, states: u64, first: i32, action: u32, hash: u64): void {
  const bytes = space.layout.bytes
  const flipped = v128.load(space.flips)
  for (let left = states; left !== 0; left &= left - 1) {
    const lane = laneOf(left)
    const ordinal = load<i32>(space.ordinals + lane)
    store<i32>(space.ordinals + lane, ordinal + 1)
    const successor = changetype<Successor>(load<usize>(space.successors + lane) + (successorHead + bytes) * ordinal)
    const from = load<usize>(space.parents + lane) + bytes - 16
    const to = rowOf(successor) + bytes - 16
    v128.store(to, v128.xor(v128.load(from), flipped))
    if (bytes > 16)
      for (let at: usize = 16; at < bytes; at += 16)
        v128.store(to - at, v128.xor(v128.load(from - at), v128.load(space.flips + at)))
    successor.hash = load<u64>(space.hashes + (lane << 1)) ^ hash
    successor.parent = first + i32(lane >> 2)
    successor.ordinal = u16(ordinal)
    successor.orbit = 1
    successor.action = action
  }
}

/** With symmetry: replaces successors by the rows that represent them. Returns false where a number does not fit. */
function canoniseAll(space: Workspace, from: usize): bool {
  const layout = space.layout
  const row = space.row
  memory.fill(row, 0, space.rowBytes)
  for (let at = from; at < space.written; at += successorHead + layout.bytes) {
    const successor = changetype<Successor>(at)
    unpack(layout, rowOf(successor), row)
    successor.orbit = u16(canonise(space.group, layout.components, row))
    if (!fits(layout, row, space.rowBytes)) return false
    successor.hash = hashRow(layout, row)
    pack(layout, row, rowOf(successor))
  }
  return true
}
