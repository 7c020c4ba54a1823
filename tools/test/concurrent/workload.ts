// The interface that the concurrent clients of Kafka and of ZooKeeper implement.

import type { HistoryRecorder } from "../../wire/recorder/history.ts"
import type { LeaderAddress } from "../options.ts"
import type { PhaseDeadline } from "./deadline.ts"

/** What the clients of the second phase get. */
export interface WorkloadContext {
  readonly history: HistoryRecorder
  readonly seed: number
  readonly hasFaults: boolean
  /** In milliseconds. */
  readonly timeout: number
  /** Whether clients may use a feature of the first phase. If not, the report says why. */
  mayUse(feature: string): boolean
  /** Whether the first phase has seen this rule broken. The history must not show the same difference again. */
  isViolated(rule: string): boolean
  /** Adds a sentence to the report. */
  note(text: string): void
}

/** Clients that work on a server at once. `TestedServer.close` removes all that they create. */
export interface ConcurrentWorkload {
  /** Creates topics or nodes, and puts their settings into the header of the history. */
  prepare(deadline: PhaseDeadline): Promise<void>
  /** Ends soon after `isOver`. */
  work(isOver: () => boolean): Promise<void>
  leader(): Promise<LeaderAddress | undefined>
  /** Waits until every server serves as it did at the start. */
  recover(deadline: PhaseDeadline): Promise<void>
  /** Ends the transactions or the sessions of the clients. */
  settle(deadline: PhaseDeadline): Promise<void>
  readToEnd(deadline: PhaseDeadline): Promise<void>
  /** Closes all connections. Later requests fail at once. */
  close(): void
}
