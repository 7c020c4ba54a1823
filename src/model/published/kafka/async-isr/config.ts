import * as z from "zod"
import { choice } from "../../../choice.ts"

const bound = (most: number, defaultValue: number, about: string) =>
  z.number().int().min(1).max(most).default(defaultValue).describe(about)

/** The bounds of the published specification of asynchronous ISR changes, and one choice that can be set wrong. */
export const asyncIsrConfig = z.strictObject({
  replicas: bound(6, 3, "The number of replicas of the only partition. Their ids are 1, 2, … Replica 1 is the leader."),
  maxOffset: bound(16, 2, "The largest log end of the leader"),
  maxVersion: bound(
    16,
    3,
    "How often the controller can write. With this bound and maxOffset the number of states is the same as in TLC under the constraint leaderState.offsets[Leader] <= MaxOffset /\\ controllerState.version <= MaxVersion.",
  ),
  pendingIsr: choice(
    { counted: "current", ignored: "wrong" },
    "Which replicas the high watermark waits for. `counted`: also those in ISRs that the leader has requested and that are not confirmed. `ignored`: only those in the last confirmed ISR, which is wrong.",
  ),
})

export type AsyncIsrConfig = z.output<typeof asyncIsrConfig>
