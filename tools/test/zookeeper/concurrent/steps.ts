// Generates the steps of a concurrent ZooKeeper client, and turns each into a request.

import * as fc from "fast-check"
import type { WriteOperation, ZooKeeperWireOperation } from "../../../wire/zookeeper/operations.ts"
import { weighted } from "../../concurrent/random.ts"

/** What a client does next. */
export interface ZooKeeperClientStep {
  readonly f:
    | "create"
    | "set"
    | "delete"
    | "get"
    | "exists"
    | "children"
    | "multi"
    | "sync"
    | "move"
    | "expire"
    | "close"
  readonly path: string
  /** The path of the second write of a multi. */
  readonly other: string
  /** Writes name the version that they expect, or take any. */
  readonly version: number | undefined
  readonly ephemeral: boolean
  readonly sequential: boolean
  readonly watch: boolean
  /** Whether a multi has a second write on its first node, or on a child of it. */
  readonly own: "set" | "delete" | "create" | "child" | undefined
  /** Whether the client sends its next request without waiting for the response to this one. */
  readonly isPipelined: boolean
  /** Whether the client cuts its connection before the response comes, and sends the request again with a new value. */
  readonly isCut: boolean
  /** A random number that picks the server, if the client must connect. */
  readonly server: number
  /** Milliseconds to wait before the step. */
  readonly pause: number
}

const path = weighted([5, "/a"], [3, "/b"], [2, "/a/x"])

export const steps: fc.Arbitrary<ZooKeeperClientStep> = fc.record({
  f: weighted(
    [20, "create"],
    [20, "set"],
    [6, "delete"],
    [20, "get"],
    [6, "exists"],
    [8, "children"],
    [14, "multi"],
    [4, "sync"],
    [4, "move"],
    [2, "expire"],
    [2, "close"],
  ),
  path,
  other: path,
  version: weighted([6, undefined], [1, 0], [1, 1], [1, 2]),
  ephemeral: weighted([2, false], [1, true]),
  sequential: weighted([4, false], [1, true]),
  watch: fc.boolean(),
  own: weighted([3, undefined], [1, "set"], [2, "delete"], [1, "create"], [2, "child"]),
  isPipelined: weighted([2, false], [1, true]),
  isCut: weighted([14, false], [1, true]),
  server: fc.nat(),
  pause: fc.integer({ min: 5, max: 60 }),
})

/**
 * The request of a step, on a node below `root`. A multi sets no watch, so it reuses the random flag `watch` to choose
 * among its variants.
 */
export function createOperation(
  { f, path, other, version, ephemeral, sequential, watch, own }: ZooKeeperClientStep,
  root: string,
  value: string,
): ZooKeeperWireOperation {
  const at = { path: `${root}${path}` }
  const expected = version === undefined ? {} : { version }
  const create = {
    f: "create" as const,
    ...at,
    value,
    ...(ephemeral && { ephemeral }),
    ...(sequential && { sequential }),
  }
  switch (f) {
    case "create":
      return create
    case "set":
      return { f, ...at, value, ...expected }
    case "delete":
      return { f, ...at, ...expected }
    case "multi": {
      const first = version === undefined ? create : { f: "check" as const, ...at, version }
      const second = { f: "set" as const, path: `${root}${other}`, value }
      return { f, operations: own === undefined ? [first, second] : createSameNodeWrites(own, create, watch) }
    }
    case "get":
    case "exists":
    case "children":
      return { f, ...at, ...(watch && { watch }) }
    default:
      return { f: "sync", path: root }
  }
}

/** The parts of a multi of which the later ones see what the earlier ones have done. */
function createSameNodeWrites(
  own: NonNullable<ZooKeeperClientStep["own"]>,
  create: WriteOperation & { f: "create" },
  isNew: boolean,
): readonly WriteOperation[] {
  const { path, value } = create
  const first: WriteOperation = isNew ? create : { f: "set", path, value: `${value} first` }
  const remove: WriteOperation = { f: "delete", path }
  if (own === "set") return [first, { f: "set", path, value }]
  if (own === "delete") return [first, remove]
  if (own === "create") return create.sequential ? [create, create] : [remove, create]
  const child = { f: "create" as const, path: `${path}/x`, value }
  return isNew ? [child, remove] : [child, { f: "delete", path: child.path }, { f: "set", path, value }]
}

/** The features of the first phase that clients use beside plain nodes. */
export interface ZooKeeperFeatureFlags {
  readonly multi: boolean
  readonly watches: boolean
  readonly ephemeral: boolean
  readonly sequential: boolean
  readonly sessions: boolean
}

/** A step that keeps to some features. Without sessions, a client never leaves its connection. */
export function restrictToFeatures(uses: ZooKeeperFeatureFlags, generated: ZooKeeperClientStep): ZooKeeperClientStep {
  const isLeftOut =
    generated.f === "multi" ? !uses.multi : !uses.sessions && (generated.f === "move" || generated.f === "expire")
  return {
    ...generated,
    f: isLeftOut ? "set" : generated.f,
    ephemeral: generated.ephemeral && uses.ephemeral,
    sequential: generated.sequential && uses.sequential,
    watch: generated.watch && uses.watches,
    // A multi or a sequential node without a response leaves the checker too many orders to try.
    isCut: generated.isCut && uses.sessions && generated.f !== "multi" && !generated.sequential,
  }
}
