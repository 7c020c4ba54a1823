// A Jepsen history does not say which workload wrote it. This file guesses from the first operations whether it is
// about registers, and whether each value is wrapped with a key and a version.

import { type JepsenOperation, microOperationsOf, type NumberedJepsenOperation } from "./operation.ts"

/** What stands before each value in a history of registers. */
export interface RegisterShape {
  /** `jepsen.independent` adds a key: `[3 nil]`, `[3 [1 2]]`. */
  readonly hasKeys: boolean
  /** `jepsen.etcd` adds a version after the key, which is `nil` in a request: `[3 [nil 1]]`. */
  readonly hasVersions: boolean
}

export const isPair = (value: unknown): value is readonly [unknown, unknown] =>
  Array.isArray(value) && value.length === 2

/** Some tests write a compare-and-set as `[key old new]`. */
export const isFlatCas = ({ f, value }: { readonly f: string | undefined; readonly value?: unknown }): boolean =>
  f === "cas" && Array.isArray(value) && value.length === 3

/** The value of an operation without key and version. */
export function unwrap(value: unknown, { hasKeys, hasVersions }: RegisterShape): unknown {
  const rest = hasKeys && isPair(value) ? value[1] : value
  return hasVersions && isPair(rest) ? rest[1] : rest
}

/** After so many operations, a history with a write has shown its workload. */
const operationsMax = 1_000

/**
 * Decides from the first operations whether a history is about registers. Banks, sets and counters have a `read` too, but
 * nobody writes them, or a read shows many values where each write gives one.
 */
export function detectRegisterShape(operations: Iterable<NumberedJepsenOperation>): RegisterShape | undefined {
  /** The first request with each name. */
  const requests = new Map<string, JepsenOperation>()
  let shown: unknown
  let count = 0
  for (const { operation } of operations) {
    const { type, f, value } = operation
    const isWritten = requests.has("write") || requests.has("cas")
    if (!isWritten && microOperationsOf(operation).length > 0) return undefined
    if (type === "invoke" && !requests.has(f)) requests.set(f, operation)
    if (type === "ok" && f === "read") shown ??= unwrap(value, inferShape(requests))
    count += 1
    if (isWritten && (count > operationsMax || (shown !== undefined && shown !== null))) break
  }
  const shape = inferShape(requests)
  if (requests.has("cas")) return shape
  const write = requests.get("write")
  if (write === undefined) return requests.size === 1 && requests.has("read") && !isMany(shown) ? shape : undefined
  return isMany(shown) && !isMany(unwrap(write.value, shape)) ? undefined : shape
}

const isMany = (value: unknown): boolean => typeof value === "object" && value !== null

/** The request of a read shows the shape best, because it has no value of its own. */
function inferShape(requests: ReadonlyMap<string, JepsenOperation>): RegisterShape {
  const { f, value } = requests.get("read") ?? requests.get("write") ?? requests.get("cas") ?? {}
  if (isFlatCas({ f, value })) return { hasKeys: true, hasVersions: false }
  const depthOf = (data: unknown): number => (isPair(data) ? 1 + depthOf(data[1]) : 0)
  // Each key or version wraps the value in a pair. The value of a `cas` is itself a pair, which does not count.
  const depth = depthOf(value) - (f === "cas" ? 1 : 0)
  return { hasKeys: depth >= 1, hasVersions: depth >= 2 && isPair(value) && isPair(value[1]) && value[1][0] === null }
}
