/** The timers of one cluster. None outlives it. */
export class TimerClock {
  readonly #timers = new Set<NodeJS.Timeout>()
  readonly #onError: (error: unknown) => void
  /** Most work ends in the turn of the event loop that began it. So its timeout gets a timer only after that turn. */
  readonly #unarmed = new Set<() => void>()
  #arming: NodeJS.Immediate | undefined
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
      let cancel = (): void => {
        this.#unarmed.delete(arm)
      }
      const arm = (): void => {
        cancel = this.after(ms, () => resolve(late))
      }
      this.#unarmed.add(arm)
      this.#arming ??= setImmediate(() => this.#armAll())
      work.then((result) => {
        cancel()
        resolve(result)
      }, reject)
    })
  }

  #armAll(): void {
    for (const arm of this.#unarmed) arm()
    this.#unarmed.clear()
    this.#arming = undefined
  }

  stop(): void {
    this.#isStopped = true
    this.#timers.forEach(clearTimeout)
  }
}
