import type { ZooKeeperRequest } from "../../../../serve/index.ts"
import { until } from "../../core/scene.ts"
import type { Supervised } from "../../core/supervisor.ts"
import type { Act } from "../../run/effects.ts"
import { secondsText } from "../judge/verdict.ts"
import type { LockFaultKind } from "../types.ts"
import type { Contenders } from "./contenders.ts"
import type { Sessions } from "./sessions.ts"
import type { LockStage } from "./stage.ts"

/** Where a fault strikes. */
interface Strike extends LockStage {
  readonly contenders: Contenders
  readonly sessions: Sessions
  readonly instance: Supervised
  readonly request: ZooKeeperRequest | undefined
}

/** A string says why the fault is not possible now. */
type Effect = (strike: Strike) => Required<Omit<Act, "attempt">> | string

/** Fault durations in session timeouts. Clients give up a silent connection after two thirds of one, and above 1 a session expires. */
const spans = { delay: 0.25, short: 0.6, silence: 1.3, pause: 1.5, long: 2.2 }

const msOf = ({ limits }: Strike, span: number): number => Math.round(1000 * span * limits().session)
const wait = (strike: Strike, span: number): Promise<unknown> => strike.clock.sleep(msOf(strike, span))

const onInstance =
  (
    says: string,
    act: (strike: Strike, name: string) => unknown,
    obstacle?: (strike: Strike) => string | false,
  ): Effect =>
  (strike) => {
    const { name } = strike.instance
    return obstacle?.(strike) || { says: says.replace("NAME", name), lanes: [name], act: () => act(strike, name) }
  }

function delay(strike: Strike): Promise<unknown> {
  strike.request?.delay(msOf(strike, spans.delay))
  return wait(strike, spans.delay)
}

/** Ends a fault even if the run ends first, so that a function can close its client. */
async function lasting({ defer }: Strike, undos: (() => void)[], end: Promise<unknown>): Promise<void> {
  function undo(): void {
    for (const one of undos.splice(0)) one()
  }
  defer(undo)
  await end
  undo()
}

/** The end of the silence would tell a leader what it must find out on its own. */
async function untilSteppedDown(strike: Strike, name: string): Promise<void> {
  const { journal } = strike
  const { session, gap, overlap, timeout } = strike.limits()
  const lastAt = (): number => journal.events.report.findLast(({ instance }) => instance === name)?.at ?? 0
  await wait(strike, spans.silence)
  await until(
    strike,
    () => strike.sessions.of(name).length === 0 && journal.now - lastAt() > Math.max(session / 2, 2 * gap),
    overlap + timeout,
  )
}

const restarting = (how: "kill" | "stop", says: string): Effect =>
  onInstance(says, async ({ contenders, instance }) => {
    await contenders[how](instance)
    await contenders.join(instance.slot)
  })

/** A request that triggers this is held back, so that the leader goes between two steps of a waiter. */
async function remove(strike: Strike, name: string): Promise<void> {
  const { contenders, instance, sessions, ensemble, request } = strike
  const held = request && delay(strike)
  await contenders.stop(instance)
  if (sessions.of(name).length > 0 && leaderOf(strike) > 0) ensemble.expireSession(name)
  await held
}

/** The id of ZooKeeper's leader, or 0. */
const leaderOf = ({ ensemble }: Strike): number => Object.values(ensemble.status().servers).indexOf("leader") + 1

const onServers =
  (fault: "crash" | "isolate", which: "leader" | "majority", span: number, says: string): Effect =>
  (strike) => {
    const { ensemble, setup } = strike
    if (Object.values(ensemble.status().servers).some((role) => role === "down" || role === "looking"))
      return "a server had failed already"
    const ids =
      which === "leader"
        ? [leaderOf(strike)]
        : Array.from({ length: Math.floor(setup.zookeeper / 2) + 1 }, (_, index) => index + 1)
    return {
      says: `${says} for ${secondsText(msOf(strike, span) / 1000)}`,
      lanes: ids.map((id) => `server ${id}`),
      act: () =>
        lasting(
          strike,
          ids.map((id) => ensemble.inject(fault, id)),
          wait(strike, span),
        ),
    }
  }

const unconnected = ({ sessions, instance }: Strike): string | false =>
  !sessions.isConnected(instance.name) && "the instance was not connected"

export const lockEffects: Readonly<Record<LockFaultKind, Effect>> = {
  "lose-request": onInstance("the request is lost, and the connection closes", ({ request }) => request?.lose()),
  "lose-response": onInstance("the response is lost, and the connection closes", ({ request }) => request?.lose()),
  "delay-request": onInstance("the request is delayed", delay),
  "delay-response": onInstance("the response is delayed", delay),
  disconnect: onInstance(
    "the connection of NAME closes",
    ({ ensemble }, name) => ensemble.disconnect(name),
    unconnected,
  ),
  silence: onInstance("the network of NAME goes silent", (strike, name) =>
    lasting(strike, [strike.ensemble.inject("silence", name)], untilSteppedDown(strike, name)),
  ),
  "short-silence": onInstance("the network of NAME is briefly silent", (strike, name) =>
    lasting(strike, [strike.ensemble.inject("silence", name)], wait(strike, spans.short)),
  ),
  "expire-session": onInstance(
    "the session of NAME is made to expire",
    ({ ensemble }, name) => ensemble.expireSession(name),
    unconnected,
  ),
  pause: onInstance("NAME is paused", (strike) => strike.contenders.pause(strike.instance, msOf(strike, spans.pause))),
  kill: restarting("kill", "NAME is killed"),
  stop: restarting("stop", "NAME gets a stop signal"),
  "remove-instance": onInstance(
    "NAME is shut down, and not replaced",
    remove,
    ({ contenders }) =>
      contenders.living.filter(({ status }) => status !== "stopping").length < 2 && "it was the last instance",
  ),
  "add-instance": ({ contenders }) => ({ says: "an instance is added", lanes: [], act: () => contenders.join() }),
  "quorum-loss": onServers("crash", "majority", spans.long, "ZooKeeper has no quorum"),
  "short-quorum-loss": onServers("crash", "majority", spans.short, "ZooKeeper has no quorum"),
  "crash-server": onServers("crash", "leader", spans.short, "ZooKeeper's leader is down"),
  "isolate-server": onServers("isolate", "leader", spans.long, "ZooKeeper's leader is partitioned from its followers"),
}
