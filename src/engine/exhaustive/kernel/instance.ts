// Loads the kernel's WebAssembly module, and declares the functions by which it and TypeScript call each other. Each
// thread has its own instance, and all instances use one shared memory.

import { binary } from "./binary.ts"
import { pageBytes } from "./sizes.ts"

/** A shared `WebAssembly.Memory`. Node's types do not have it. */
export interface KernelMemory {
  readonly buffer: SharedArrayBuffer
  /** Returns the number of pages before. */
  grow(pages: number): number
}

/** The functions that the kernel calls where its tables have no answer. Addresses count bytes. */
export interface KernelHost {
  /** The address of the result of a bundle for the current row, or 0 where the memo has dropped its tables. */
  resolve(memo: number, bundle: number): number
  /** The same from the one value that the bundle reads, which saves unpacking a row. 0 where a query has to run. */
  resolveKnown(memo: number, bundle: number, value: number): number
  /** Zeroed memory that lasts as long as the tables of the memo. */
  allocate(memo: number, bytes: number): number
  /** The number of a value's image under a permutation. */
  imageOf(permutation: number, position: number, value: number): number
  /** A judge has found that a transition violates a property or reaches a goal. */
  report(memo: number, answer: number, parent: number, ordinal: number): void
}

/** The functions of the kernel. The files in `assembly/` describe them. */
export interface KernelExports {
  expand(space: number, states: number, first: number, end: number, from: number, to: number, ends: number): number
  judge(space: number, list: number, end: number): void
  listFresh(layout: number, from: number, to: number, list: number): number
  insert(
    states: number,
    layout: number,
    from: number,
    to: number,
    tally: number,
    batches: number,
    firstParent: number,
    batchStates: number,
  ): number
  commit(states: number, layout: number, list: number, end: number, first: number): void
  addInOrder(
    states: number,
    layout: number,
    from: number,
    to: number,
    tally: number,
    list: number,
    first: number,
  ): number
  numberSuccessors(states: number, layout: number, from: number, to: number): void
  represented(list: number, end: number): number
  split(states: number, index: number, pages: number, spare: number): void
  fingerprint(states: number, layout: number, index: number, row: number): void
  repack(states: number, from: number, to: number, columns: number, first: number, end: number): void
}

interface WebAssemblyApi {
  readonly Module: new (bytes: Uint8Array) => object
  readonly Instance: new (module: object, imports: object) => { readonly exports: KernelExports }
  readonly Memory: new (limits: { initial: number; maximum: number; shared: true }) => KernelMemory
}

/** WebAssembly has addresses of 32 bits. The last page stays unused, so that the end of a block is an address too. */
export const pagesMax = 2 ** 16 - 1
export const kernelBytesMax = pagesMax * pageBytes

const api = (): WebAssemblyApi => (globalThis as unknown as { readonly WebAssembly: WebAssemblyApi }).WebAssembly

let compiled: object | undefined

function module(): object {
  compiled ??= new (api().Module)(Uint8Array.from(atob(binary), (letter) => letter.charCodeAt(0)))
  return compiled
}

/** Undefined where the kernel cannot run: without WebAssembly, its threads or its vectors, or with too little address space. */
export function newKernelMemory(): KernelMemory | undefined {
  try {
    module()
    return new (api().Memory)({ initial: 128, maximum: pagesMax, shared: true })
  } catch {
    return undefined
  }
}

export const instantiate = (memory: KernelMemory, host: KernelHost): KernelExports =>
  new (api().Instance)(module(), { env: { memory }, host }).exports
