// Records which parts of a state a function reads, so that refusal.ts can tell a user why a guard rejected a step.

import { isObject } from "./data.ts"

/** A part of the state that a function read, such as `brokers.2.status`. Its value is undefined where the state lacks it. */
export interface StateRead {
  readonly path: string
  readonly value: unknown
}

/**
 * Runs a function on a state, and returns what it read, the last read last. A record is listed only if none of its parts was
 * read. An array of numbers or words is listed as a whole.
 */
export function recordReads<S extends object>(state: S, run: (state: S) => unknown): readonly StateRead[] {
  const reads = new Map<string, unknown>()
  const views = new Map<string, object>()

  function viewOf(data: object, at: string): object {
    function read(key: string | symbol): unknown {
      const value: unknown = Reflect.get(data, key)
      if (typeof key === "symbol" || typeof value === "function") return value
      if (key === "length" && Array.isArray(data) && reads.has(at)) return value
      const path = at === "" ? key : `${at}.${key}`
      // This part takes the place of its parent in the list. A part that was read before is deleted too, so that it moves to the end.
      reads.delete(at)
      reads.delete(path)
      reads.set(path, value)
      return isObject(value) && (!Array.isArray(value) || value.some(isObject)) ? viewOf(value, path) : value
    }
    // A proxy of frozen data must return the very same parts, so the target is a copy.
    const copy = Array.isArray(data) ? [...data] : { ...data }
    const view = views.get(at) ?? new Proxy(copy, { get: (_, key) => read(key) })
    views.set(at, view)
    return view
  }

  run(viewOf(state, "") as S)
  return Array.from(reads, ([path, value]) => ({ path, value }))
}
