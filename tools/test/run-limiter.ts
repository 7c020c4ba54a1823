import { type TestRunClient, TestStoppedError } from "./server.ts"

/** Lets only so many runs use a server at once, because it may limit the connections of a host. */
export class RunLimiter {
  #most: number
  #running = 0
  readonly #waiting: (() => void)[] = []

  constructor(most: number) {
    this.#most = most
  }

  /**
   * Called when the server has refused a connection. From then on, at most half of the runs that are active now may run
   * at once.
   */
  halve(): void {
    this.#most = Math.max(1, Math.min(this.#most, Math.floor(this.#running / 2)))
  }

  /** Returns a client at once, whose requests wait until the run's turn has come. Only then does `make` create the real one. */
  queue(make: () => TestRunClient, isOver: () => boolean): TestRunClient {
    let client: TestRunClient | undefined
    const turn = new Promise<void>((resolve) => this.#waiting.push(resolve))
    this.#admit()
    return {
      send: async (...request) => {
        await turn
        if (isOver()) throw new TestStoppedError()
        client ??= make()
        return client.send(...request)
      },
      findExemption: (violation) => client?.findExemption?.(violation),
      close: async () => {
        await turn
        await client?.close()
        this.#running -= 1
        this.#admit()
      },
    }
  }

  #admit(): void {
    if (this.#running >= this.#most || this.#waiting.length === 0) return
    this.#running += 1
    this.#waiting.shift()?.()
  }
}
