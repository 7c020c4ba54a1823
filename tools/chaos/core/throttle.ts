/** A run spends most of its time waiting, so this many runs may always go in parallel, whatever the load. */
export const parallelRunsMin = 2

/**
 * Lets further runs begin only while the machine has room. They begin one by one, so that each measurement sees the
 * last start.
 */
export class RunThrottle {
  readonly #hasRoom: () => Promise<boolean>
  #running = 0
  #onEnd: ((hasRoom: false) => void) | undefined
  #queue: Promise<void> = Promise.resolve()

  /** `hasRoom` must take some time, because it is called in a loop. */
  constructor(hasRoom: () => Promise<boolean>) {
    this.#hasRoom = hasRoom
  }

  async run<Result>(work: () => Promise<Result>): Promise<Result> {
    this.#queue = this.#queue.then(async () => {
      while (this.#running >= parallelRunsMin) if (await Promise.race([this.#hasRoom(), this.#nextEnd()])) break
      this.#running += 1
    })
    await this.#queue
    return work().finally(() => {
      this.#running -= 1
      this.#onEnd?.(false)
    })
  }

  /** Resolves when a run ends. The value is false, so that the waiting loop counts the runs again. */
  #nextEnd(): Promise<false> {
    return new Promise((resolve) => {
      this.#onEnd = resolve
    })
  }
}
