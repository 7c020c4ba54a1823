import type { ZooKeeperRequest } from "../../../serve/index.ts"
import { formatSeconds } from "../../core/events.ts"
import type { FaultDefinition, PreparedFault } from "../../core/injector.ts"
import { timeoutSecondsMax } from "../../core/injector.ts"
import type { SupervisedInstance } from "../../core/supervisor.ts"
import { waitUntil } from "../../core/wait.ts"
import type { LockSetup } from "../resolved.ts"
import type { LockFaultKind } from "../types.ts"
import type { LockContenders } from "./contenders.ts"
import type { LockRunContext } from "./context.ts"
import type { SessionObserver } from "./sessions.ts"

/*
 * The fault table for ZooKeeper, at the end of this file, and the functions that inject its faults. Lengths are
 * multiples of the application's session timeout.
 */

/** The run, and the instances and the request that the fault is to hit. */
interface LockFaultContext extends LockRunContext {
  readonly contenders: LockContenders
  readonly sessions: SessionObserver
  /** One instance, or all. */
  readonly targets: readonly [SupervisedInstance, ...SupervisedInstance[]]
  readonly request: ZooKeeperRequest | undefined
}

interface ZooKeeperFault extends FaultDefinition<LockFaultContext> {
  /**
   * What it hits: the request or the response that triggers it, its target instances, or the servers and the set of
   * instances as a whole.
   */
  readonly hits: "message" | "instance" | "system"
  /** Why it cannot be injected with these options. */
  explainInapplicable?(setup: LockSetup): string | undefined
}

type Effect = ZooKeeperFault["prepare"]
type Action = (context: LockFaultContext) => unknown

/**
 * Fault durations in session timeouts, which the functions below call a `span`. Clients give up a silent connection
 * after two thirds of a session timeout, and above 1 a session expires.
 */
const durations = { delay: 0.25, short: 0.6, silence: 1.3, pause: 1.5, long: 2.2 }

/**
 * On real servers, a session can outlast another fault and its own timeout by this much, since an election renews it.
 */
const lateExpirySeconds = 60

const secondsOf = ({ limits }: LockFaultContext, span: number): number => span * limits().session
const msOf = (context: LockFaultContext, span: number): number => Math.round(1000 * secondsOf(context, span))
const wait = (context: LockFaultContext, span: number): Promise<unknown> => context.clock.sleep(msOf(context, span))
const namesOf = ({ targets }: LockFaultContext): readonly string[] => targets.map(({ name }) => name)

/** In `message`, NAME stands for the targets, and TIME for `seconds`. */
function prepareOnTargets(context: LockFaultContext, message: string, act: Action, seconds?: number): PreparedFault {
  const lanes = namesOf(context)
  const name = lanes.length > 1 ? "every instance" : lanes.join()
  return {
    message: message.replace("NAME", name).replace("TIME", formatSeconds(seconds ?? 0)),
    lanes,
    seconds,
    act: () => act(context),
  }
}

const onInstance =
  (message: string, act: Action, span?: number): Effect =>
  (context) =>
    prepareOnTargets(context, message, act, span && secondsOf(context, span))

const ifConnected =
  (effect: Effect): Effect =>
  (context) =>
    namesOf(context).every((name) => context.sessions.isConnected(name))
      ? effect(context)
      : "the instance was not connected"

/** The longest session timeout of the targets, or 0 if they have no session. */
function findSessionSeconds(context: LockFaultContext): number {
  const sessions = namesOf(context).flatMap((name) => context.sessions.of(name))
  return Math.max(0, ...sessions.map(({ timeoutMs }) => timeoutMs / 1000))
}

/**
 * Lets ZooKeeper remove empty container nodes now. Its periodic check can fall into any outage, and does the most harm
 * just before the clients return.
 */
async function checkContainers({ ensemble, sessions }: LockFaultContext): Promise<void> {
  sessions.read()
  await ensemble.checkContainers()
}

function delay(context: LockFaultContext): Promise<unknown> {
  context.request?.delay(msOf(context, durations.delay))
  return wait(context, durations.delay)
}

/** Ends a fault even if the run ends first, so that a function can close its client. */
async function keepUntil({ defer }: LockFaultContext, undos: (() => void)[], end: Promise<unknown>): Promise<void> {
  function undo(): void {
    for (const one of undos.splice(0)) one()
  }
  defer(undo)
  await end
  undo()
}

/**
 * Keeps a silence going until the instance has stopped working. If it ended earlier, the instance would learn of its
 * expired session from ZooKeeper, and the run would not show whether it steps down on its own.
 */
async function untilSteppedDown(context: LockFaultContext, name: string): Promise<void> {
  const { journal } = context
  const { session, gap, overlap, timeout } = context.limits()
  const lastAt = (): number => journal.events.report.findLast(({ instance }) => instance === name)?.at ?? 0
  await wait(context, durations.silence)
  await waitUntil(
    context,
    () => context.sessions.of(name).length === 0 && journal.now - lastAt() > Math.max(session / 2, 2 * gap),
    overlap + timeout,
  )
}

function silenceUntil(context: LockFaultContext, end: Promise<unknown>): Promise<void> {
  const undos = namesOf(context).map((name) => context.ensemble.silence(name))
  return keepUntil(context, undos, end)
}

function silence(context: LockFaultContext): Promise<void> {
  const steppedDown = Promise.all(namesOf(context).map((name) => untilSteppedDown(context, name)))
  return silenceUntil(
    context,
    steppedDown.then(() => checkContainers(context)),
  )
}

async function pause(context: LockFaultContext): Promise<void> {
  const { contenders, targets } = context
  const check = wait(context, durations.pause).then(() => checkContainers(context))
  await Promise.all([check, ...targets.map((one) => contenders.pause(one, msOf(context, durations.pause)))])
}

function disconnect(context: LockFaultContext): void {
  for (const name of namesOf(context)) context.ensemble.disconnect(name)
}

function expireSessions(context: LockFaultContext): Promise<void> {
  for (const name of namesOf(context)) context.ensemble.expireSession?.(name)
  return checkContainers(context)
}

async function untilExpired(context: LockFaultContext): Promise<void> {
  const seconds = secondsOf(context, durations.long + 1) + lateExpirySeconds
  if (await waitUntil(context, () => findSessionSeconds(context) === 0, seconds)) await checkContainers(context)
  else if (!context.setup.shouldStop?.())
    context.journal.add("harnessError", { message: `a session did not expire within ${formatSeconds(seconds)}` })
}

function prepareExpiry(context: LockFaultContext): PreparedFault | string {
  const seconds = findSessionSeconds(context)
  if (context.ensemble.expireSession === undefined) {
    const cutOff: Action = () => silenceUntil(context, untilExpired(context))
    return prepareOnTargets(context, "NAME is cut off until its session of TIME has expired", cutOff, seconds)
  }
  if (seconds > timeoutSecondsMax && !context.setup.requested.includes("expire-session"))
    return `a session timeout above ${timeoutSecondsMax} s is skipped only with --fault expire-session`
  const message = "the session of NAME expires, as after a pause of TIME (the session timeout is skipped)"
  return prepareOnTargets(context, message, expireSessions, seconds)
}

const restartEffect = (how: "kill" | "stop", message: string): Effect =>
  onInstance(message, async (context) => {
    const { contenders, targets } = context
    await Promise.all(targets.map((one) => contenders[how](one)))
    await checkContainers(context)
    await Promise.all(targets.map(({ slot }) => contenders.join(slot)))
  })

/** A request that triggers this is held back, so that the leader goes between two steps of a waiter. */
async function remove(context: LockFaultContext): Promise<void> {
  const { contenders, targets, ensemble, journal, request } = context
  const [instance] = targets
  const held = request && delay(context)
  await contenders.stop(instance)
  const seconds = findSessionSeconds(context)
  if (ensemble.expireSession && seconds > 0 && seconds <= timeoutSecondsMax && leaderOf(context) > 0) {
    const message = `${instance.name} has left its session open, whose timeout of ${formatSeconds(seconds)} is skipped`
    journal.add("note", { instance: instance.name, message })
    ensemble.expireSession(instance.name)
  }
  await held
}

function prepareRemoval(context: LockFaultContext): PreparedFault | string {
  if (context.contenders.living.filter(({ status }) => status !== "stopping").length < 2)
    return "it was the last instance"
  const message = "NAME is shut down, and not replaced"
  if (context.request === undefined) return prepareOnTargets(context, message, remove)
  return prepareOnTargets(
    context,
    `${message}, while the request takes TIME`,
    remove,
    secondsOf(context, durations.delay),
  )
}

function loseRequest({ request, journal }: LockFaultContext): void {
  if (request) journal.add("lostRequest", { instance: request.listener, api: request.api, path: request.path })
  request?.lose()
}

/** The id of ZooKeeper's leader, or 0. */
const leaderOf = ({ ensemble }: LockFaultContext): number => ensemble.roles().indexOf("leader") + 1

/** Real servers need time to start and to elect, so the length of an outage is known only at its end. */
async function untilRecovered(context: LockFaultContext, plannedSeconds: number, lane: string): Promise<void> {
  const { ensemble, journal, contenders, sessions } = context
  const since = journal.now
  if (!(await ensemble.untilServing?.())) return
  const extraSeconds = journal.now - since
  const message = `all servers serve again, ${formatSeconds(plannedSeconds + extraSeconds)} after the fault began`
  journal.add("note", { instance: lane, message })
  // The longer the servers took, the longer a client with exponential backoff waits.
  await waitUntil(context, () => contenders.living.every(({ name }) => sessions.isConnected(name)), extraSeconds)
}

function describeRealFault(fault: "crash" | "isolate", ids: readonly number[]): string {
  const subject =
    ids.length > 1 ? `a majority of the servers (${ids.join(", ")})` : `ZooKeeper's leader (server ${ids[0]})`
  return `${subject} ${fault === "crash" ? "is killed, and restarted after" : "is partitioned from its followers for"}`
}

const onServers =
  (fault: "crash" | "isolate", which: "leader" | "majority", span: number, message: string): Effect =>
  (context) => {
    const { ensemble, setup } = context
    if (ensemble.roles().some((role) => role === "down" || role === "looking")) return "a server had failed already"
    const ids =
      which === "leader"
        ? [leaderOf(context)]
        : Array.from({ length: Math.floor(setup.zookeeper / 2) + 1 }, (_, index) => index + 1)
    const seconds = secondsOf(context, span)
    // A real restart alone can take longer than a session timeout. So for a short loss of the quorum, real servers keep
    // running, and their links are broken instead. The model has no `breakLinks`.
    const breakLinks = ids.length > 1 && span < 1 ? ensemble.breakLinks : undefined
    const realMessage = breakLinks
      ? "all connections between the servers break, and stay cut for"
      : describeRealFault(fault, ids)
    return {
      message: `${setup.realServers ? realMessage : `${message} for`} ${formatSeconds(seconds)}`,
      seconds,
      lanes: ids.map((id) => `server ${id}`),
      async act() {
        const undos = breakLinks ? [breakLinks()] : ids.map((id) => ensemble[fault](id))
        await keepUntil(context, undos, wait(context, span))
        await untilRecovered(context, seconds, `server ${ids[0]}`)
      },
    }
  }

const needsFailover = ({ zookeeper }: LockSetup): string | undefined =>
  zookeeper < 3 ? "a failover needs at least 3 servers" : undefined

const needsSignals = ({ application }: LockSetup): string | undefined =>
  typeof application !== "function" && process.platform === "win32" ? "Windows has no signals" : undefined

/** Every fault of a run on ZooKeeper. */
export const lockFaults: Readonly<Record<LockFaultKind, ZooKeeperFault>> = {
  "lose-request": {
    description: "a request is lost, and its connection closes",
    hits: "message",
    moment: "received",
    prepare: onInstance("the request is lost, and the connection closes", loseRequest),
  },
  "lose-response": {
    description: "a response is lost, and its connection closes",
    hits: "message",
    moment: "done",
    prepare: onInstance("the response is lost, and the connection closes", ({ request }) => request?.lose()),
  },
  "delay-request": {
    description: "a request is delayed",
    hits: "message",
    moment: "received",
    prepare: onInstance("the request is delayed by TIME", delay, durations.delay),
  },
  "delay-response": {
    description: "a response is delayed",
    hits: "message",
    moment: "done",
    prepare: onInstance("the response is delayed by TIME", delay, durations.delay),
  },
  disconnect: {
    description: "a connection closes, and its session lives on",
    hits: "instance",
    moment: "done",
    prepare: ifConnected(onInstance("the connection of NAME closes", disconnect)),
  },
  silence: {
    description: "an instance's network is silent for longer than its session timeout",
    hits: "instance",
    moment: "done",
    prepare: onInstance("the network of NAME goes silent", silence, durations.silence),
  },
  "short-silence": {
    description: "an instance's network is silent for less than its session timeout",
    hits: "instance",
    moment: "done",
    prepare: onInstance(
      "the network of NAME is silent for TIME",
      (context) => silenceUntil(context, wait(context, durations.short)),
      durations.short,
    ),
  },
  "expire-session": {
    description: "a session expires at once, which stands for a pause of one session timeout",
    hits: "instance",
    moment: "done",
    prepare: ifConnected(prepareExpiry),
  },
  pause: {
    description: "an instance is paused until its session expires",
    hits: "instance",
    moment: "done",
    explainInapplicable: (setup) =>
      typeof setup.application === "function" ? "a function cannot be paused" : needsSignals(setup),
    prepare: onInstance("NAME is paused for TIME", pause, durations.pause),
  },
  kill: {
    description: "an instance is killed and restarted",
    hits: "instance",
    moment: "done",
    prepare: restartEffect("kill", "NAME is killed"),
  },
  stop: {
    description: "an instance is shut down gracefully and restarted",
    hits: "instance",
    moment: "done",
    explainInapplicable: needsSignals,
    prepare: restartEffect("stop", "NAME gets a stop signal"),
  },
  "remove-instance": {
    description: "an instance is shut down, and not replaced",
    hits: "instance",
    moment: "received",
    prepare: prepareRemoval,
  },
  "add-instance": {
    description: "one more instance starts",
    hits: "system",
    moment: "done",
    prepare: ({ contenders }) => ({ message: "an instance is added", lanes: [], act: () => contenders.join() }),
  },
  "quorum-loss": {
    description: "a majority of the servers is down for longer than the session timeout",
    hits: "system",
    moment: "done",
    prepare: onServers("crash", "majority", durations.long, "ZooKeeper has no quorum"),
  },
  "short-quorum-loss": {
    description: "a majority of the servers is down for less than the session timeout",
    hits: "system",
    moment: "done",
    prepare: onServers("crash", "majority", durations.short, "ZooKeeper has no quorum"),
  },
  "crash-server": {
    description: "ZooKeeper's leader crashes, and restarts",
    hits: "system",
    moment: "done",
    explainInapplicable: needsFailover,
    prepare: onServers("crash", "leader", durations.short, "ZooKeeper's leader is down"),
  },
  "isolate-server": {
    description: "ZooKeeper's leader is partitioned from the other servers",
    hits: "system",
    moment: "done",
    explainInapplicable: needsFailover,
    prepare: onServers("isolate", "leader", durations.long, "ZooKeeper's leader is partitioned from its followers"),
  },
}

export const lockFaultNames = Object.keys(lockFaults) as LockFaultKind[]
