import type { TransactionError } from "../../transactions/requests.ts"
import { decide, type GroupDecision } from "./decide.ts"
import type { GroupContext } from "./operation.ts"
import { entryOf, type GroupEntry, type GroupRecord, type PendingCommit } from "./records.ts"
import type { AddressedGroupResponse, GroupInput } from "./requests.ts"

// The coordinator runtime (CoordinatorRuntime). A search and a server both run these functions, each with its own `CoordinatorShard`.

/** A decision that waits until the high watermark reaches `end`. */
export interface WaitingDecision<C = number> extends Pick<GroupDecision<C>, "records" | "deferred"> {
  readonly groupId: string
  readonly end: number
}

/** What a decision reads. */
export interface ShardView<C = number> {
  context(): Pick<GroupContext, "rules" | "codec" | "partitions">
  entry(groupId: string): GroupEntry<C>
}

/** The memory, the log and the connections of a broker that leads `__consumer_offsets`. */
export interface CoordinatorShard<C = number> extends ShardView<C> {
  /** The oldest first. */
  readonly waiting: WaitingDecision<C>[]
  /** Stores a group after an input. */
  keep(groupId: string, entry: GroupEntry<C>, cause: Cause<C>): void
  takesWrites(): boolean
  /** Returns the end of the log. */
  append(records: readonly GroupRecord<C>[]): number
  isCommitted(end: number): boolean
  send(response: AddressedGroupResponse<C>): void
}

/** Why a group has changed. */
interface Cause<C> {
  readonly input: GroupInput<C>
  readonly decision: GroupDecision<C>
}

/** What the coordinator would decide. Nothing changes. */
export function previewDecision<C>(
  shard: ShardView<C>,
  groupId: string,
  input: GroupInput<C>,
  more: Partial<GroupContext> = {},
): GroupDecision<C> {
  const context = { ...shard.context(), groupId, connectionId: "", newMemberId: "", mayAssign: true, ...more }
  return decide(context, { [groupId]: shard.entry(groupId) }, input)
}

/** Decides, appends the records, and sends the responses that need not wait for them. Returns null if the log refuses the records. */
export function runOperation<C>(
  shard: CoordinatorShard<C>,
  groupId: string,
  input: GroupInput<C>,
  more: Partial<GroupContext> = {},
): GroupDecision<C> | null {
  const decision = previewDecision(shard, groupId, input, more)
  const { groups, records, responses, deferred } = decision
  if (records.length > 0 && !shard.takesWrites()) {
    shard.send({ to: more.connectionId ?? "", error: "COORDINATOR_NOT_AVAILABLE" })
    return null
  }
  shard.keep(groupId, entryOf(groups, groupId), { input, decision })
  const end = shard.append(records)
  // A response without records of its own may still depend on earlier ones.
  const waits = records.length > 0 || (deferred.length > 0 && (shard.waiting.length > 0 || !shard.isCommitted(end)))
  if (waits) shard.waiting.push({ groupId, end, records, deferred })
  deliverResults(shard, groupId, waits ? responses : [...responses, ...deferred])
  return decision
}

/** Completes the oldest waiting decision if its records are committed, and returns whether it did. */
export function completeOperation<C>(shard: CoordinatorShard<C>): boolean {
  const [first] = shard.waiting
  if (first === undefined || !shard.isCommitted(first.end)) return false
  shard.waiting.shift()
  deliverResults(shard, first.groupId, first.deferred)
  return true
}

function deliverResults<C>(shard: CoordinatorShard<C>, groupId: string, results: GroupDecision<C>["deferred"]): void {
  for (const result of results)
    if ("to" in result) shard.send(result)
    else runOperation(shard, groupId, result)
}

/** The group's check of TxnOffsetCommit. The rules of transactions append its record (validateTransactionalOffsetCommit). */
export function checkPendingCommit<C>(
  shard: ShardView<C>,
  { groupId, commit }: PendingCommit<C>,
): TransactionError | null {
  const error = previewDecision(shard, groupId, commit).responses[0]?.error ?? "NONE"
  if (error === "NONE") return null
  // Producers know these two errors only from version 6 on.
  if ((error === "GROUP_ID_NOT_FOUND" || error === "STALE_MEMBER_EPOCH") && (commit.apiVersion ?? 0) >= 6) return error
  return error === "UNKNOWN_MEMBER_ID" || error === "FENCED_INSTANCE_ID" ? error : "ILLEGAL_GENERATION"
}
