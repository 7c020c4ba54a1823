import { setTimeout as sleep } from "node:timers/promises"
import type { InstanceHost, RunningInstance } from "./launch.ts"

/* Runs an application that the user has passed as a function, in Quorate's own process. */

/** How long a function that stops an instance may take after the verdict. */
const disposeMs = 30_000

export interface InstanceLifecycle {
  crash(error?: unknown): void
  isAlive(): boolean
}

interface FunctionOptions {
  /**
   * Set if the function must return a function that stops the instance. It is the noun for the error message, such as
   * "a consumer".
   */
  readonly service?: string
  beforeStop?(): Promise<void>
}

/**
 * Starts one instance. A function cannot be killed, so a killed instance is cut off instead: its requests and its work
 * are held until the verdict, and its reports are ignored.
 */
export function startFunction(
  start: (life: InstanceLifecycle) => unknown,
  host: InstanceHost,
  { service, beforeStop }: FunctionOptions,
): RunningInstance {
  /** Set once the instance has ended. It lets the requests go on that have been held since then. */
  let release: (() => void) | undefined
  let stopping: Promise<unknown> | undefined
  function end(error?: string): void {
    if (release !== undefined) return
    release = host.silence()
    if (error !== undefined) host.print(error)
    host.ended(error)
  }
  const crash = (error: unknown = "an error"): void => end(`${error}`)
  const started = Promise.resolve({ crash, isAlive: () => release === undefined })
    .then(start)
    .then((stop) => {
      if (typeof stop === "function") return stop
      if (service) host.refuse(`the function that starts ${service} must return a function that stops it`)
      return end()
    }, crash)
  async function stopWith(own: unknown): Promise<void> {
    if (typeof own !== "function") return
    await beforeStop?.()
    await own()
  }
  function stop(): Promise<unknown> {
    stopping ??= started.then(stopWith).then(() => end(), crash)
    return stopping
  }
  return {
    stop,
    kill: () => end(),
    pause: host.silence,
    async dispose() {
      release?.()
      await Promise.race([stop(), sleep(disposeMs, undefined, { ref: false })])
    },
  }
}
