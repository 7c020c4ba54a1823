import type { MessagePort } from "node:worker_threads"
import type { PlanJob, RunsJob, SearchJob } from "../../commands/check/threads/jobs.ts"

/** The input of the thread that runs a command: its words, and the properties of the terminal. */
export interface WorkerInput {
  readonly argv: readonly string[]
  /** One number, which is not 0 once the user asked to stop. It is shared, because a busy engine receives no messages. */
  readonly interrupted: SharedArrayBuffer
  readonly isTerminal: boolean
  readonly hasColour: boolean
  /** The characters of a line of results: one number, shared because it changes. */
  readonly width: SharedArrayBuffer
  readonly program: string
  readonly isVerbose: boolean
}

/** Messages of that thread to the main thread; the last one is the exit code. */
export type WorkerMessage =
  | { readonly kind: "search"; readonly job: SearchJob; readonly threads: number }
  | { readonly kind: "runs"; readonly job: RunsJob | PlanJob; readonly ports: readonly MessagePort[] }
  | { readonly kind: "out" | "err" | "status"; readonly line: string }
  | { readonly kind: "settled" | "exit"; readonly code: number }
