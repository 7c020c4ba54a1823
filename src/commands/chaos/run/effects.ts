import type { CaughtRequest } from "../../../serve/index.ts"
import { until } from "../core/scene.ts"
import type { Fleet, Instance } from "../instances/fleet.ts"
import type { FaultKind } from "../types.ts"
import type { Exchange } from "./proxy.ts"
import type { Stage } from "./stage.ts"
import type { TopicReader } from "./topics.ts"

/** Where a fault strikes. */
export interface Strike extends Stage {
  readonly fleet: Fleet
  readonly topics: TopicReader
  readonly instance: Instance | undefined
  readonly broker: number
  readonly request?: CaughtRequest | undefined
  readonly exchange?: Exchange | undefined
  /** Resolves when a slow step is over. */
  slowness(): Promise<void>
}

/** A fault that is possible now. */
export interface Act {
  readonly says?: string
  readonly lanes: readonly string[]
  /** Comes first, and returns the cause if the fault has not taken effect after all. */
  attempt?(): Promise<string | undefined>
  /** Does the fault, and undoes it. */
  act?(): unknown
}

/** A string says why the fault is not possible now. */
export type Effect = (strike: Strike) => Act | string
export type Effects = Readonly<Partial<Record<FaultKind, Effect>>>

/** How long a delay or a pause lasts: long enough for other requests to overtake it. */
export const delayMs = 1500
/** How long a broker is down, or a group is left to rebalance, so that clients notice the change. */
export const downMs = 1000
/** The gap between an instance and its replacement, as under a supervisor. */
const restartMs = 200

const onInstance =
  (says: string, act: (strike: Strike, instance: Instance) => unknown): Effect =>
  (strike) => {
    const { instance } = strike
    return instance
      ? { says: `${instance.name} ${says}`, lanes: [instance.name], act: () => act(strike, instance) }
      : "no instance was running"
  }

const restarting = (how: "kill" | "stop", says: string): Effect =>
  onInstance(says, async (strike, instance) => {
    await strike.fleet[how](instance)
    if (instance.slot === 1) await strike.fleet.start(restartMs)
    await until(strike, () => !strike.fleet.isStarting)
  })

const secondInstance: Effect = (strike) => {
  const { fleet, journal, clock } = strike
  const [first, other] = fleet.living
  if (first?.status !== "running" || other || fleet.isStarting) return "the first instance was not running alone"
  const name = `instance ${journal.events.start.length + 1}`
  let second: Instance | undefined
  return {
    says: `${name} joins as a second instance`,
    lanes: [name],
    async attempt() {
      second = await fleet.start(0, 2)
      await until(strike, () => second?.isMember || !fleet.isStarting || !fleet.living.includes(first))
      if (second?.isMember) return undefined
      if (second) await fleet.kill(second)
      return journal.events.exit.some(({ instance, clash }) => instance === name && clash)
        ? "a second instance needs its own port or folder, as in --env PORT={port} or {dir}/{instance}"
        : "a second instance did not join the group"
    },
    async act() {
      await until(strike, () => !fleet.isStarting)
      await clock.sleep(downMs)
      if (second?.status !== "running") return
      journal.add("note", { instance: name, says: `${name} gets a stop signal` })
      await fleet.stop(second)
    },
  }
}

const onRequest =
  (says: string, ms?: number): Effect =>
  ({ request, broker, clock }) =>
    request
      ? {
          says,
          lanes: [`broker ${broker}`],
          act: ms ? () => Promise.all([request.delay(ms), clock.sleep(ms)]) : request.lose,
        }
      : "its request did not come"

const onExchange =
  (says: (strike: Strike) => string, act: (exchange: Exchange, strike: Strike) => unknown): Effect =>
  (strike) => {
    const { exchange } = strike
    return exchange
      ? { says: `the ${exchange.lane} ${says(strike)}`, lanes: [exchange.lane], act: () => act(exchange, strike) }
      : "no request to a dependency came"
  }

/** The faults of instances and of their connections. Those of single records are in `injector.ts`. */
export const applicationEffects: Effects = {
  kill: restarting("kill", "is killed"),
  stop: restarting("stop", "gets a stop signal"),
  pause: onInstance("is paused, and its sessions expire", ({ fleet }, instance) => fleet.pause(instance, delayMs)),
  "second-instance": secondInstance,
  "lose-request": onRequest("the connection closes before the broker gets it"),
  "lose-answer": onRequest("the broker handles it, and the response is lost"),
  "delay-request": onRequest(`the request takes ${delayMs} ms`, delayMs),
  "delay-answer": onRequest(`the response takes ${delayMs} ms`, delayMs),
  "dependency-down": onExchange(
    ({ setup }) => `refuses connections for ${setup.outage} s`,
    ({ lose, refuse }, { clock, setup }) => Promise.all([lose(), refuse(clock.sleep(1000 * setup.outage))]),
  ),
  "dependency-drop": onExchange(
    () => "drops a connection before a request arrives",
    ({ lose }) => lose(),
  ),
  "dependency-lose-response": onExchange(
    () => "handles a request, and the response is lost",
    ({ lose }) => lose(),
  ),
  "dependency-slow": onExchange(
    ({ setup }) => `takes ${setup.slow} s for a request`,
    ({ hold }, { slowness }) => {
      const delay = slowness()
      hold(delay)
      return delay
    },
  ),
}
