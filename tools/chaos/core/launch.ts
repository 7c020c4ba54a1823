/* The contract between a run and one instance of the application. `in-process.ts` and `in-function.ts` implement it. */

/** What an instance reports to its run. */
export interface InstanceHost {
  readonly env: NodeJS.ProcessEnv
  print(line: string): void
  /** The instance has ended. `error` is undefined after a clean exit. */
  ended(error: string | undefined): void
  /** Ends the whole check with a usage error, because the application cannot be tested like this. */
  refuse(message: string): void
  /** Holds its requests back, until the returned function is called. */
  silence(): () => void
}

/** One instance, in a process or in a function. */
export interface RunningInstance {
  /** Asks it to stop. */
  stop(): void
  kill(): void
  /** Returns the function that resumes it. */
  pause(): () => void
  /** Frees what is left of it, after the verdict. */
  dispose?(): Promise<void>
}
