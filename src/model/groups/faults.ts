import type { Draft } from "immer"
import { sameData } from "../../engine/data.ts"
import { current } from "../../engine/draft/index.ts"
import type { BrokerId } from "../broker/ids.ts"
import { listHolders } from "./codec.ts"
import type { GroupMetadata, MemberIdentity } from "./coordinator/group.ts"
import type { GroupEntry } from "./coordinator/records.ts"
import type { GroupInput } from "./coordinator/requests.ts"
import { noteUnsaved } from "./history.ts"
import {
  type CoordinatorConnection,
  consumerOf,
  type GroupCall,
  type GroupConsumer,
  type GroupModelState,
  type GroupSetup,
  groupAt,
  latestGroup,
  union,
  without,
} from "./state.ts"

// Records which member a fault affects, and until when. A property must not blame Kafka for what a fault explains, so
// causes.ts exempts that member, but only in that period. The history has one list for each kind of exemption. For
// example, a consumer in `displaced` may lose its membership through a fault, one in `missedEpoch` has lost a response
// with its new epoch, and `orphanedIds` are member ids that no process will remove.

type Exemption = "displaced" | "missedEpoch" | "orphanedIds" | "evicted"

export function beginExemption({ history }: Draft<GroupModelState>, list: Exemption, one: string): void {
  if (one !== "" && !history[list].includes(one)) history[list] = union(history[list], [one])
}

export function endExemption({ history }: Draft<GroupModelState>, list: Exemption, one: string): void {
  if (history[list].includes(one)) history[list] = without(history[list], [one])
}

/** Affects the consumer only if its present process has this member id. */
export function noteDisplaced(draft: Draft<GroupModelState>, id: string): void {
  if (id !== "" && draft.consumers[consumerOf(id)]?.memberId === id) beginExemption(draft, "displaced", consumerOf(id))
}

const leavingId = (input: GroupInput): string =>
  input.kind === "LeaveGroup" || (input.kind === "ConsumerGroupHeartbeat" && input.memberEpoch < 0)
    ? input.memberId
    : ""

const membersOf = (group: GroupMetadata | null): readonly MemberIdentity[] => group?.members ?? []
const memberIn = (group: GroupMetadata | null, id: string): MemberIdentity | undefined =>
  membersOf(group).find(({ memberId }) => memberId === id)
const epochIn = (group: GroupMetadata | null, id: string): number | undefined =>
  listHolders(group).find(({ memberId }) => memberId === id)?.epoch

/**
 * Records the exemptions for a call that is lost with its connection or its coordinator. A call's `response` is
 * `"sent"` while the request is in flight, and `"held"` once the coordinator has read it. No consumer retries a leave
 * request, so its member id is orphaned. KIP-848 tolerates one lost response with a new epoch, but not two in a row.
 */
export function noteLostCall(
  draft: Draft<GroupModelState>,
  name: string,
  broker: BrokerId | null,
  { request, response }: GroupCall,
): void {
  if (typeof response === "string") beginExemption(draft, "orphanedIds", leavingId(request))
  if (request.kind !== "ConsumerGroupHeartbeat" || request.memberEpoch <= 0 || response === "sent") return
  const group = broker === null ? null : groupAt(draft, broker).group
  const epoch = response === "held" ? epochIn(group, request.memberId) : response.generation
  if (epoch !== undefined && epoch !== request.memberEpoch)
    beginExemption(draft, draft.history.missedEpoch.includes(name) ? "displaced" : "missedEpoch", name)
}

/** A late request can change or add a member without its consumer's knowledge, or lower an offset. */
export function noteLateRequest(
  draft: Draft<GroupModelState>,
  name: string,
  before: GroupEntry,
  after: GroupEntry,
): void {
  const id = draft.consumers[name]?.memberId ?? ""
  const viewIn = ({ group }: GroupEntry): unknown => [memberIn(group, id), epochIn(group, id)]
  if (!sameData(viewIn(before), viewIn(after))) noteDisplaced(draft, id)
  for (const { memberId } of membersOf(after.group))
    if (!memberIn(before.group, memberId)) beginExemption(draft, "orphanedIds", memberId)
  for (const [partition, offset] of Object.entries(before.offsets))
    if ((after.offsets[partition] ?? offset) < offset) noteUnsaved(draft, { [partition]: offset })
}

/**
 * A join displaces another process with its instance id. A full classic group removes the member that joins last. This
 * is called for each decision of a coordinator. `isJoinPhaseFull` explains a join timeout after such a removal.
 * `log.isLatest` is false for a deposed coordinator, whose successor does not learn that a member has left.
 */
export function noteMembership(
  { config, log }: GroupSetup,
  draft: Draft<GroupModelState>,
  broker: BrokerId,
  input: GroupInput,
  before: GroupMetadata | null,
  after: GroupMetadata | null,
): void {
  const isJoining = after?.type === "classic" && after.state === "PreparingRebalance"
  const { maxSize } = config.group
  if (!log.isLatest(draft, broker)) beginExemption(draft, "orphanedIds", leavingId(input))
  else if (maxSize !== undefined && !isJoining) draft.history.isJoinPhaseFull = false
  if (input.kind !== "JoinGroup" && (input.kind !== "ConsumerGroupHeartbeat" || input.memberEpoch !== 0)) return
  const others = membersOf(before).filter(({ memberId }) => memberId !== input.memberId)
  for (const { memberId, instanceId } of others)
    if (instanceId !== null && instanceId === input.instanceId && !memberIn(after, memberId))
      noteDisplaced(draft, memberId)
  if (maxSize === undefined || others.length < maxSize || input.memberId === "" || memberIn(after, input.memberId))
    return
  noteDisplaced(draft, input.memberId)
  if (isJoining) draft.history.isJoinPhaseFull = true
}

/**
 * A classic group is written only when a rebalance ends. So a new coordinator lacks the generation and the removals of
 * a running one. This is called when a coordinator has loaded `group`. It exempts the consumers whose generation was
 * lost, and the member ids that no process has any more.
 */
export function noteLoad(
  { config, names }: GroupSetup,
  draft: Draft<GroupModelState>,
  group: GroupMetadata | null,
): void {
  for (const name of names) {
    const own = draft.consumers[name] as GroupConsumer
    const { calls } = current(draft.connections[name]) as CoordinatorConnection
    const coming = calls.flatMap(({ response }) => (typeof response === "string" ? [] : (response.generation ?? [])))
    const isRebalancing = config.consumers[name]?.protocol === "classic" && own.phase !== "stable"
    if (isRebalancing && [own.epoch, ...coming].some((epoch) => epoch >= 0 && epoch !== epochIn(group, own.memberId)))
      noteDisplaced(draft, own.memberId)
    const leaving = calls.filter(({ response }) => response === "sent").map(({ request }) => leavingId(request))
    for (const { memberId } of membersOf(group))
      if (consumerOf(memberId) === name && memberId !== own.memberId && !leaving.includes(memberId))
        beginExemption(draft, "orphanedIds", memberId)
  }
}

/** A consumer's exemptions end when it agrees with the coordinator on its id, epoch and partitions, and no request is in flight. */
export function noteRecovery(
  setup: GroupSetup,
  draft: Draft<GroupModelState>,
  name: string,
  own: GroupConsumer,
  { calls, broker }: CoordinatorConnection,
): void {
  if (own.phase !== "stable" || calls.length > 0) return
  const { displaced, evicted, orphanedIds } = draft.history
  if (!displaced.includes(name) && !evicted.includes(name) && !orphanedIds.includes(own.memberId)) return
  if (broker !== null && !setup.log.isLatest(draft, broker)) return
  const group = latestGroup(setup, draft)?.group
  const member = listHolders(group).find(({ memberId }) => memberId === own.memberId)
  if (member?.epoch !== own.epoch || without(own.owned, member.held).length > 0) return
  // A late JoinGroup is about to move it to a generation that it will not hear of.
  if (
    group?.type === "classic" &&
    group.members.some((one) => one.memberId === own.memberId && one.awaitingJoin !== null)
  )
    return
  // Others may have read beyond the positions that it has kept.
  if (displaced.includes(name))
    for (const partition of Object.keys(own.positions)) noteUnsaved(draft, { [partition]: draft.ends[partition] ?? 0 })
  endExemption(draft, "displaced", name)
  endExemption(draft, "evicted", name)
  endExemption(draft, "orphanedIds", own.memberId)
}
