import type { Trail } from "./trail.ts"

/** A list from which any item can be taken at once, and put back by a trail. */
export interface Chain<T> {
  next: Link<T> | undefined
  /** Only for building it. */
  last: Link<T> | undefined
}

export interface Link<T> {
  readonly item: T
  previous: { next: Link<T> | undefined }
  next: Link<T> | undefined
}

export const newChain = <T>(): Chain<T> => ({ next: undefined, last: undefined })

export function append<T>(chain: Chain<T>, item: T): Link<T> {
  const link = { item, previous: chain.last ?? chain, next: undefined }
  link.previous.next = link
  chain.last = link
  return link
}

export function unlink<T>(trail: Trail, { previous, next }: Link<T>): void {
  trail.set(previous, "next", next)
  if (next !== undefined) trail.set(next, "previous", previous)
}
