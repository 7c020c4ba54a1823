import type { EventsByKind, FaultEventData, LifecycleEventData, StampedEvent } from "../../core/events.ts"
import type { LockFault } from "../types.ts"

/* What a run on ZooKeeper records. Everything in this folder is a pure function of these events. */

export interface LockEventData extends LifecycleEventData, FaultEventData<LockFault> {
  /**
   * A piece of work as the leader or lock holder. With `electedAt`, it is only a moment in a term whose start the
   * instance has logged.
   */
  report: { instance: string; token?: bigint | undefined; electedAt?: number | undefined }
  /** An instance logs the end of its term. */
  revocation: { instance: string }
  /** A request that a fault has kept from the ensemble. */
  lostRequest: { instance: string; api: string; path?: string | undefined }
  /** `isEarly`: a fault has moved ZooKeeper's periodic check forward. */
  containerRemoval: { path: string; intervalMs: number; isEarly: boolean }
  /** A request that the ensemble has handled, other than a ping. */
  request: {
    instance: string
    slot: number
    hasLed: boolean
    api: string
    path?: string | undefined
    error?: string | undefined
  }
  /** An ephemeral node appears or disappears. `deletedBy` is an instance other than its owner. */
  node: { instance: string; session?: string; path: string; isOwned: boolean; deletedBy?: string | undefined }
  /** `timeout` is the negotiated one, in seconds. */
  session: { instance: string; timeout: number }
  /** A session has expired, or was closed. */
  sessionEnd: { instance: string }
  /** No fault is under way, and the instances have had time to connect. */
  faultsEnded: object
}

export type LockEvents = EventsByKind<LockEventData>
export type LockEvent<Kind extends keyof LockEventData> = StampedEvent<LockEventData[Kind]>

export const noLockEvents = (): { [Kind in keyof LockEventData]: LockEvent<Kind>[] } => ({
  start: [],
  up: [],
  exit: [],
  note: [],
  harnessError: [],
  report: [],
  revocation: [],
  lostRequest: [],
  containerRemoval: [],
  request: [],
  node: [],
  session: [],
  sessionEnd: [],
  fault: [],
  recovery: [],
  skip: [],
  faultsEnded: [],
  lag: [],
  saturation: [],
  ready: [],
})

/** The application's profile: the times by which a run is judged, in seconds. */
export interface LockTimeLimits {
  readonly session: number
  /** The longest time without a report, when there is no fault. It does not include `handover`. */
  readonly gap: number
  /** The longest turn. It is 0 if a leader never gives up its role. */
  readonly turn: number
  /** How long nobody works between two turns, if instances exit without releasing the lock. Default: 0. */
  readonly handover?: number
  /** How long a former leader may keep working beside its successor. */
  readonly overlap: number
  /** How long there may be no leader after the last fault. */
  readonly timeout: number
  /** How long an instance may take to connect. */
  readonly start: number
}
