import type { Step } from "../../../engine/model.ts"
import type { Happening, Story } from "../../../engine/story.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { indexOf } from "../../broker/names.ts"
import { type ActionDescriptions, describeAction, joinWithAnd, type TimelinePart } from "../../story-parts.ts"
import { nextCall } from "../actions/coordinator.ts"
import { seenIn } from "../consumer/process.ts"
import type { Group } from "../coordinator/group.ts"
import { recordName } from "../history.ts"
import { type Consumer, type Grouped, type GroupWorld, groupAt } from "../state.ts"
import { consumerNews, groupNews } from "./news.ts"
import { groupPlace, groupReasons } from "./reasons.ts"

/** The column of a coordinator without a broker number. It is `group` beside a transaction coordinator. */
type Lane = "coordinator" | "group"

const laneOf = (lane: Lane, broker: BrokerId | null | undefined): string => (broker ? `coordinator ${broker}` : lane)

function subjectOf(lane: Lane, broker: BrokerId | undefined): string {
  if (broker) return laneOf(lane, broker)
  return lane === "group" ? "the group coordinator" : "the coordinator"
}

const deeds: ActionDescriptions = {
  StartConsumer: ["consumer {consumer}", "starts"],
  CloseConsumer: ["consumer {consumer}", "closes"],
  CrashConsumer: ["consumer {consumer}", "crashes"],
  PauseConsumer: ["consumer {consumer}", "pauses"],
  ResumeConsumer: ["consumer {consumer}", "resumes"],
  ChangeSubscription: ["consumer {consumer}", "subscribes to {topics}"],
  DisconnectConsumer: ["consumer {consumer}", "loses its connection during {request}"],
  AbandonGroupRequest: ["consumer {consumer}", "times out waiting for its {request}"],
  TimeOutGroupRequest: ["consumer {consumer}", "gets no response to its {request}, and disconnects"],
  ExceedPollInterval: ["consumer {consumer}", "takes longer than {limit}"],
  RunSlowHandler: ["consumer {consumer}", "takes longer than {limit}"],
  PollRecord: ["consumer {consumer}", "polls {polled}"],
  ReturnCollectedRecord: ["consumer {consumer}", "hands {record} to the application"],
  ProcessRecord: ["consumer {consumer}", "processes {record}"],
  AutoCommit: ["consumer {consumer}", "sends an auto-commit"],
  Rebalance: ["consumer {consumer}", "takes part in the rebalance", "minor"],
  EndCallback: ["consumer {consumer}", "finishes its callback", "minor"],
  FetchCommittedOffsets: ["consumer {consumer}", "requests its committed offsets", "minor"],
  SendGroupHeartbeat: ["consumer {consumer}", "sends a heartbeat", "minor"],
  SendEarlyHeartbeat: ["consumer {consumer}", "sends a heartbeat"],
  ReceiveGroupAnswer: ["consumer {consumer}", "receives the {request} response", "minor"],
  AppendRecord: ["{partition}", "gets a record"],
  AddPartition: ["{topic}", "gets another partition"],
  HandleGroupRequest: ["{coordinator}", "handles a request of {consumer}", "minor"],
  HandleWithOldTarget: ["{coordinator}", "responds to {consumer} without a new target assignment"],
  HandleLateGroupRequest: ["{coordinator}", "gets the late {late} of {consumer}"],
  AnswerAfterReplication: ["{coordinator}", "acts on a replicated record", "minor"],
  ReplicateGroupRecord: ["{coordinator}", "has replicated a record", "minor"],
  LoadGroups: ["{coordinator}", "loads the group from the log"],
  MoveGroupCoordinator: ["{coordinator}", "moves to another broker{lacking}"],
  EndInitialDelay: ["{coordinator}", "stops waiting for more members", "minor"],
  ExpireMember: ["{coordinator}", "expires a session of {consumer}"],
  ExpireOffset: ["{coordinator}", "deletes the expired offset of {partition}"],
  TimeOutRebalance: ["{coordinator}", "waits until the rebalance timeout"],
}

/** What a trace shows of a group. Each consumer has a column. */
export const groupStory = (
  world: GroupWorld,
  lane: Lane = "coordinator",
): TimelinePart<Grouped> & Pick<Story<Grouped>, "summary"> => ({
  summary: (state) =>
    Object.fromEntries([
      ...world.names.map((name) => [`consumer ${name}`, consumerCell(world, state.consumers[name] as Consumer)]),
      ...world.log.brokers.map((broker) => [laneOf(lane, broker), groupCell(groupAt(state, broker).group)]),
    ]),
  happenings: (before, after, step) => [
    ...deedOf(world, lane, before, after, step),
    ...world.log.brokers.flatMap((broker) =>
      (before.groupCoordinators[broker] && after.groupCoordinators[broker]
        ? groupNews(groupAt(before, broker), groupAt(after, broker))
        : []
      ).map((does) => ({ who: subjectOf(lane, broker), does })),
    ),
    ...world.names.flatMap((name) =>
      consumerNews(seenIn(world, before, name), seenIn(world, after, name), step).map((does) => ({
        who: `consumer ${name}`,
        does,
      })),
    ),
  ],
  place: (_state, where, property) => groupPlace(where, property),
  reasons: (state, where, property) => groupReasons(world, state, where, property),
  legend:
    "A consumer's column has the partitions that it owns. g2 is generation 2 of a classic group, and e2 is epoch 2 of KIP-848. orders-0@1 is the record at offset 1.",
})

/** The record that a consumer has polled and not finished. */
export const recordInHand = ({ consumers }: Grouped, consumer: string): string =>
  consumers[consumer]?.tasks.flatMap((task) => ("offset" in task ? recordName(task) : []))[0] ?? "a record"

function consumerCell({ config }: GroupWorld, { status, owned }: Consumer): string {
  const names = Object.keys(config.kafka.topics).length > 1 ? owned : owned.map((one) => `p${indexOf(one)}`)
  return [...(status === "running" || status === "new" ? [] : [status]), ...names].join(" ") || "-"
}

function groupCell(group: Group | null): string {
  if (group === null) return ""
  return group.type === "classic"
    ? `g${group.generation} ${group.state.replace("Rebalance", "")}`
    : `e${group.groupEpoch}`
}

function deedOf({ config }: GroupWorld, lane: Lane, before: Grouped, after: Grouped, step: Step): readonly Happening[] {
  const choice = step.choice as { readonly consumer?: string; readonly broker?: BrokerId; readonly lost?: number }
  const { consumer = "", broker, lost } = choice
  const connection = before.connections[consumer]
  const fields = {
    coordinator: subjectOf(lane, broker),
    request: connection?.calls[0]?.request.kind ?? "request",
    late: connection?.late?.kind ?? "request",
    topics: joinWithAnd(after.consumers[consumer]?.topics ?? []),
    record: recordInHand(before, consumer),
    polled: recordInHand(after, consumer),
    limit: config.consumers[consumer]?.client === "kafkajs" ? "its session timeout" : "max.poll.interval.ms",
    lacking: lost ? ", which lacks the end of the log" : ", which has the whole log",
  }
  const client = `consumer ${consumer}`
  const server = laneOf(lane, broker ?? connection?.broker)
  const arrow = {
    HandleGroupRequest: { from: client, to: server, says: nextCall(before, consumer)?.request.kind ?? "" },
    HandleLateGroupRequest: { from: client, to: server, says: fields.late },
    ReceiveGroupAnswer: { from: server, to: client, says: `${fields.request} response` },
  }[step.action]
  return describeAction(deeds, { ...step, choice: { ...choice, ...fields } }).map((deed) => ({
    ...deed,
    ...(arrow && { arrow }),
  }))
}
