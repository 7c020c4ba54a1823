// Offsets that are committed within a transaction, for the commands in transactions.ts. OffsetFetch must not show such
// an offset while the transaction is open or after an abort, and must show it after the commit.

import type { ExchangeSteps, RuleExpectation } from "../../core/exchange.ts"
import { FieldMatcher, type ResponsePattern } from "../../core/pattern.ts"
import { ask } from "../operations/index.ts"
import type { EndTxnKind } from "../operations/producers.ts"
import type { StrictKafkaState } from "../state.ts"
import type { ProducerEpochState, TransactionalOffsetGroup } from "./state.ts"
import { kip890Rules, transactionRules as rules } from "./transaction-rules.ts"
import { accepted, ensureTransaction, hasKip890, type TransactionalWriter } from "./writing.ts"

type Fetched = { readonly offsets: readonly number[] }

const unstable = "UNSTABLE_OFFSET_COMMIT"
const noGroup = "GROUP_ID_NOT_FOUND"

/** OffsetFetch v7 brought `requireStable`. */
const hasStableReads = ({ offer }: StrictKafkaState): boolean => (offer.versions.OffsetFetch?.[1] ?? 0) >= 7

/**
 * The group whose transactional offsets belong to this partition. Its `committed` offset is -1 at first, and `pending` is the
 * offset of an open transaction.
 */
export function groupOf({ state, partition }: TransactionalWriter): TransactionalOffsetGroup {
  const { groups } = state.producers
  const group = groups.get(partition) ?? { name: `x${groups.size + 1}`, partition: partition.index, committed: -1 }
  groups.set(partition, group)
  return group
}

export function* sendAddGroup(
  { by }: ProducerEpochState,
  { name }: TransactionalOffsetGroup,
  expect: readonly RuleExpectation<object>[],
): ExchangeSteps {
  const says = `${by.name} adds group ${name} to its transaction with epoch ${by.epoch}`
  yield* ask("addGroup", { by, group: name }, { says, expect, writes: true })
}

export function* sendOffset(
  { by }: ProducerEpochState,
  group: TransactionalOffsetGroup,
  offset: number,
  expect: readonly RuleExpectation<object>[],
): ExchangeSteps {
  const { name, partition } = group
  const says = `${by.name} sends offset ${offset} of partition ${partition} for group ${name} with epoch ${by.epoch}`
  yield* ask("sendOffset", { by, group: name, partition, offset }, { says, expect, writes: true })
}

/** Moves the group's offset on inside a transaction, and reads it before the end. */
export function* advanceOffset(at: TransactionalWriter, step: number): ExchangeSteps {
  const { state, producer } = at
  const group = groupOf(at)
  const isAdded = producer.open?.groups.has(group) === true
  // Another producer's open transaction has an offset in this group. With two, the order in the coordinator's log would decide the
  // result.
  if (!isAdded && group.pending !== undefined) return
  if (!isAdded && !hasKip890(producer)) {
    yield* sendAddGroup(producer.session, group, [accepted])
    ensureTransaction(producer)
  }
  const joins = !isAdded && hasKip890(producer)
  const offset = (group.pending ?? group.committed) + step
  yield* sendOffset(producer.session, group, offset, [
    joins ? [kip890Rules["offsets-join-the-transaction"], {}] : accepted,
  ])
  ensureTransaction(producer).groups.add(group)
  group.pending = offset
  yield* read(group, false, [[rules["uncommitted-offsets-stay-hidden"], ...unchanged(group), { error: unstable }]])
  if (hasStableReads(state)) yield* read(group, true, [[rules["pending-offsets-are-unstable"], { error: unstable }]])
}

/** Waits until the marker has reached the group. */
export function* awaitOffset(state: StrictKafkaState, group: TransactionalOffsetGroup, end: EndTxnKind): ExchangeSteps {
  if (end === "commit") group.committed = group.pending ?? group.committed
  group.pending = undefined
  const rule = rules[end === "commit" ? "offsets-commit-with-their-transaction" : "uncommitted-offsets-stay-hidden"]
  const shown: RuleExpectation<Fetched> = [rule, ...unchanged(group)]
  const otherError = new FieldMatcher("another error", noGroup, (error) => error !== unstable)
  const settled: RuleExpectation<Fetched> = [rules["pending-offsets-are-unstable"], {}, { error: otherError }]
  yield* read(group, hasStableReads(state), hasStableReads(state) ? [settled, shown] : [shown])
}

/**
 * The responses that show the committed offset. Some servers return an error for a group without offsets. That is allowed here,
 * because the feature `committed-offsets` reports it.
 */
function unchanged({ committed }: TransactionalOffsetGroup): readonly ResponsePattern<Fetched>[] {
  return [{ offsets: [committed] }, ...(committed === -1 ? [{ error: noGroup }] : [])]
}

function* read(
  { name, partition, pending }: TransactionalOffsetGroup,
  requireStable: boolean,
  expect: readonly RuleExpectation<Fetched>[],
): ExchangeSteps {
  const says = `fetch the offset of partition ${partition} for group ${name}${requireStable ? " with requireStable" : ""}`
  const request = { group: name, partitions: [partition], requireStable }
  // After the end of a transaction, its marker may still be on its way.
  const mayLag = pending === undefined && (requireStable ? rules["pending-offsets-are-unstable"] : true)
  yield* ask("fetchOffsets", request, { says, expect, mayLag })
}
