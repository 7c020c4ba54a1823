// What an operator does, in a form that can be restricted to one partition and renumbered.

import type { Server } from "../cluster.ts"
import type { Condition } from "../read/step-text.ts"

/** An event of an incident. A number among its arguments is a broker. */
export interface Call {
  readonly name: string
  readonly args: readonly (string | number)[]
}

/** These arguments stand for the partition of a slice, and for its topic. */
export const ownPartition = "$partition"
export const ownTopic = "$topic"

export interface Operation {
  readonly call: Call
  /** Set if it stops or starts a server. */
  readonly server?: Server
  readonly does: "stop" | "start" | "request"
}

/**
 * What a wait waits for. `nodes-run` is the pause in which restarted combined nodes run and have the metadata, while their
 * replicas still lag.
 */
export type Pause = Condition | "nodes-run"

/** Half a step. A failure can come after each. */
export type Half<Op = Operation> =
  | { readonly operations: readonly Op[]; readonly waitsFor?: undefined }
  | { readonly waitsFor: Pause; readonly operations?: undefined }

/** The event for a server: `crash 2`, `restart-controller 1` or `lose-zookeeper-disk 3`. */
export const callOn = (verb: "crash" | "restart" | "lose-disk", { kind, id }: Server): Call =>
  kind === "broker" ? { name: verb, args: [id] } : { name: verb.replace(/^\w+/, `$&-${kind}`), args: [String(id)] }
