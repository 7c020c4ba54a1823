/** Promises to clients that a history can be judged without. */
export type PromiseName = "clients-never-go-back" | "watches-fire-once-and-first"

export interface Rules {
  /**
   * What a client sees after a sync. With `leader`, it sees what the leader had committed that answers. A leader that was
   * replaced and has not noticed answers too. With `barrier`, the client sees everything that had happened.
   */
  readonly sync: "leader" | "barrier" | "nothing"
  /** Promises that are not kept. */
  readonly without: readonly PromiseName[]
}

export const keeps = ({ without }: Rules, promise: PromiseName): boolean => !without.includes(promise)
