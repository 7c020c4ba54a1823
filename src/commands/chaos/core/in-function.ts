import { setTimeout as sleep } from "node:timers/promises"
import type { InstanceHost, RunningInstance } from "./launch.ts"

/** How long a function that stops an instance may take after the verdict. */
const disposeMs = 30_000

export interface InstanceLifecycle {
  crash(error?: unknown): void
  isAlive(): boolean
}

interface FunctionOptions {
  /** What to call an application that must run until it is stopped. */
  readonly service?: string
  beforeStop?(): Promise<void>
}

/** Nobody can kill a function. So a killed instance is cut off: its requests and its work wait until the verdict, and its reports do not count. */
export function startFunction(
  start: (life: InstanceLifecycle) => unknown,
  host: InstanceHost,
  { service, beforeStop }: FunctionOptions,
): RunningInstance {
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
