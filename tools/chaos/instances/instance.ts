import type { SupervisedInstance } from "../core/supervisor.ts"

/**
 * One instance on Kafka, from its start to its exit. Its `slot` is 1 for the main instance and its replacements, and 2
 * for the one that the fault `second-instance` adds.
 */
export interface ApplicationInstance extends SupervisedInstance {
  /** Whether it has sent a request, or opened its port. */
  isUp?: boolean
  /** Whether it has begun to read its input. Without an input topic: to accept requests, or to write. */
  isAtWork?: boolean
  /** When it first asked for offsets. */
  pollsSince?: number
  /** Whether it has asked to join a group. */
  isMember?: boolean
  /** When it no longer counts as starting, even if it is not at work. */
  startsUntil: number
  /** Whether its sessions and transactions run their full time after it has ended. */
  keepsTimeouts?: boolean
  /** While the instance is cut off, its requests and its calls of `work` wait for these promises. */
  readonly holds: Set<Promise<void>>
}
