interface WorkTimeout {
  readonly ms: number
  /** Undefined once the work has ended. */
  expire: (() => void) | undefined
  cancel: (() => void) | undefined
}

/** The timers of one cluster. None outlives it. */
export class TimerClock {
  readonly #timers = new Set<NodeJS.Timeout>()
  readonly #onError: (error: unknown) => void
  /** Most work ends in the turn of the event loop that began it. So its timeout gets a timer only after that turn. */
  #unarmed: WorkTimeout[] = []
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
    // Node would fire at once for a delay above 2^31 − 1 milliseconds.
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
      const timeout: WorkTimeout = { ms, expire: () => resolve(late), cancel: undefined }
      if (this.#unarmed.push(timeout) === 1) setImmediate(() => this.#armAll())
      work.then((result) => {
        timeout.expire = undefined
        timeout.cancel?.()
        resolve(result)
      }, reject)
    })
  }

  #armAll(): void {
    for (const timeout of this.#unarmed) timeout.cancel = timeout.expire && this.after(timeout.ms, timeout.expire)
    this.#unarmed = []
  }

  stop(): void {
    this.#isStopped = true
    this.#timers.forEach(clearTimeout)
  }
}
