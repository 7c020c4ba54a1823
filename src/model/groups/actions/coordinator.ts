import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/ids.ts"
import type { Groups } from "../coordinator/records.ts"
import type { GroupRequest } from "../coordinator/requests.ts"
import { completeOperation } from "../coordinator/runtime.ts"
import { noteLateRequest, noteLoad } from "../faults.ts"
import { noteArrival } from "../history.ts"
import { type Connection, type GroupCall, type Grouped, type GroupView, type GroupWorld, groupAt } from "../state.ts"
import { execute, isServing, shardAt } from "./runtime.ts"

interface At {
  readonly broker: BrokerId
}
interface Arrival extends At {
  readonly consumer: string
}

export const nextCall = (state: GroupView, consumer: string): GroupCall | undefined =>
  state.connections[consumer]?.calls.find(({ response }) => typeof response === "string")

/** How requests reach a coordinator, and what it does on its own. */
export function groupCoordinatorActions(world: GroupWorld): readonly Action<Grouped>[] {
  const { log, names } = world
  const brokers = log.brokers.map((broker) => ({ broker }))
  const choices = names.flatMap((consumer) => brokers.map((at) => ({ consumer, ...at })))
  const arrives = (state: GroupView, { consumer, broker }: Arrival): boolean =>
    nextCall(state, consumer)?.response === "sent" &&
    (state.connections[consumer]?.broker ?? broker) === broker &&
    isServing(world, state, broker)

  function handle(draft: Draft<Grouped>, { consumer, broker }: Arrival, mayAssign: boolean): void {
    const connection = draft.connections[consumer] as Draft<Connection>
    const calls = current(connection.calls)
    const call = calls.find(({ response }) => response === "sent") as Draft<GroupCall>
    connection.calls = calls.map((one) => (one === call ? { ...one, response: "held" } : one))
    connection.broker = broker
    if (dropsOvertaken(world, connection.late)) connection.late = null
    noteArrival(draft, consumer, call.request)
    execute(world, draft, broker, call.request, consumer, { mayAssign })
  }

  return [
    action<Grouped, Arrival>("HandleGroupRequest", {
      kind: "protocol",
      cites: [
        "groups.join",
        "groups.sync",
        "groups.member-epoch",
        "groups.revoked-and-wanted",
        "groups.second-revocation",
        "groups.epoch-at-unsubscribing",
        "groups.empty-target",
        "groups.full-group",
        "groups.mixed-group",
        "groups.last-pending-id",
        "groups.return-while-completing",
        "groups.returning-leader",
        "groups.static-subscription",
        "groups.repeated-static-join",
        "groups.early-upgrade",
        "groups.upgrade-claims",
        "groups.upgrade-target",
        "groups.removed-claimant",
        "groups.rebalance-at-downgrade",
        "groups.partitions-while-away",
        "groups.replaced-sync",
        "groups.current-target-at-downgrade",
        "groups.absent-member",
        "groups.unrevoked-at-downgrade",
        "groups.downgrade-epochs",
        "groups.downgrade-record",
        "groups.heartbeat-after-downgrade",
      ],
      choices,
      guard: arrives,
      effect: (draft, arrival) => handle(draft, arrival, true),
    }),
    action<Grouped, Arrival>("HandleWithOldTarget", {
      kind: "workload",
      spends: "delayedAssignments",
      cites: ["groups.target"],
      choices,
      guard(state, arrival) {
        const request = nextCall(state, arrival.consumer)?.request
        return (
          request?.kind === "ConsumerGroupHeartbeat" &&
          arrives(state, arrival) &&
          groupAt(state, arrival.broker).group?.type === "consumer"
        )
      },
      effect: (draft, arrival) => handle(draft, arrival, false),
    }),
    action<Grouped, Arrival>("HandleLateGroupRequest", {
      kind: "protocol",
      cites: ["groups.late-join", "groups.late-heartbeat"],
      choices,
      guard: (state, { consumer, broker }) =>
        state.connections[consumer]?.late != null && isServing(world, state, broker),
      effect(draft, { consumer, broker }) {
        const connection = draft.connections[consumer] as Draft<Connection>
        const request = current(connection.late) as GroupRequest
        connection.late = null
        const before = current(groupAt(draft, broker))
        execute(world, draft, broker, request, consumer, { ticket: "" })
        noteLateRequest(draft, consumer, before, current(groupAt(draft, broker)))
      },
    }),
    action<Grouped, At>("AnswerAfterReplication", {
      kind: "protocol",
      cites: ["groups.commit-answer"],
      choices: brokers,
      guard(state, { broker }) {
        const first = state.groupCoordinators[broker]?.waiting[0]
        return first !== undefined && log.isCommitted(state, broker, first.end)
      },
      effect(draft, { broker }) {
        const first = current(draft.groupCoordinators[broker]?.waiting[0])
        if (first?.records.some((record) => "group" in record)) log.noteCommittedUpTo?.(draft, broker, first.end)
        completeOperation(shardAt(world, draft, broker))
      },
    }),
    action<Grouped, At>("LoadGroups", {
      kind: "protocol",
      cites: ["groups.load", "groups.stored-assignors", "groups.unwritten-successor"],
      choices: brokers,
      guard: (state, { broker }) => state.groupCoordinators[broker] === null && log.leaderEpoch(state, broker) !== null,
      effect(draft, { broker }) {
        const groups = log.load(draft, broker) as Draft<Groups>
        draft.groupCoordinators[broker] = { leaderEpoch: log.leaderEpoch(draft, broker) ?? 0, groups, waiting: [] }
        noteLoad(world, draft, groupAt(draft, broker).group)
      },
    }),
  ]
}

/** The fixes of KAFKA-20985 and `late-heartbeat`: the coordinator drops a request that a later one has overtaken. */
const dropsOvertaken = ({ config: { group } }: GroupWorld, late: GroupRequest | null): boolean =>
  (late?.kind === "JoinGroup" && group.lateJoin === "dropped") ||
  (late?.kind === "ConsumerGroupHeartbeat" && group.lateHeartbeat === "dropped")
