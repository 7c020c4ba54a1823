import type { CaughtRequest } from "../../../serve/index.ts"
import { waitUntil } from "../core/run-context.ts"
import type { ApplicationInstance, KafkaSupervisor } from "../instances/supervisor.ts"
import type { FaultKind } from "../types.ts"
import type { KafkaRunContext } from "./context.ts"
import type { ProxyExchange } from "./proxy.ts"
import type { TopicReader } from "./topics.ts"

/** Where a fault strikes. */
export interface KafkaFaultContext extends KafkaRunContext {
  readonly supervisor: KafkaSupervisor
  readonly topics: TopicReader
  readonly instance: ApplicationInstance | undefined
  readonly broker: number
  readonly request?: CaughtRequest | undefined
  readonly exchange?: ProxyExchange | undefined
  /** Resolves when a slow step is over. */
  slowness(): Promise<void>
}

/** A fault that is possible now. */
export interface PreparedFault {
  readonly message?: string
  readonly lanes: readonly string[]
  /** Comes first, and returns the cause if the fault has not taken effect after all. */
  attempt?(): Promise<string | undefined>
  /** Does the fault, and undoes it. */
  act?(): unknown
}

/** A string says why the fault is not possible now. */
export type FaultEffect = (context: KafkaFaultContext) => PreparedFault | string
export type FaultEffects = Readonly<Partial<Record<FaultKind, FaultEffect>>>

/** How long a delay or a pause lasts: long enough for other requests to overtake it. */
export const delayMs = 1500
/** How long a broker is down, or a group is left to rebalance, so that clients notice the change. */
export const downMs = 1000
/** The gap between an instance and its replacement, as under a supervisor. */
const restartMs = 200

const onInstance =
  (message: string, act: (context: KafkaFaultContext, instance: ApplicationInstance) => unknown): FaultEffect =>
  (context) => {
    const { instance } = context
    return instance
      ? { message: `${instance.name} ${message}`, lanes: [instance.name], act: () => act(context, instance) }
      : "no instance was running"
  }

const restartEffect = (how: "kill" | "stop", message: string): FaultEffect =>
  onInstance(message, async (context, instance) => {
    await context.supervisor[how](instance)
    if (instance.slot === 1) await context.supervisor.start(restartMs)
    await waitUntil(context, () => !context.supervisor.isStarting)
  })

const secondInstance: FaultEffect = (context) => {
  const { supervisor, journal, clock } = context
  const [first, other] = supervisor.living
  if (first?.status !== "running" || other || supervisor.isStarting) return "the first instance was not running alone"
  const name = `instance ${journal.events.start.length + 1}`
  let second: ApplicationInstance | undefined
  return {
    message: `${name} joins as a second instance`,
    lanes: [name],
    async attempt() {
      second = await supervisor.start(0, 2)
      await waitUntil(context, () => second?.isMember || !supervisor.isStarting || !supervisor.living.includes(first))
      if (second?.isMember) return undefined
      if (second) await supervisor.kill(second)
      return journal.events.exit.some(({ instance, clash }) => instance === name && clash)
        ? "a second instance needs its own port or folder, as in --env PORT={port} or {dir}/{instance}"
        : "a second instance did not join the group"
    },
    async act() {
      await waitUntil(context, () => !supervisor.isStarting)
      await clock.sleep(downMs)
      if (second?.status !== "running") return
      journal.add("note", { instance: name, message: `${name} gets a stop signal` })
      await supervisor.stop(second)
    },
  }
}

const onRequest =
  (message: string, ms?: number): FaultEffect =>
  ({ request, broker, clock }) =>
    request
      ? {
          message,
          lanes: [`broker ${broker}`],
          act: ms ? () => Promise.all([request.delay(ms), clock.sleep(ms)]) : request.lose,
        }
      : "its request did not come"

const onExchange =
  (
    message: (context: KafkaFaultContext) => string,
    act: (exchange: ProxyExchange, context: KafkaFaultContext) => unknown,
  ): FaultEffect =>
  (context) => {
    const { exchange } = context
    return exchange
      ? {
          message: `the ${exchange.lane} ${message(context)}`,
          lanes: [exchange.lane],
          act: () => act(exchange, context),
        }
      : "no request to a dependency came"
  }

/** The faults of instances and of their connections. Those of single records are in `injector.ts`. */
export const applicationEffects: FaultEffects = {
  kill: restartEffect("kill", "is killed"),
  stop: restartEffect("stop", "gets a stop signal"),
  pause: onInstance("is paused, and its sessions expire", ({ supervisor }, instance) =>
    supervisor.pause(instance, delayMs),
  ),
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
