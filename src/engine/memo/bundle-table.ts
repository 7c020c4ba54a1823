// The storage of bundled-lookup.ts: a table from a bundle and a value's number to a result. It is read several times
// for every state of a search, so it consists of flat integer arrays.

import { IntList } from "./int-list.ts"
import { PairMap } from "./pair-map.ts"

/** A bundle is the index of three words: the position that it reads, where its results begin in `small`, and how many there are. */
export const bundleWords = 3
/** Results for numbers below this are in a list. Larger numbers are rare, so their results are in a hash map. */
const smallNumbers = 32

/** For each bundle of `bundled-lookup.ts`: the position that it reads, and its result for each number there. */
export class BundleTable {
  private readonly bundles = new IntList()
  private readonly small = new IntList()
  private readonly large = new PairMap()

  /** Returns the new bundle. */
  add(position: number): number {
    const bundle = this.bundles.length
    this.bundles.add(position)
    this.bundles.add(0)
    this.bundles.add(0)
    return bundle
  }

  positionOf(bundle: number): number {
    return this.bundles.all[bundle] as number
  }

  /** 0 where the result is not known yet. */
  get(bundle: number, number: number): number {
    const { all } = this.bundles
    if (number < (all[bundle + 2] as number)) return this.small.all[(all[bundle + 1] as number) + number] as number
    return number < smallNumbers ? 0 : this.large.get(bundle, number)
  }

  set(bundle: number, number: number, result: number): void {
    const { bundles, small } = this
    if (number >= smallNumbers) {
      this.large.set(bundle, number, result)
      return
    }
    const had = bundles.all[bundle + 2] as number
    if (number >= had) {
      const has = Math.min(smallNumbers, Math.max(4, had * 2, number + 1))
      const from = bundles.all[bundle + 1] as number
      const to = small.length
      for (let i = 0; i < has; i += 1) small.add(i < had ? (small.all[from + i] as number) : 0)
      bundles.all[bundle + 1] = to
      bundles.all[bundle + 2] = has
    }
    small.all[(bundles.all[bundle + 1] as number) + number] = result
  }

  clear(): void {
    this.bundles.length = 0
    this.small.length = 0
    this.large.clear()
  }

  bytes(): number {
    return this.large.bytes() + 4 * (this.bundles.all.length + this.small.all.length)
  }
}
