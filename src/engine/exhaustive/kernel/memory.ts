// The allocators for the kernel's memory. The WebAssembly code has no allocator, so TypeScript lays out all its
// records. `PagedMemory` hands out whole pages to any thread, and an `Arena` divides pages into small records for one
// thread.

import { QuorateError } from "../../../support/errors.ts"
import { type KernelMemory, pagesMax } from "./instance.ts"
import { pageBytes } from "./sizes.ts"

/** The word that counts the pages given out. The first page holds nothing else, so address 0 reads as an empty record. */
const takenAt = 64
/** The kernel prefetches, and loads whole vectors, so it reads a little beyond a record. That must not be the end of the memory. */
const sparePages = 1

/** The memory of the kernel as one thread sees it. It gives out pages, and never takes them back. Addresses count bytes. */
export class PagedMemory {
  /** Replaced when the memory grows. An older view stays valid for the addresses that it covers. */
  words: Int32Array
  readonly shared: KernelMemory

  constructor(shared: KernelMemory) {
    this.shared = shared
    this.words = new Int32Array(shared.buffer)
    this.refresh()
  }

  /** Bytes that all threads have taken. */
  bytes(): number {
    return (Atomics.load(this.words, takenAt) + 1) * pageBytes
  }

  /** Whole pages of zeros. Fails with MEMORY where there are none left. */
  take(bytes: number): number {
    const first = Atomics.add(this.words, takenAt, Math.ceil(bytes / pageBytes)) + 1
    this.refresh()
    return first * pageBytes
  }

  /** Makes all pages visible that any thread has taken. */
  refresh(): void {
    const wanted = this.bytes() / pageBytes + sparePages
    if (wanted * pageBytes <= this.words.byteLength) return
    // Growing by 0 pages returns the present number of pages. If they are too few, the memory grows by at least half, up to its limit.
    const present = this.shared.grow(0)
    try {
      if (present < wanted) this.shared.grow(Math.max(wanted, Math.min(pagesMax, present + (present >> 1))) - present)
    } catch (cause) {
      // Another thread may have grown the memory at the same moment.
      if (this.shared.grow(0) < wanted)
        throw new QuorateError("MEMORY", "there is no memory for more states", { cause })
    }
    this.words = new Int32Array(this.shared.buffer)
  }

  /** A word of a record, without a sign. */
  get(address: number, field = 0): number {
    return (this.words[(address >>> 2) + field] as number) >>> 0
  }

  set(address: number, field: number, value: number): void {
    this.words[(address >>> 2) + field] = value
  }

  write(address: number, words: ArrayLike<number>): void {
    this.words.set(words, address >>> 2)
  }

  view(address: number, words: number): Int32Array {
    return this.words.subarray(address >>> 2, (address >>> 2) + words)
  }
}

/** Small records of one thread, which are all dropped together. */
export class Arena {
  readonly #memory: PagedMemory
  readonly #blocks: { readonly address: number; readonly bytes: number }[] = []
  /** Blocks in use, and the free part of the last one. */
  #used = 0
  #next = 0
  #end = 0

  constructor(memory: PagedMemory) {
    this.#memory = memory
  }

  /** So many words of zeros. */
  take(words: number): number {
    const bytes = words * 4
    while (this.#next + bytes > this.#end) {
      const size = Math.ceil(bytes / pageBytes) * pageBytes
      const block = this.#blocks[this.#used] ?? { address: this.#memory.take(size), bytes: size }
      this.#blocks[this.#used++] = block
      this.#next = block.address
      this.#end = block.address + block.bytes
    }
    this.#next += bytes
    return this.#next - bytes
  }

  put(words: ArrayLike<number>): number {
    const address = this.take(words.length)
    this.#memory.write(address, words)
    return address
  }

  /** A longer copy of a list. */
  extend(address: number, words: number, longer: number): number {
    const copy = this.take(longer)
    this.#memory.write(copy, this.#memory.view(address, words))
    return copy
  }

  /** Drops all records, and keeps their memory for the next ones. */
  clear(): void {
    for (const { address, bytes } of this.#blocks.slice(0, this.#used))
      this.#memory.view(address, (address + bytes === this.#end ? this.#next - address : bytes) / 4).fill(0)
    this.#used = 0
    this.#next = 0
    this.#end = 0
  }
}
