// The TypeScript side of the kernel's state store. The WebAssembly code reads and writes the entries
// (assembly/table.ts), and this file provides the pages for three lists: the hash table, the packed rows, and the links
// to parents.

import { invariant } from "../../../support/errors.ts"
import type { RowLayout } from "../parts/row-layout.ts"
import type { SentState } from "../parts/state-transfer.ts"
import type { StateIdentity } from "../parts/store.ts"
import type { Kernel } from "./kernel.ts"
import type { PagedMemory } from "./memory.ts"
import { rowPagesMax, type SharedKernel } from "./shared-kernel.ts"
import { linksPerPage, pageBytes, repackedAtOnce } from "./sizes.ts"

/** The fields of `Store` in assembly/store.ts. */
const field = { table: 0, rows: 1, links: 2, tablePages: 3, usesFingerprints: 4 } as const

type List = "table" | "rows" | "links"

const entriesPerPage = pageBytes / 8
/** The table doubles when states fill this part of it, or when they would fill that part if all successors were new. */
const fullAt = { states: 0.7, successors: 0.85 } as const
/** The part of the kernel's memory that stays free for what the threads learn in the next round. */
const reserve = 1 / 16

const rowsPerPage = ({ words }: RowLayout): number => Math.floor(pageBytes / 4 / words)

/**
 * The states of all threads, in the order in which one thread would find them. Everything is kept in pages of one size, because
 * WebAssembly cannot give memory back: the table can grow into the pages of dropped rows. Only the first thread adds and drops pages.
 */
export class StateTable<S extends object> {
  readonly address: number
  count = 0
  readonly #kernel: Kernel<S>
  readonly #memory: PagedMemory
  readonly #bytesMax: number
  /** Holds the entries of a page while it is split. */
  readonly #spare: number
  /** Holds rows while they are converted. */
  #columns = { address: 0, words: 0 }
  readonly #free: number[] = []
  readonly #lengths: Record<List, number> = { table: 0, rows: 0, links: 0 }
  /** With fingerprints: the first row, and the first page of rows, that were not dropped. */
  #firstRow = 0
  #firstPage = 0

  constructor(kernel: Kernel<S>, { states, bytesMax }: SharedKernel) {
    this.address = states
    this.#kernel = kernel
    this.#memory = kernel.memory
    this.#bytesMax = bytesMax
    this.#spare = kernel.memory.take(pageBytes)
  }

  get layout(): RowLayout {
    return this.#kernel.layout
  }

  get identity(): StateIdentity {
    return this.#memory.get(this.address, field.usesFingerprints) === 0 ? "rows" : "fingerprints"
  }

  /** Reads the link of a state. A page of links has all parents first, and then the ordinals, two in a word. */
  originOf(state: number): Pick<SentState, "parent" | "ordinal"> {
    const page = this.#pageOf("links", Math.floor(state / linksPerPage))
    const at = state % linksPerPage
    const ordinals = this.#memory.get(page, linksPerPage + (at >> 1))
    return { parent: this.#memory.get(page, at), ordinal: (ordinals >>> ((at & 1) * 16)) & 0xffff }
  }

  stateAt(state: number): SentState {
    invariant(state >= this.#firstRow, "a row that was dropped is read")
    const perPage = rowsPerPage(this.layout)
    const at = this.#pageOf("rows", Math.floor(state / perPage)) / 4 + (state % perPage) * this.layout.words
    const { parent, ordinal } = this.originOf(state)
    return { global: state, parent, ordinal, words: this.#memory.words, at }
  }

  /** Doubles the hash table until so many successors fit. All `threads` call this together, and `wait` for each other. */
  grow(successors: number, me: number, threads: number, wait: () => void): void {
    const wanted = this.#tablePagesFor(successors)
    const present = this.#memory.get(this.address, field.tablePages)
    if (present >= wanted) return
    if (me === 0) this.#extend("table", wanted)
    wait()
    // A page splits into itself and a twin. All descendants of a page go to one thread, so doublings need no barrier.
    for (let pages = present; pages > 0 && pages < wanted; pages *= 2)
      for (let page = 0; page < pages; page += 1)
        if ((page % present) % threads === me) this.#kernel.exports.split(this.address, page, pages, this.#spare)
    if (me === 0) this.#memory.set(this.address, field.tablePages, wanted)
    wait()
  }

  /** Adds pages for the rows and links of so many more states. */
  reserve(more: number): void {
    this.#extend("rows", Math.ceil((this.count + more) / rowsPerPage(this.layout)))
    this.#extend("links", Math.ceil((this.count + more) / linksPerPage))
  }

  /** Converts all rows to a layout whose rows are not shorter. */
  relayout(layout: RowLayout): void {
    const old = this.#kernel.setLayout(layout)
    const { exports, components, lasting } = this.#kernel
    // The rows before `#firstRow` were dropped, so the list skips their pages in the new layout too.
    this.#lengths.rows = Math.max(this.#lengths.rows, Math.floor(this.#firstRow / rowsPerPage(layout)))
    this.reserve(0)
    const words = 2 * layout.words * repackedAtOnce
    if (words > this.#columns.words) this.#columns = { address: lasting.take(2 * words), words: 2 * words }
    exports.repack(this.address, old, components.layout, this.#columns.address, this.#firstRow, this.count)
  }

  /** From now on compares states by 64 bits of hash. */
  useFingerprints(): void {
    this.#kernel.call(() => {
      const { exports, components, row } = this.#kernel
      for (let page = 0; page < this.#lengths.table; page += 1)
        exports.fingerprint(this.address, components.layout, page, row.byteOffset)
    })
    this.#memory.set(this.address, field.usesFingerprints, 1)
  }

  /** Frees the pages of the rows before `first`. */
  dropRows(first: number): void {
    this.#firstRow = first
    for (; this.#firstPage < Math.floor(first / rowsPerPage(this.layout)); this.#firstPage += 1) {
      const page = this.#pageOf("rows", this.#firstPage)
      if (page !== 0) this.#free.push(page)
    }
  }

  /** The memory that so many more states need, beyond the free pages. */
  bytesToGrow(more: number, layout: RowLayout = this.layout): number {
    const table = Math.max(0, this.#tablePagesFor(more) - this.#lengths.table)
    const kept = this.count - this.#firstRow
    const rows = (kept + more) / rowsPerPage(layout) - kept / rowsPerPage(this.layout)
    return Math.max(0, table + Math.ceil(rows) + Math.ceil(more / linksPerPage) - this.#free.length) * pageBytes
  }

  /** Whether so many more states fit into the memory that the kernel may use. */
  hasRoomFor(more: number, layout: RowLayout = this.layout): boolean {
    if (this.count + more >= rowsPerPage(layout) * rowPagesMax) return false
    return this.#memory.bytes() + this.bytesToGrow(more, layout) <= this.#bytesMax * (1 - reserve)
  }

  #tablePagesFor(successors: number): number {
    const entries = Math.max(this.count / fullAt.states, (this.count + successors) / fullAt.successors)
    return Math.max(2, 2 ** Math.ceil(Math.log2(entries / entriesPerPage)))
  }

  #pageOf(list: List, index: number): number {
    return this.#memory.get(this.#memory.get(this.address, field[list]), index)
  }

  #extend(list: List, pages: number): void {
    const address = this.#memory.get(this.address, field[list])
    for (; this.#lengths[list] < pages; this.#lengths[list] += 1)
      this.#memory.set(address, this.#lengths[list], this.#free.pop() ?? this.#memory.take(pageBytes))
  }
}
