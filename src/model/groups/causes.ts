import type { Draft } from "immer"
import type { BrokerId, PartitionName } from "../broker/ids.ts"
import { topicOf } from "../broker/names.ts"
import { readMetadata } from "./codec.ts"
import { type GroupConsumerSettings, shareAssignor } from "./config.ts"
import type { GroupMetadata, MemberIdentity } from "./coordinator/group.ts"
import { beginExemption, endExemption } from "./faults.ts"
import { noteIncident } from "./history.ts"
import { consumerOf, type GroupModelState, type GroupSetup, groupAt, union } from "./state.ts"

// Decides whether a bad event in a consumer group has a legitimate cause. An incident is an event that the properties
// look at, such as a timeout, a fatal error or lost partitions. It is expected after certain faults, as a session
// timeout is after a crash. The cause is tested when the event happens, and an explained event is not recorded, so it
// cannot hide a later unexplained one. These tests use none of the coordinator's rules, because they would then share
// its bugs.

interface Subject {
  readonly draft: Draft<GroupModelState>
  readonly name: string
  readonly settings: GroupConsumerSettings
}

/**
 * Call it before a process starts. A predecessor that sent no leave request may still be a member. `formerIds`
 * therefore stores how many member ids the consumer has had, so that a timeout for one of them counts as explained. The
 * new process inherits no exemption.
 */
export function noteNewProcess(it: Subject): void {
  const { history, connections } = it.draft
  if (hasEndedSilently(it)) history.formerIds[it.name] = connections[it.name]?.ids ?? 0
  endExemption(it.draft, "displaced", it.name)
  endExemption(it.draft, "missedEpoch", it.name)
  delete history.overtaken[it.name]
  delete history.refusals[it.name]
}

/** Whether the process has ended and may have left its member in the group. A static member stays even after a close. */
function hasEndedSilently({ draft, name, settings }: Subject): boolean {
  const status = draft.consumers[name]?.status
  return status === "crashed" || status === "failed" || (status === "closed" && settings.instanceId !== undefined)
}

const isOfFormerProcess = ({ history }: GroupModelState, id: string): boolean =>
  Number(id.slice(id.lastIndexOf(".") + 1)) <= (history.formerIds[consumerOf(id)] ?? 0)

/**
 * A consumer has lost its partitions, or a commit was rejected for good. That is an incident unless the consumer is
 * `displaced`, which means that a fault has ended or changed its membership.
 */
export function noteDropped(it: Subject, what: string): void {
  if (!it.draft.history.displaced.includes(it.name)) noteIncident(it.draft, "dropped", { consumer: it.name, what })
}

/** Whether a timer had to expire: it waited for a process that cannot reach it now, or for a member that no process could remove. */
export function isTimeoutExplained(
  { config, log }: GroupSetup,
  draft: Draft<GroupModelState>,
  broker: BrokerId,
  ids: readonly string[],
): boolean {
  const isDeposed = !log.isLatest(draft, broker)
  // A full group removes the last member that it waits for, and does not end the join phase. The history follows the latest coordinator.
  if (ids.length === 0) return isDeposed ? config.group.maxSize !== undefined : draft.history.isJoinPhaseFull
  return ids.some((id) => {
    const name = consumerOf(id)
    const it = { draft, name, settings: config.consumers[name] as GroupConsumerSettings }
    const isStalled = draft.consumers[name]?.status === "paused" || draft.consumers[name]?.isOverdue
    const isElsewhere = (draft.connections[name]?.broker ?? broker) !== broker
    // A deposed coordinator does not learn that a consumer has left, or has got a new id, at its successor.
    const hasMovedOn = isDeposed && draft.consumers[name]?.memberId !== id
    return (
      isStalled ||
      hasMovedOn ||
      isElsewhere ||
      hasEndedSilently(it) ||
      isOfFormerProcess(draft, id) ||
      draft.history.orphanedIds.includes(id)
    )
  })
}

/** Expiry explains a missing offset only if no member subscribes to its topic. */
export function hasSubscriber(group: GroupMetadata | null, partition: PartitionName): boolean {
  const subscriptions =
    group?.type === "classic"
      ? group.members.flatMap(({ protocols }) => protocols.map(({ metadata }) => readMetadata(metadata)))
      : (group?.members ?? [])
  return subscriptions.some(({ topics }) => topics.includes(topicOf(partition)))
}

type Cause = (setup: GroupSetup, state: GroupModelState, name: string, members: readonly MemberIdentity[]) => boolean

/** Whether another consumer, or an earlier process of this one, is a member with its instance id. */
const hasRival: Cause = ({ config }, state, name, members) =>
  members.some(
    ({ memberId, instanceId }) =>
      instanceId === config.consumers[name]?.instanceId &&
      (consumerOf(memberId) !== name || isOfFormerProcess(state, memberId)),
  )

/** By fatal error: whether the group gives the coordinator a legitimate cause to send it to a consumer. */
const causes: Readonly<Record<string, Cause>> = {
  FENCED_INSTANCE_ID: hasRival,
  UNRELEASED_INSTANCE_ID: hasRival,
  GROUP_MAX_SIZE_REACHED: ({ config }, { consumers }, name, members) =>
    members.filter(({ memberId }) => memberId !== consumers[name]?.memberId).length >=
    (config.group.maxSize ?? Number.POSITIVE_INFINITY),
  // The response to a join that would upgrade a classic group above its limit.
  GROUP_ID_NOT_FOUND: ({ config }, { consumers }, name, members) =>
    (consumers[name]?.epoch ?? 0) <= 0 && members.length > (config.group.maxSize ?? Number.POSITIVE_INFINITY),
  INCONSISTENT_GROUP_PROTOCOL: ({ config }, _state, name, members) =>
    !shareAssignor(config, [name, ...members.map(({ memberId }) => consumerOf(memberId))]),
}

/**
 * Tests the cause of a fatal error when the coordinator sends it. The group may change before the response arrives.
 * `history.refusals` remembers an error that had a cause, for `noteFatal`. A response from a deposed coordinator may be
 * out of date, so it exempts its consumer.
 */
export function noteResponse(
  setup: GroupSetup,
  draft: Draft<GroupModelState>,
  broker: BrokerId,
  name: string,
  error: string,
): void {
  if (!setup.log.isLatest(draft, broker)) beginExemption(draft, "displaced", name)
  const hasCause = causes[error]?.(setup, draft, name, groupAt(draft, broker).group?.members ?? [])
  if (hasCause === undefined) return
  if (hasCause) draft.history.refusals[name] = error
  else delete draft.history.refusals[name]
}

/** Every failure is reported: as an allowed outcome if it has a cause, and otherwise as a violation. */
export function noteFatal({ draft, name }: Subject, error: string): void {
  const { history } = draft
  if (history.refusals[name] === error) history.expectedErrors = union(history.expectedErrors, [error])
  else noteIncident(draft, "fatal", { consumer: name, error })
  delete history.refusals[name]
}
