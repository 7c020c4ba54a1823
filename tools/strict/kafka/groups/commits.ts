// Commits and fetches a group's offsets, for the commands of all group features. The oracle remembers each accepted
// commit, and expects OffsetFetch to return it.

import type { ExchangeSteps, RuleExpectation } from "../../core/exchange.ts"
import type { StrictRule } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { OffsetOperations, RequestingMember, StrictCommittedOffset } from "../operations/offsets.ts"
import type { StrictKafkaState } from "../state.ts"
import { offsetRules as rules } from "./offset-rules.ts"

type Commit = OffsetOperations["commitOffsets"]["request"]
type Fetch = OffsetOperations["fetchOffsets"]

const none = { offset: -1, metadata: "", leaderEpoch: -1 }

export const partitionNumbers = ({ partitions = [] }: StrictKafkaState): readonly number[] => [...partitions.keys()]

export const plainOffset = (partition: number, offset: number): StrictCommittedOffset => ({
  ...none,
  partition,
  offset,
})

/** An offset that differs from the one that the group has, so that a read shows whether the commit took effect. */
export function nextOffset(state: StrictKafkaState, group: string, partition: number): StrictCommittedOffset {
  return plainOffset(partition, (state.groups.offsets.get(group)?.get(partition)?.offset ?? 0) + 1)
}

function describeOffset({ partition, offset, metadata, leaderEpoch }: StrictCommittedOffset): string {
  const note = metadata.length > 20 ? `${metadata.length} bytes of metadata` : metadata && `metadata "${metadata}"`
  const extras = [note, leaderEpoch >= 0 && `leader epoch ${leaderEpoch}`].filter(Boolean).join(", ")
  return `offset ${offset}${extras && ` (${extras})`} for partition ${partition}`
}

/** "m2 (instance i2)" */
export const describeMember = ({ name, instance }: Pick<RequestingMember, "name" | "instance">): string =>
  instance === undefined ? name : `${name} (instance ${instance})`

/** Commits offsets, and remembers them if the server accepts. `how` ends the sentence about the request. */
export function* commit(
  state: StrictKafkaState,
  request: Commit,
  expect: readonly RuleExpectation<object>[],
  how = "",
): ExchangeSteps<boolean> {
  const { group, offsets, member } = request
  const verb = member === undefined ? "commit" : `${describeMember(member)} commits`
  const says = `${verb} ${offsets.map(describeOffset).join(" and ")} in group ${group}${how}`
  const { error } = yield* ask("commitOffsets", request, { says, expect, writes: true })
  if (error !== undefined) return false
  const stored = state.groups.offsets.get(group) ?? new Map()
  for (const one of offsets) stored.set(one.partition, { ...one, of: state.partitions?.[one.partition] })
  state.groups.offsets.set(group, stored)
  return true
}

/**
 * What the group has for a partition of the current topic. `of` is the partition object at the time of the commit, so
 * an offset of a topic that was deleted since does not count.
 */
function committedIn(
  state: StrictKafkaState,
  group: string,
  partition: number,
): Omit<StrictCommittedOffset, "partition"> {
  const stored = state.groups.offsets.get(group)?.get(partition)
  return stored !== undefined && stored.of === state.partitions?.[partition] ? stored : none
}

export const hasOffsets = (state: StrictKafkaState, group: string): boolean =>
  partitionNumbers(state).some((partition) => committedIn(state, group, partition) !== none)

/** With `asksForAll` the request names no topic, and `after` is another group that the same request names first. */
function describeFetch({ group, asksForAll, after }: Omit<Fetch["request"], "partitions">): string {
  if (asksForAll === true) return `fetch the offsets of group ${group}, without naming a topic`
  return `fetch the offsets of group ${group}${after === undefined ? "" : `, in one request with ${after}`}`
}

/**
 * Fetches the offsets of all partitions, and expects the stored ones. A wrong offset violates `rule`, or by default the
 * general rule that commits are kept. Callers with a `rule` first read without one: a wrong offset ends the run, so a
 * server that loses all commits is not also blamed for the special rule.
 */
export function* readOffsets(
  state: StrictKafkaState,
  request: Omit<Fetch["request"], "partitions">,
  rule?: StrictRule,
): ExchangeSteps {
  const { group } = request
  const partitions = partitionNumbers(state)
  if (partitions.length === 0) return
  const stored = state.groups.offsets.get(group) ?? new Map<number, never>()
  // Offsets of a deleted topic. The coordinator may take a moment to drop them, so the fetch may be repeated.
  const outlived = [...stored.values()].filter(({ partition }) => committedIn(state, group, partition) === none)
  const right = partitions.map((partition) => committedIn(state, group, partition))
  const offsets = right.map(({ offset }) => offset)
  const plain = rules[outlived.length > 0 ? "deleted-topics-lose-their-offsets" : "committed-offsets-are-kept"]
  const expect: RuleExpectation<Fetch["answer"]>[] = hasOffsets(state, group)
    ? [[rule ?? plain, { offsets }]]
    : [
        [rule ?? plain, { offsets }, { error: "GROUP_ID_NOT_FOUND" }],
        [rules["new-groups-have-no-offsets"], { offsets }],
      ]
  if (right.some(({ metadata }) => metadata !== ""))
    expect.push([rules["commit-metadata-is-kept"], { offsets, metadata: right.map(({ metadata }) => metadata) }])
  const mayLag = outlived.length > 0 && plain
  yield* ask("fetchOffsets", { ...request, partitions }, { says: describeFetch(request), expect, writes: true, mayLag })
  for (const { partition } of outlived) stored.delete(partition)
}

/**
 * Sends a commit that the server should reject. It reads the offsets before and after, so that a change can be blamed
 * on this commit.
 */
export function* sendRejectedCommit(
  state: StrictKafkaState,
  request: Commit,
  expect: readonly RuleExpectation<object>[],
  how = "",
): ExchangeSteps {
  const { group } = request
  yield* readOffsets(state, { group })
  const isAccepted = yield* commit(state, request, expect, how)
  if (!isAccepted) yield* readOffsets(state, { group }, rules["refused-commits-change-nothing"])
}
