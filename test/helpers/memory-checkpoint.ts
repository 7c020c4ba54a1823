import type { Checkpoint } from "../../src/engine/index.ts"

/** A place for a saved search, in memory. */
export interface MemoryCheckpoint {
  readonly checkpoint: () => Checkpoint
  readonly bytes: () => Uint8Array
  readonly saves: () => number
}

/** Saves whenever a search can. `onSave` is called with the number of each save, after its first part was written. */
export function newMemoryCheckpoint(onSave: (save: number) => void = () => undefined): MemoryCheckpoint {
  let kept: Uint8Array | undefined
  let saves = 0
  function save(parts: Iterable<Uint8Array>): void {
    saves += 1
    const all: Uint8Array[] = []
    for (const part of parts) {
      all.push(part)
      if (all.length === 1) onSave(saves)
    }
    kept = Buffer.concat(all)
  }
  return {
    saves: () => saves,
    bytes: () => new Uint8Array(kept ?? []),
    checkpoint: () => ({ isDue: () => true, save, load: kept && loaderOf(kept) }),
  }
}

/** Reads saved bytes one piece after another. */
export function loaderOf(bytes: Uint8Array): NonNullable<Checkpoint["load"]> {
  let at = 0
  return (count) => {
    const part = bytes.subarray(at, at + count)
    at += part.length
    return part
  }
}
