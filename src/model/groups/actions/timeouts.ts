import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { isTimeoutExplained } from "../causes.ts"
import { holdersIn } from "../codec.ts"
import type { Timeout } from "../coordinator/requests.ts"
import { timersOf } from "../coordinator/timers.ts"
import { noteDisplaced } from "../faults.ts"
import { note, noteEvicted } from "../history.ts"
import {
  consumerOf,
  type GroupCall,
  type Grouped,
  type GroupView,
  type GroupWorld,
  groupAt,
  without,
} from "../state.ts"
import { execute, isServing } from "./runtime.ts"
import { joinsInVain } from "./timeouts.variants.ts"

/** Whether a process has a member id, or will get it from a response that is on its way. */
function isInUse(state: GroupView, broker: BrokerId, id: string): boolean {
  const own = state.consumers[consumerOf(id)]
  const connection = state.connections[consumerOf(id)]
  const isComing = ({ request, response }: GroupCall): boolean => {
    if (typeof response !== "string") return response.memberId === id
    if (!("memberId" in request)) return false
    // Only a request without an id gets a new one. The newest id may have gone to a late request.
    if (request.memberId !== "") return request.memberId === id
    return response === "held" && connection?.broker === broker && id === `${consumerOf(id)}.${connection.ids}`
  }
  // A static member that runs takes its place over before a timer ends.
  const isReturning = (): boolean =>
    own?.status === "running" &&
    own.memberId === "" &&
    holdersIn(groupAt(state, broker).group).some((one) => one.memberId === id && one.instanceId !== null)
  return own?.memberId === id || isReturning() || (connection?.calls.some(isComing) ?? false)
}

/** There is no clock. A timer can run out only while the coordinator hears nothing of its members, and then it must. */
function isSilent(state: GroupView, broker: BrokerId, id: string): boolean {
  const own = state.consumers[consumerOf(id)]
  const connection = state.connections[consumerOf(id)]
  return (
    own?.status === "paused" ||
    own?.isOverdue === true ||
    (connection?.broker ?? broker) !== broker ||
    !isInUse(state, broker, id)
  )
}

interface Due {
  readonly broker: BrokerId
  readonly timer: Timeout["timer"]
  /** Absent in a timer of the whole group. */
  readonly consumer?: string
}

const dueTimer = (world: GroupWorld, state: GroupView, { broker, timer, consumer }: Due): Timeout | undefined =>
  timersOf(current(groupAt(state, broker).group)).find(
    (one) =>
      one.timer === timer &&
      one.memberIds.every(
        (id) =>
          (consumer ?? consumerOf(id)) === consumerOf(id) &&
          (isSilent(state, broker, id) || joinsInVain(world, state, broker, id)),
      ),
  )

/** The timer of a revocation removes a silent member just as its session does, so it needs no step of its own. */
export function timeoutActions(world: GroupWorld): readonly Action<Grouped>[] {
  const timeout = (name: string, timers: readonly Omit<Due, "broker">[]) =>
    action<Grouped, Due>(name, {
      // These timers are long, so random runs must let other events come first.
      kind: name === "EndInitialDelay" ? "protocol" : "healing",
      cites: ["groups.timeouts"],
      choices: world.log.brokers.flatMap((broker) => timers.map((one) => ({ ...one, broker }))),
      guard: (state, due) => isServing(world, state, due.broker) && dueTimer(world, state, due) !== undefined,
      effect(draft, due) {
        const input = dueTimer(world, draft, due) as Timeout
        const { group } = groupAt(draft, due.broker)
        const members = without(input.memberIds, group?.type === "classic" ? group.pendingMembers : [])
        const onlyForUnusedIds = members.length === 0 && input.memberIds.length > 0
        if (
          due.timer !== "initialDelay" &&
          !onlyForUnusedIds &&
          !isTimeoutExplained(world, draft, due.broker, input.memberIds)
        )
          note(draft, "timeout", { timer: due.timer })
        noteEvicted(draft, members.filter((id) => isInUse(draft, due.broker, id)).map(consumerOf))
        if (world.log.isLatest(draft, due.broker)) for (const id of members) noteDisplaced(draft, id)
        execute(world, draft, due.broker, input)
      },
    })
  return [
    timeout("EndInitialDelay", [{ timer: "initialDelay" }]),
    timeout(
      "ExpireMember",
      world.names.flatMap(
        (consumer) =>
          [
            { consumer, timer: "session" },
            { consumer, timer: "pendingId" },
          ] as const,
      ),
    ),
    timeout("TimeOutRebalance", [{ timer: "join" }, { timer: "sync" }]),
  ]
}
