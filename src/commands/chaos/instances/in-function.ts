import { setTimeout as sleep } from "node:timers/promises"
import type { ApplicationContext } from "../types.ts"
import type { Host, Running } from "./launch.ts"

/** How long a function that stops an instance may take after the verdict. */
const disposeMs = 30_000

/** Nobody can kill a function. So a killed instance is cut off: its requests and its work wait until the verdict, and its reports do not count. */
export function startFunction(
  start: (context: ApplicationContext) => unknown,
  host: Host,
  isConsumer: boolean,
): Running {
  let release: (() => void) | undefined
  let stopping: Promise<unknown> | undefined
  function end(error?: string): void {
    if (release !== undefined) return
    release = host.silence()
    if (error !== undefined) host.print(error)
    host.ended(error)
  }
  const crash = (error: unknown = "an error"): void => end(`${error}`)
  const whileAlive = (report: (id: string) => void) => (id: string) => release ?? report(`${id}`)
  const { brokers, bootstrapServers, env } = host
  const context = {
    brokers,
    bootstrapServers,
    env,
    crash,
    work: (id: string) => host.work(`${id}`),
    sent: whileAlive(host.sent),
    acknowledged: whileAlive(host.acknowledged),
    failed: whileAlive(host.failed),
    processed: whileAlive(host.processed),
  }
  const started = Promise.resolve(context)
    .then(start)
    .then((stop) => {
      if (typeof stop === "function") return stop
      if (isConsumer) host.refuse("the function that starts a consumer must return a function that stops it")
      return end()
    }, crash)
  async function stopWith(own: unknown): Promise<void> {
    if (typeof own !== "function") return
    if (isConsumer) await host.untilSteady()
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
