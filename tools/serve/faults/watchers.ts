import type { ServerHost } from "../host.ts"
import type { Moment, Undo } from "./types.ts"

/** The functions that see each moment of each request. */
export class RequestWatchers<Request> {
  readonly #all = new Set<(request: Request, moment: Moment) => void>()
  readonly #host: ServerHost

  constructor(host: ServerHost) {
    this.#host = host
  }

  get size(): number {
    return this.#all.size
  }

  readonly add = (watcher: (request: Request, moment: Moment) => void): Undo => {
    this.#all.add(watcher)
    return () => {
      this.#all.delete(watcher)
    }
  }

  announce(request: Request, moment: Moment): void {
    for (const watcher of [...this.#all])
      try {
        watcher(request, moment)
      } catch (error) {
        this.#host.fail(error)
      }
  }
}
