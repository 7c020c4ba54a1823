// Finds the packed row and the parent link of a state from its number. Both are kept in lists of 64 KB pages, so that
// the store can grow without moving anything.

import { linksPerPage, pageBytes } from "../sizes"
import { Layout } from "./rows"

/** The states of a search, in pages. All threads share this record, and ../state-table.ts writes it. */
@unmanaged
export class Store {
  /** Three lists of pages: the hash table, the packed rows, and the links to parents. */
  table: usize
  rows: usize
  links: usize
  /** A power of two, and at least 2. */
  tablePages: u32
  usesFingerprints: u32
}

export function pageOf(list: usize, index: u32): usize {
  return load<usize>(list + (index << 2))
}

export function packedRow(states: Store, layout: Layout, state: u32): usize {
  const perPage = u32(pageBytes) / u32(layout.bytes)
  const page = state / perPage
  return pageOf(states.rows, page) + usize(state - page * perPage) * layout.bytes
}

/** A page has the parents first, and then the ordinals. */
export function setLink(states: Store, state: u32, parent: i32, ordinal: u16): void {
  const page = pageOf(states.links, state / linksPerPage)
  const at = state % linksPerPage
  store<i32>(page + (at << 2), parent)
  store<u16>(page + linksPerPage * 4 + (at << 1), ordinal)
}
