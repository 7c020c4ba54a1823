/**
 * The actions of the group coordinator: handling a consumer's request, completing a decision once its records are
 * replicated, and loading the groups after an election. A call on a consumer's connection is first `"sent"`, then
 * `"held"` by the coordinator, and finally has its response. A `late` request is one that the consumer has abandoned,
 * and that can still arrive after later ones. The `note` functions write to `history`, for the properties.
 */
import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/ids.ts"
import type { GroupsById } from "../coordinator/records.ts"
import type { GroupRequest } from "../coordinator/requests.ts"
import { completeOperation } from "../coordinator/runtime.ts"
import { noteLateRequest, noteLoad } from "../faults.ts"
import { noteArrival } from "../history.ts"
import {
  type CoordinatorConnection,
  type GroupCall,
  type GroupModelState,
  type GroupSetup,
  type GroupView,
  groupAt,
} from "../state.ts"
import { createShard, execute, hasCommittedDecision, isServing } from "./runtime.ts"

interface BrokerChoice {
  readonly broker: BrokerId
}
interface Arrival extends BrokerChoice {
  readonly consumer: string
}

/** The oldest call of a consumer that has no response yet. The coordinator reads no later one before it responds. */
export const nextCall = (state: GroupView, consumer: string): GroupCall | undefined =>
  state.connections[consumer]?.calls.find(({ response }) => typeof response === "string")

/** How requests reach a coordinator, and what it does on its own. */
export function groupCoordinatorActions(setup: GroupSetup): readonly Action<GroupModelState>[] {
  const { log, names } = setup
  const brokers = log.brokers.map((broker) => ({ broker }))
  const choices = names.flatMap((consumer) => brokers.map((at) => ({ consumer, ...at })))
  const arrives = (state: GroupView, { consumer, broker }: Arrival): boolean =>
    nextCall(state, consumer)?.response === "sent" &&
    (state.connections[consumer]?.broker ?? broker) === broker &&
    isServing(setup, state, broker)

  /** `mayAssign` is false if a KIP-848 group keeps its old target assignment, because it has only just computed it. */
  function handle(draft: Draft<GroupModelState>, { consumer, broker }: Arrival, mayAssign: boolean): void {
    const connection = draft.connections[consumer] as Draft<CoordinatorConnection>
    const calls = current(connection.calls)
    const call = calls.find(({ response }) => response === "sent") as Draft<GroupCall>
    connection.calls = calls.map((one) => (one === call ? { ...one, response: "held" } : one))
    connection.broker = broker
    if (dropsOvertaken(setup, connection.late)) connection.late = null
    noteArrival(draft, consumer, call.request)
    execute(setup, draft, broker, call.request, consumer, { mayAssign })
  }

  return [
    action<GroupModelState, Arrival>("HandleGroupRequest", {
      kind: "protocol",
      cites: [
        "groups.join",
        "groups.sync",
        "groups.vote",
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
        "groups.second-assignment",
        "groups.current-target-at-downgrade",
        "groups.absent-member",
        "groups.unrevoked-at-downgrade",
        "groups.downgrade-epochs",
        "groups.downgrade-record",
        "groups.heartbeat-after-downgrade",
        "groups.refused-conversion",
      ],
      choices,
      guard: arrives,
      effect: (draft, arrival) => handle(draft, arrival, true),
    }),
    action<GroupModelState, Arrival>("HandleWithOldTarget", {
      kind: "workload",
      spends: "delayedAssignments",
      cites: ["groups.target"],
      choices,
      guard(state, arrival) {
        const request = nextCall(state, arrival.consumer)?.request
        return (
          (request?.kind === "ConsumerGroupHeartbeat" || request?.kind === "JoinGroup") &&
          arrives(state, arrival) &&
          groupAt(state, arrival.broker).group?.type === "consumer"
        )
      },
      effect: (draft, arrival) => handle(draft, arrival, false),
    }),
    action<GroupModelState, Arrival>("HandleLateGroupRequest", {
      kind: "protocol",
      cites: ["groups.late-join", "groups.late-heartbeat"],
      choices,
      guard: (state, { consumer, broker }) =>
        state.connections[consumer]?.late != null && isServing(setup, state, broker),
      effect(draft, { consumer, broker }) {
        const connection = draft.connections[consumer] as Draft<CoordinatorConnection>
        const request = current(connection.late) as GroupRequest
        connection.late = null
        const before = current(groupAt(draft, broker))
        execute(setup, draft, broker, request, consumer, { connectionId: "" })
        noteLateRequest(draft, consumer, before, current(groupAt(draft, broker)))
      },
    }),
    action<GroupModelState, BrokerChoice>("AnswerAfterReplication", {
      kind: "protocol",
      cites: ["groups.commit-answer", "groups.member-errors"],
      choices: brokers,
      guard: (state, { broker }) => hasCommittedDecision(setup, state, broker),
      effect(draft, { broker }) {
        const first = current(draft.groupCoordinators[broker]?.waiting[0])
        if (first?.records.some((record) => "group" in record)) log.noteCommittedUpTo?.(draft, broker, first.end)
        completeOperation(createShard(setup, draft, broker))
      },
    }),
    action<GroupModelState, BrokerChoice>("LoadGroups", {
      kind: "protocol",
      cites: ["groups.load", "groups.stored-assignors", "groups.unwritten-successor"],
      choices: brokers,
      guard: (state, { broker }) => state.groupCoordinators[broker] === null && log.leaderEpoch(state, broker) !== null,
      effect(draft, { broker }) {
        const groups = log.load(draft, broker) as Draft<GroupsById>
        draft.groupCoordinators[broker] = { leaderEpoch: log.leaderEpoch(draft, broker) ?? 0, groups, waiting: [] }
        noteLoad(setup, draft, groupAt(draft, broker).group)
      },
    }),
  ]
}

/** The fixes of KAFKA-20985 and `late-heartbeat`: the coordinator drops a request that a later one has overtaken. */
const dropsOvertaken = ({ config: { group } }: GroupSetup, late: GroupRequest | null): boolean =>
  (late?.kind === "JoinGroup" && group.lateJoin === "dropped") ||
  (late?.kind === "ConsumerGroupHeartbeat" && group.lateHeartbeat === "dropped")
