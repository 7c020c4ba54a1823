// The requests that the ZooKeeper oracle can ask for, and the fields of their responses. The client in
// tools/test/zookeeper turns them into real requests.

import { createAsk, type RuleExpectation } from "../core/exchange.ts"

/** A write, alone or in a multi. Paths are below the root of the run. */
export interface StrictWritePart {
  readonly f: "create" | "set" | "delete" | "check"
  readonly path: string
  readonly value?: string | null
  readonly version?: number
  readonly ephemeral?: boolean
  readonly sequential?: boolean
}

export type StrictTreeWrite = StrictWritePart | { readonly f: "multi"; readonly operations: readonly StrictWritePart[] }

export interface StrictTreeRead {
  readonly f: "get" | "exists" | "children"
  readonly path: string
  readonly watch?: boolean
}

export type StrictTreeOperation = StrictTreeWrite | StrictTreeRead | { readonly f: "sync"; readonly path: string }

/** The fields of all responses to operations. Each response has some of them. */
export interface StrictTreeResponse {
  readonly zxid: number
  readonly value: string
  readonly isNull: boolean
  readonly exists: boolean
  /** Sorted. */
  readonly children: readonly string[]
  /** The paths of the new nodes. */
  readonly created: readonly string[]
  /** For each part of a multi: "version 2" for a set, or else "ok". After a failure, its error. */
  readonly results: readonly string[]
  readonly version: number
  readonly cversion: number
  readonly numChildren: number
  readonly dataLength: number
  /** The number of a session, or 0. An id that no session of the run has stays in hexadecimal. */
  readonly ephemeralOwner: number | string
  readonly czxid: number
  readonly mzxid: number
  readonly pzxid: number
  readonly ctime: number
  readonly mtime: number
}

export type TreeExpectation = RuleExpectation<StrictTreeResponse>

export type StrictWatchKind = "data" | "exists" | "children"

interface InSession<Request = object, Answer = object> {
  readonly request: { readonly session: number } & Request
  readonly answer: Answer
}

/** An index into the addresses of the URL. */
type AtServer = { readonly server: number }

type Resumed = { readonly sameSession: boolean }

/** The requests of the model. Sessions are numbered from 1 in each run. */
export interface StrictZooKeeperOperations
  extends Record<StrictTreeOperation["f"], InSession<{ readonly operation: StrictTreeOperation }, StrictTreeResponse>> {
  createRoot: { readonly request: object; readonly answer: StrictTreeResponse }
  /** Opens a session, and syncs it. */
  connect: InSession<AtServer>
  close: InSession<object, StrictTreeResponse>
  /** Closes the connection, and leaves the session open. */
  cut: InSession
  resume: InSession<AtServer, Resumed>
  /** Tries to resume a session that the server must not hand out. */
  resumeInVain: InSession<AtServer & { readonly hasPassword: boolean }, Resumed>
  /** Sets watches again, with the last zxid that the session saw before its cut. */
  setWatches: InSession<Record<StrictWatchKind, readonly string[]>>
  addWatch: InSession<{ readonly path: string; readonly isRecursive: boolean }>
  /** Sends a set and a get for each value, without waiting. `zxid` is that of the last set. */
  pipeline: InSession<
    { readonly path: string; readonly values: readonly string[] },
    { readonly values: readonly string[]; readonly zxid: number }
  >
  /**
   * Sends nothing. It returns the events of the session, such as "NodeCreated /a", and forgets them unless they are to be kept.
   * An awaited event is `late` if it came after the last response.
   */
  events: InSession<
    { readonly awaited: readonly string[]; readonly keep: boolean },
    { readonly events: readonly string[]; readonly late: readonly string[] }
  >
}

export const ask = createAsk<StrictZooKeeperOperations>()

/** An operation in words: "set /a to v2 at version 0". */
export function describeOperation(operation: StrictTreeOperation): string {
  if (operation.f === "multi") return `multi [${operation.operations.map(describeOperation).join("; ")}]`
  const {
    f,
    path,
    value,
    version,
    ephemeral,
    sequential,
    watch,
  }: Omit<StrictWritePart, "f"> & Partial<Omit<StrictTreeRead, "f">> & { f: string } = operation
  return [
    f === "children" ? "list the children of" : f,
    ephemeral && "ephemeral",
    sequential && "sequential",
    f !== "sync" && path,
    value !== undefined && `${f === "set" ? "to" : "with"} ${describeData(value)}`,
    version !== undefined && `at version ${version}`,
    watch && "with a watch",
  ]
    .filter(Boolean)
    .join(" ")
}

function describeData(value: string | null): string {
  if (value === null) return "null data"
  return value.length > 20 ? `${value.length} bytes` : value || "empty data"
}
