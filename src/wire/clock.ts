/** The timers of one cluster. None outlives it. */
export class Clock {
  readonly #timers = new Set<NodeJS.Timeout>()
  readonly #onError: (error: unknown) => void
  #isStopped = false

  constructor(onError: (error: unknown) => void) {
    this.#onError = onError
  }

  /** Returns a function that cancels the timer. */
  after(ms: number, act: () => void): () => void {
    const cancel = (): void => {
      clearTimeout(timer)
      this.#timers.delete(timer)
    }
    const fire = (): void => {
      cancel()
      try {
        act()
      } catch (error) {
        this.#onError(error)
      }
    }
    const timer = setTimeout(fire, Math.min(Math.max(ms, 0), 2 ** 31 - 1))
    this.#timers.add(timer)
    if (this.#isStopped) cancel()
    return cancel
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.after(ms, resolve))
  }

  /** The result of some work, or `late` if that takes too long. */
  within<T>(ms: number, work: Promise<T>, late: NoInfer<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const cancel = this.after(ms, () => resolve(late))
      work.then(resolve, reject).then(cancel)
    })
  }

  stop(): void {
    this.#isStopped = true
    this.#timers.forEach(clearTimeout)
  }
}
