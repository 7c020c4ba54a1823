// The steps that the ZooKeeper checker puts in order. build.ts makes them from the lines of a history, ../search orders
// them, and ../proof weakens or drops some to find a small contradiction.

import type { HistoryOperation } from "../../read/line.ts"
import type { ZooKeeperEvent } from "../events.ts"
import type { NodePrecondition } from "../model/facts.ts"
import { firstNotBelow } from "../model/nodes.ts"
import type { RecordedNotification } from "../model/notices.ts"
import type { ObservedNodeFields, SessionName, TreeError, VisibleTreeWrite } from "../model/operations.ts"

/**
 * An operation or an event, as it has to be placed in the one order of a correct store. A history is allowed if all steps
 * that have a line fit into such an order. Times are numbers of lines.
 */
export interface OrderingStep {
  /** A `look` changes nothing: it is a read, a sync or a refused write. An `event` belongs to a watch. */
  readonly kind: "look" | "change" | "event"
  /** Absent for a step that only stands for something that may have happened. */
  readonly source: HistoryOperation<ZooKeeperEvent> | undefined
  /** The steps of a client keep their order. */
  readonly client: string
  readonly session: OrderingSession
  readonly sent: number
  /** When it was answered. `never` for a hidden step: a change that may have happened, or not. */
  readonly line: number
  /** It comes after all steps that were answered before this line. A read from a server that lags has 0. */
  readonly after: number
  /** Whether it is a write, also a refused one. Then no earlier write of its session takes effect later. */
  readonly isWrite: boolean
  readonly zxid: number | undefined
  /** What a read shows. */
  readonly preconditions: readonly NodePrecondition[]
  readonly listing: ChildListing | undefined
  /** What a write asks for. */
  readonly parts: readonly OrderingWrite[]
  readonly error: TreeError | undefined
  /** Whether its session ends with it. */
  readonly ends: boolean
  /** The watch that a read sets, or those that an event uses up. */
  readonly watches: readonly OrderingWatch[]
  /** The lines of the events whose changes it has seen. */
  readonly awaits: readonly number[]
}

export interface OrderingSession {
  readonly name?: SessionName
}

export interface ChildListing {
  readonly path: string
  /** Sorted. */
  readonly names: readonly string[]
}

/** A write, and what its response says about it. */
export interface OrderingWrite {
  readonly write: VisibleTreeWrite
  /** The path of its node. Absent for a sequential node whose name nobody was told. */
  readonly path: string | undefined
  /** The number that the parent gave to a sequential node. */
  readonly number?: number | undefined
  readonly shown?: ObservedNodeFields | undefined
}

export interface OrderingWatch {
  readonly kind: "data" | "child"
  readonly path: string
  /** Whether the node existed when the watch was set. */
  readonly exists: boolean
  /** No answer to its client before this line shows a change that fires the watch. */
  until: number
  /** A loose watch may have been set at another server again. Then its event need not be that of the first change. */
  event?: RecordedNotification & { readonly line: number; readonly isLoose: boolean }
}

export const never = Number.POSITIVE_INFINITY

export const none: readonly never[] = []

/** A step that asks for nothing. All steps are made from it, so that they have the same shape. */
export const blankStep: OrderingStep = {
  kind: "look",
  source: undefined,
  client: "",
  session: {},
  sent: 0,
  line: never,
  after: 0,
  isWrite: false,
  zxid: undefined,
  preconditions: none,
  listing: undefined,
  parts: none,
  error: undefined,
  ends: false,
  watches: none,
  awaits: none,
}

export const isHidden = ({ line }: OrderingStep): boolean => line === never

/** The part of a write before its response. */
export const partOf = (write: VisibleTreeWrite): OrderingWrite => ({
  write,
  path: write.f === "create" && write.sequential ? undefined : write.path,
})

/**
 * A step as it would be without its response: a hidden change, or nothing. With `keepsNames`, its sequential nodes keep
 * the names that the response gave them.
 */
export function withoutResponse(
  { source, client, session, sent, parts }: OrderingStep,
  keepsNames: boolean,
): readonly OrderingStep[] {
  if (parts.length === 0) return none
  const asked = parts.map((part) => (keepsNames ? { ...part, shown: undefined } : partOf(part.write)))
  return [{ ...blankStep, kind: "change", source, client, session, sent, after: sent, isWrite: true, parts: asked }]
}

/**
 * The end of an ephemeral node whose creation is not among the steps. It follows the steps of its session. It is no write,
 * because all nodes of a session go with one zxid.
 */
export const newEphemeralRemoval = ({ write, path }: OrderingWrite, session: OrderingSession = {}): OrderingStep => ({
  ...blankStep,
  kind: "change",
  session,
  parts: [{ write: { f: "delete", path: path ?? write.path }, path }],
})

export const isEphemeralRemoval = (step: OrderingStep): boolean => isHidden(step) && !step.isWrite

/** Whether a listing has the child of this name. */
export const lists = ({ names }: ChildListing, name: string): boolean => names[firstNotBelow(names, name)] === name

export const nameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1)
