// The undo log of the ZooKeeper search. The search changes its objects in place, but only through `set`, so `backTo`
// can restore any earlier state. The fingerprint is the XOR of a hash for each feature of the state, such as a node's
// contents or a placed step, so it does not depend on the order in which the state was reached.

/** The features of a fingerprint that are not nodes. They are negative, because a node uses its id. */
export const fingerprintKeys = { watch: -1, task: -2, zxid: -3 } as const

/** Makes every change of a search, so that the search can go back to an earlier state. */
export interface UndoTrail {
  set<T extends object, K extends keyof T>(object: T, key: K, value: T[K]): void
  /** Adds a feature to the fingerprint, or takes it away again. */
  toggle(feature: number, value: number): void
  /** 53 bits that differ between states. */
  fingerprint(): number
  mark(): number
  backTo(mark: number): void
}

export function newTrail(): UndoTrail {
  /** Three entries for each change: the object, the key and the old value. */
  const log: unknown[] = []
  const print = { low: 0, high: 0 }

  function set<T extends object, K extends keyof T>(object: T, key: K, value: T[K]): void {
    log.push(object, key, object[key])
    object[key] = value
  }

  return {
    set,
    toggle(feature, value) {
      // A zxid has more than 32 bits, so both halves are hashed.
      const low = value | 0
      const high = (value / 2 ** 32) | 0
      set(print, "low", print.low ^ mix(mix(mix(1, feature), low), high))
      set(print, "high", print.high ^ mix(mix(mix(2, high), low), feature))
    },
    fingerprint: () => (print.high >>> 11) * 2 ** 32 + (print.low >>> 0),
    mark: () => log.length,
    backTo(mark) {
      while (log.length > mark) {
        const value = log.pop()
        const key = log.pop() as string
        const object = log.pop() as Record<string, unknown>
        object[key] = value
      }
    },
  }
}

/** A hash of 32 bits with one more number in it. */
export function mix(hash: number, next: number): number {
  const first = Math.imul(hash ^ Math.imul(next ^ (next >>> 16), 0x85ebca6b), 0xc2b2ae35)
  const second = Math.imul(first ^ (first >>> 15), 0x27d4eb2f)
  return second ^ (second >>> 13)
}
