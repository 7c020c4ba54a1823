/** What an instance reports to its run. */
export interface InstanceHost {
  readonly env: NodeJS.ProcessEnv
  print(line: string): void
  /** It has ended, with an error or without. */
  ended(error: string | undefined): void
  /** It cannot be tested at all. */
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
