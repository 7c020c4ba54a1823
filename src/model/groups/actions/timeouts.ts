/**
 * The expiry of the group coordinator's timers, such as sessions and rebalance timeouts. The model has no clock, so a
 * timer can expire only while every member that it waits for is silent: paused, stuck in its handler, connected to
 * another broker, or no longer using that member id. An expiry without a known cause is recorded in `history` as an
 * incident, for the properties.
 */
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { isTimeoutExplained } from "../causes.ts"
import { listHolders } from "../codec.ts"
import type { GroupTimeout } from "../coordinator/requests.ts"
import { listTimers } from "../coordinator/timers.ts"
import { noteDisplaced } from "../faults.ts"
import { noteEvicted, noteIncident } from "../history.ts"
import {
  consumerOf,
  type GroupCall,
  type GroupModelState,
  type GroupSetup,
  type GroupView,
  groupAt,
  without,
} from "../state.ts"
import { execute, isServing } from "./runtime.ts"
import { isFencedOnRejoin } from "./timeouts.variants.ts"

/** Whether a process has a member id, or will get it from a response that is on its way. */
export function isInUse(state: GroupView, broker: BrokerId, id: string): boolean {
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
    listHolders(groupAt(state, broker).group).some((one) => one.memberId === id && one.instanceId !== null)
  return own?.memberId === id || isReturning() || (connection?.calls.some(isComing) ?? false)
}

/** Whether the coordinator on this broker hears nothing from a member, so that a timer for it will run out. */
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

/** A classic newcomer to a KIP-848 group has no session until its join is committed. */
function lacksSession(state: GroupView, broker: BrokerId, id: string): boolean {
  if (groupAt(state, broker).group?.type !== "consumer") return false
  const deferred = state.groupCoordinators[broker]?.waiting.flatMap((one) => one.deferred) ?? []
  return deferred.some((one) => "startsSession" in one && one.startsSession && one.memberId === id)
}

export interface TimerChoice {
  readonly broker: BrokerId
  readonly timer: GroupTimeout["timer"]
  /** Absent in a timer of the whole group. */
  readonly consumer?: string
}

/** The running timer of this kind that can expire now, because no member that it waits for will reset it. */
export const findDueTimer = (
  setup: GroupSetup,
  state: GroupView,
  { broker, timer, consumer }: TimerChoice,
): GroupTimeout | undefined =>
  listTimers(current(groupAt(state, broker).group)).find(
    (one) =>
      one.timer === timer &&
      one.memberIds.every(
        (id) =>
          (consumer ?? consumerOf(id)) === consumerOf(id) &&
          (isSilent(state, broker, id) || isFencedOnRejoin(setup, state, broker, id)) &&
          !lacksSession(state, broker, id),
      ),
  )

/**
 * One action for each kind of timeout. The revocation timer of KIP-848 has none, because it removes a silent member
 * just as the member's session timeout does.
 */
export function timeoutActions(setup: GroupSetup): readonly Action<GroupModelState>[] {
  const timeout = (name: string, timers: readonly Omit<TimerChoice, "broker">[]) =>
    action<GroupModelState, TimerChoice>(name, {
      // These timers are long, so random runs must let other events come first.
      kind: name === "EndInitialDelay" ? "protocol" : "healing",
      cites: ["groups.timeouts"],
      choices: setup.log.brokers.flatMap((broker) => timers.map((one) => ({ ...one, broker }))),
      guard: (state, due) => isServing(setup, state, due.broker) && findDueTimer(setup, state, due) !== undefined,
      effect(draft, due) {
        const input = findDueTimer(setup, draft, due) as GroupTimeout
        const { group } = groupAt(draft, due.broker)
        const members = without(input.memberIds, group?.type === "classic" ? group.pendingMembers : [])
        const onlyForUnusedIds = members.length === 0 && input.memberIds.length > 0
        if (
          due.timer !== "initialDelay" &&
          !onlyForUnusedIds &&
          !isTimeoutExplained(setup, draft, due.broker, input.memberIds)
        )
          noteIncident(draft, "timeout", { timer: due.timer })
        noteEvicted(draft, members.filter((id) => isInUse(draft, due.broker, id)).map(consumerOf))
        // The properties exempt a displaced consumer until it has recovered. A deposed coordinator displaces no member.
        if (setup.log.isLatest(draft, due.broker)) for (const id of members) noteDisplaced(draft, id)
        execute(setup, draft, due.broker, input)
      },
    })
  return [
    timeout("EndInitialDelay", [{ timer: "initialDelay" }]),
    timeout(
      "ExpireMember",
      setup.names.flatMap(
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
