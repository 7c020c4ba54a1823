import type { Happening } from "../../../engine/index.ts"
import { noBroker } from "../../broker/ids.ts"
import { type ActionDescriptions, selectWhere } from "../../timeline-parts.ts"
import { offsetsLog } from "../entries.ts"
import { isSubscribed } from "../group/membership.ts"
import { committedOffset } from "../offsets/offsets-log.ts"
import type { TransactionalState, TransactionalView } from "../state.ts"
import { isLateCall, type TransactionSetup } from "../transactions.ts"
import { describeEntry, leaderName } from "./names.ts"
import { findAppended, type TxnStepContext } from "./step-context.ts"

const consumer = "consumer {member}"

/** Descriptions of the actions of the group. `describeGroupChanges` tells what the minor ones have changed. */
export const groupActionDescriptions: ActionDescriptions = {
  MoveInputPartition: ["{group}", "assigns the input partition to consumer {member}"],
  ReplaceOwner: ["{group}", "finds that the owner has left, and assigns the input partition to consumer {member}"],
  LearnAssignment: [consumer, "learns of the rebalance", "minor"],
  FetchOffset: [consumer, "fetches the committed offset", "minor"],
  PollInput: [consumer, "polls", "minor"],
  PollInputAndAbort: [consumer, "polls", "minor"],
  ProcessInput: [consumer, "processes its input", "minor"],
  AutoCommit: [consumer, "commits automatically", "minor"],
  HandleOffsetCommit: ["{group}", "receives OffsetCommit from {sender}", "minor"],
  TimeOutOffsetCommit: ["{group}", "times out waiting for the offset of {sender}, which stays in the log"],
  AnswerAsFollower: ["the deposed group coordinator", "sees its high watermark as a follower pass the waiting commit"],
  UnloadGroupCoordinator: ["the deposed group coordinator", "is unloaded, and {sender} sends its commit again"],
}

/** Sentences for the places where properties of the group are violated. */
export const groupViolationTemplates: Readonly<Record<string, string>> = {
  "removed-members-commit-nothing":
    "The group is in generation {present}, but its coordinator has appended offset {offset} of consumer {member} from generation {generation}.",
  "acknowledged-offsets-survive":
    "The commit of offset {offset} has succeeded, but the group coordinator lacks its record.",
  "groups-skip-nothing": "The group has committed offset {offset}, but input {input} has not been processed.",
  "processed-once": "Input {input} has {times} outputs that consumers can read.",
  "every-input-is-processed": "Input {input} never gets its output.",
  "groups-go-on: a pending offset": "An offset stays pending, so no consumer of the group can fetch the committed one.",
  "groups-go-on: wrong readers": "Consumer {owner} owns the input partition. Its readers: {readers}.",
}

/** A column for each consumer that has the input partition, or treats itself as its owner. */
export const summariseGroup = (
  { members }: TransactionSetup,
  state: TransactionalView,
): readonly (readonly [string, string])[] =>
  members.map((member) => {
    const { isOwner, generation, position } = state.members[member] ?? {}
    const text = `g${generation}${position === null ? "" : ` at ${position}`}`
    return [`consumer ${member}`, isOwner && isSubscribed(state, member) ? text : ""]
  })

/** What the group coordinator and the consumers have done and learned in a step. */
export const describeGroupChanges = (context: TxnStepContext): readonly Happening[] => [
  ...describeCoordinatorChanges(context).map((does) => ({ who: leaderName(context.shown, offsetsLog), does })),
  ...context.transactions.members.flatMap((member) =>
    [
      ...(context.choice.member === member ? describeMemberAction(context, member) : []),
      ...describeResponses(context, member),
    ].map((does) => ({
      who: `consumer ${member}`,
      does,
    })),
  ),
]

function describeCoordinatorChanges(context: TxnStepContext): readonly string[] {
  const request = context.call?.request
  if (context.action !== "HandleOffsetCommit" || request?.kind !== "OffsetCommit") return []
  const what = `${isLateCall(context.name) ? "the late " : ""}${describeEntry(request.committed)} of consumer ${request.producer}`
  return [`${findAppended(context, offsetsLog) ? "appends" : "rejects"} ${what}`]
}

function describeMemberAction(
  { transactions, before, after, action, broker, shown }: TxnStepContext,
  member: number,
): readonly string[] {
  const old = before.members[member]
  const now = after.members[member]
  const stored = committedOffset(transactions.logs.leader(before, broker, offsetsLog)?.entries ?? [])
  const from = shown === noBroker ? "" : ` from broker ${broker}`
  return selectWhere(
    [action === "LearnAssignment" && now?.isOwner, `gets the input partition in generation ${now?.generation}`],
    [
      action === "FetchOffset",
      stored
        ? `gets the committed offset ${stored.offset}${from}`
        : `gets no committed offset${from}, and starts at ${now?.position}`,
    ],
    [action.startsWith("PollInput"), `reads input ${old?.position}`],
    [action === "ProcessInput", `processes input ${old?.input}`],
    [
      action === "ProcessInput" && transactions.rules.application === "commits-offsets",
      `asks to commit offset ${old?.position}`,
    ],
    [action === "AutoCommit", `asks to commit offset ${old?.position} automatically`],
  )
}

function describeResponses({ before, after, action, call, name }: TxnStepContext, member: number): readonly string[] {
  const old = before.members[member]
  const now = after.members[member]
  const request = call?.request
  const hasResponse =
    request?.kind === "OffsetCommit" && request.producer === member && !isLateCall(name) && !after.calls[name]
  const hasSucceeded = action === "AcknowledgeAppend" || action === "AnswerAsFollower"
  return selectWhere(
    [hasResponse, `learns that its commit has ${hasSucceeded ? "succeeded" : "failed"}`],
    [old?.isOwner && !now?.isOwner, "learns that it has lost the input partition"],
    [now?.isOwner && old?.input !== null && old?.position !== null && now.position === null, "rewinds"],
  )
}

/** Why a property of the group is violated, if the transactions themselves are not the cause. */
export function explainGroupViolation(
  { rules, logs }: TransactionSetup,
  state: TransactionalState,
  property: string,
): readonly string[] {
  const isRepeated = property === "processed-once"
  const isSkipped = property === "groups-skip-nothing" || property === "every-input-is-processed"
  const coordinators = logs.brokers.filter((broker) => logs.leader(state, broker, offsetsLog) !== null)
  return selectWhere(
    [
      (isRepeated || property === "removed-members-commit-nothing") && rules.txnOffsetCommit === "anonymous",
      "TxnOffsetCommit names no member. So nothing fences a former owner that has a transactional id of its own.",
    ],
    [
      isRepeated && rules.pendingOffsets === "ignored",
      "OffsetFetch does not wait for a pending offset. So a consumer can start before an input whose transaction then commits.",
    ],
    [
      isRepeated && coordinators.length > 1 && rules.offsetFetch === "anyCoordinator",
      "OffsetFetch writes nothing, so a deposed group coordinator still responds, with an old offset. The consumer's generation is valid, so the new coordinator accepts its next commit.",
    ],
    [
      property === "acknowledged-offsets-survive" && rules.waitingCommits === "answeredAsFollower",
      "The deposed coordinator was not unloaded yet. It acknowledged the commit when its high watermark advanced as a follower, although the record at that offset came from the new leader.",
    ],
    [
      isSkipped && rules.application === "exactly-once" && rules.afterAbort === "readsOn",
      "An abort does not move a consumer back. The application must seek to the committed offset itself.",
    ],
    [
      isSkipped && rules.application === "auto-commit" && rules.autoCommit === "anyTime",
      "A poll moves the position before the application has processed anything. If the consumer dies now, the next owner skips that input.",
    ],
  )
}
