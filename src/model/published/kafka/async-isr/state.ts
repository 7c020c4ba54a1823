import type { Components, Image, Symmetry } from "../../../../engine/model.ts"
import { computeHighWatermark } from "../../../broker/decisions/high-watermark.ts"
import { maximalIsr } from "../../../broker/replica/leader-input.ts"
import type { BrokerId } from "../../../broker/state.ts"
import { excluding } from "../replica-sets.ts"
import { replicaIds } from "../state.ts"
import { renameIds } from "../symmetry.ts"
import type { AsyncIsrConfig } from "./config.ts"

type Isr = readonly BrokerId[]

/**
 * A partition whose leader, replica 1, changes the ISR through the controller, and continues before the change is
 * confirmed.
 */
export interface AsyncIsrState {
  readonly controller: { readonly isr: Isr; readonly version: number }
  /**
   * The last ISR that the controller has confirmed, and the members that the leader has requested since.
   * `pendingVersion` is −1 if it has requested none.
   */
  readonly leader: {
    readonly isr: Isr
    readonly version: number
    readonly pendingIsr: Isr
    readonly pendingVersion: number
  }
  /** Where the log of each replica ends. */
  readonly offsets: Readonly<Record<BrokerId, number>>
  /** The requested ISRs in order, by the version that the request names. */
  readonly requests: Readonly<Record<number, readonly Isr[]>>
  /** The ISR in each update to the leader, by version. */
  readonly updates: Readonly<Record<number, Isr>>
}

/** The replica that leads. There is no election. */
export const theLeader: BrokerId = 1

export const asyncIsrComponents: Components<AsyncIsrState> = {
  controller: "each",
  leader: "each",
  offsets: "each",
  requests: "each",
  updates: "each",
}

/** All replicas are in sync, and there are no records and no requests. */
export function initialAsyncIsr({ replicas }: AsyncIsrConfig): AsyncIsrState {
  const isr = replicaIds(replicas)
  return {
    controller: { isr, version: 0 },
    leader: { isr, version: 0, pendingIsr: [], pendingVersion: -1 },
    offsets: Object.fromEntries(isr.map((replica) => [replica, 0])),
    requests: {},
    updates: {},
  }
}

/** Where the log of a replica ends. */
export const endOf = ({ offsets }: Pick<AsyncIsrState, "offsets">, replica: BrokerId): number => offsets[replica] ?? 0

/**
 * The smallest log end of all replicas that may be in the ISR by now. It is computed from the current state each time, so it can
 * fall. That is why `computeHighWatermark`, which never goes below the previous value, gets 0 as that value.
 */
export function highWatermark(
  state: Pick<AsyncIsrState, "leader" | "offsets">,
  { pendingIsr }: Pick<AsyncIsrConfig, "pendingIsr">,
): number {
  const { leader } = state
  const waitedFor =
    pendingIsr === "counted" ? maximalIsr({ isr: leader.isr, pending: { isr: leader.pendingIsr } }) : leader.isr
  const followers = excluding(waitedFor, theLeader)
  return computeHighWatermark(
    0,
    endOf(state, theLeader),
    followers.map((follower) => endOf(state, follower)),
  )
}

/** Several ISRs as a set: each one once, in order. */
export const toIsrSet = (several: readonly Isr[]): Isr[] =>
  [...new Map(several.map((isr) => [isr.join(), isr])).entries()].sort(byName).map(([, isr]) => isr)

const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number => (a < b ? -1 : 1)

/** All replicas except the leader are interchangeable. */
export const followersAreAlike = (followers: readonly BrokerId[]): Symmetry<AsyncIsrState> => ({
  of: "followers",
  members: followers,
  renaming: {
    controller: { whole: renameReplicas },
    leader: { whole: renameReplicas },
    offsets: { entry: (name, image) => String(image(Number(name))) },
    requests: { value: (requested, image) => toIsrSet(requested.map((isr) => renameIds(isr, image))) },
    updates: { value: renameIds },
  },
})

/** Renames the members of the ISRs in a part of the state. */
const renameReplicas = <T extends { readonly isr: Isr; readonly pendingIsr?: Isr }>(part: T, image: Image): T => ({
  ...part,
  ...("isr" in part && { isr: renameIds(part.isr, image) }),
  ...(part.pendingIsr && { pendingIsr: renameIds(part.pendingIsr, image) }),
})
