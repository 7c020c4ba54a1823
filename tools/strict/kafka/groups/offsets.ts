// The feature `committed-offsets`: commands that commit, fetch and delete the offsets of groups without members.

import * as fc from "fast-check"
import type { ExchangeSteps } from "../../core/exchange.ts"
import { command, oneOf, type StrictFeature } from "../../core/feature.ts"
import { errors } from "../../core/pattern.ts"
import { createTopic, deleteTopic } from "../logs/topic-life.ts"
import { ask } from "../operations/index.ts"
import { type KafkaCapabilities, requireApis, type StrictKafkaState } from "../state.ts"
import {
  commit,
  hasOffsets,
  nextOffset,
  partitionNumbers,
  plainOffset,
  readOffsets,
  sendRejectedCommit,
} from "./commits.ts"
import { offsetRules as rules } from "./offset-rules.ts"
import { newName, pick } from "./state.ts"

const group = oneOf("g1", "g2")
const partition = fc.nat(3)
/** The offset 2 ** 40 shows whether a server keeps more than 32 bits. */
const offset = fc.oneof(fc.nat(9), oneOf(1, 0, 2 ** 40))
const accepted = [[rules["commits-are-accepted"], {}]] as const

const metadata = oneOf("", "note", "größer")

const commitOffset = command(6, { group, partition, offset, metadata }, function* (state: StrictKafkaState, given) {
  const partition = pick(partitionNumbers(state), given.partition)
  if (partition === undefined) return
  const offsets = [{ ...plainOffset(partition, given.offset), metadata: given.metadata }]
  yield* commit(state, { group: given.group, offsets }, accepted)
})

const commitAllPartitions = command(2, { group, offset }, function* (state: StrictKafkaState, { group, offset }) {
  const offsets = partitionNumbers(state).map((partition) => plainOffset(partition, offset + partition))
  if (offsets.length > 0) yield* commit(state, { group, offsets }, accepted)
})

const fetchOffsets = command(4, { group }, (state: StrictKafkaState, { group }) => readOffsets(state, { group }))

/** The leader epoch is that of a new topic, because a server may refuse one that the partition never had. */
const commitLeaderEpoch = command(2, { group }, function* (state: StrictKafkaState, { group }) {
  if (state.partitions === undefined) return
  const rule = rules["commit-leader-epochs-are-kept"]
  yield* commit(state, { group, offsets: [{ ...nextOffset(state, group, 0), leaderEpoch: 0 }] }, [[rule, {}]])
  yield* readOffsets(state, { group })
  const says = `fetch the offset of group ${group} for partition 0`
  yield* ask("fetchOffsets", { group, partitions: [0] }, { says, expect: [[rule, { leaderEpochs: [0] }]] })
})

const fetchAllOffsets = command(2, { group }, function* (state: StrictKafkaState, { group }) {
  yield* readOffsets(state, { group })
  yield* readOffsets(state, { group, asksForAll: true }, rules["all-offsets-can-be-fetched"])
})

const fetchTwoGroups = command(2, { group }, function* (state: StrictKafkaState, { group }) {
  yield* readOffsets(state, { group })
  yield* readOffsets(state, { group, after: group === "g1" ? "g2" : "g1" }, rules["groups-are-fetched-together"])
})

/**
 * Commits an offset for a partition that does not exist. It uses a new group, because the oracle cannot tell what a server has
 * stored if it accepts the commit.
 */
function* commitMissing(state: StrictKafkaState, partition: number, why: string): ExchangeSteps {
  const request = { group: newName(state.groups, "g"), offsets: [plainOffset(partition, 1)] }
  yield* ask("commitOffsets", request, {
    says: `commit offset 1 for partition ${partition}${why} in group ${request.group}`,
    expect: [[rules["commits-need-a-partition"], ...errors("UNKNOWN_TOPIC_OR_PARTITION", "UNKNOWN_TOPIC_ID")]],
  })
}

const commitToMissingPartition = command(1, {}, (state: StrictKafkaState) =>
  commitMissing(state, 99, ", which does not exist,"),
)

const recreateCommittedTopic = command(1, { group }, function* (state: StrictKafkaState, { group }) {
  if (!hasOffsets(state, group) || !(yield* deleteTopic(state))) return
  yield* commitMissing(state, 0, " of the deleted topic")
  yield* createTopic(state, 2)
  yield* readOffsets(state, { group })
})

/** The length of metadata that is too large, in characters. The strings of old API versions cannot be much longer. */
export const largeMetadata = 32_000

const commitLargeMetadata = command(1, { group }, function* (state: StrictKafkaState, { group }) {
  if (state.partitions === undefined) return
  const offsets = [{ ...nextOffset(state, group, 0), metadata: "x".repeat(largeMetadata) }]
  yield* sendRejectedCommit(state, { group, offsets }, [
    [rules["commit-metadata-is-limited"], { error: "OFFSET_METADATA_TOO_LARGE" }],
  ])
})

const commitAtOtherBroker = command(1, { group }, function* (state: StrictKafkaState, { group }) {
  if (state.partitions === undefined || state.offer.brokers < 2) return
  yield* sendRejectedCommit(
    state,
    { group, offsets: [nextOffset(state, group, 0)], isAstray: true },
    [[rules["only-the-coordinator-takes-commits"], { error: "NOT_COORDINATOR" }]],
    ", at a broker that is not its coordinator",
  )
})

const deleteGroup = command(2, { group }, function* (state: StrictKafkaState, { group }) {
  if (!hasOffsets(state, group)) return
  yield* readOffsets(state, { group })
  const expect = [[rules["empty-groups-can-be-deleted"], {}]] as const
  yield* ask("deleteGroup", { group }, { says: `delete group ${group}`, expect, writes: true })
  state.groups.offsets.delete(group)
  yield* readOffsets(state, { group }, rules["deleted-groups-lose-their-offsets"])
})

const deleteUnknownGroup = command(1, {}, function* (state: StrictKafkaState) {
  const group = newName(state.groups, "g")
  const expect = [[rules["unknown-groups-cannot-be-deleted"], { error: "GROUP_ID_NOT_FOUND" }]] as const
  yield* ask("deleteGroup", { group }, { says: `delete group ${group}, which does not exist`, expect })
})

const findCoordinator = command(1, { group }, function* (_: StrictKafkaState, { group }) {
  const says = `ask every broker for the coordinator of group ${group}`
  const expect = [[rules["groups-have-one-coordinator"], { coordinators: 1 }]] as const
  yield* ask("findCoordinator", { group }, { says, expect, mayLag: true })
})

/** The offsets of groups without members, as a consumer commits them that chooses its own partitions. */
export const committedOffsets: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "committed-offsets",
  rules,
  commands: {
    "commit-offset": commitOffset,
    "commit-all-offsets": commitAllPartitions,
    "fetch-offsets": fetchOffsets,
    "commit-leader-epoch": commitLeaderEpoch,
    "fetch-all-offsets": fetchAllOffsets,
    "fetch-two-groups": fetchTwoGroups,
    "commit-to-missing-partition": commitToMissingPartition,
    "recreate-committed-topic": recreateCommittedTopic,
    "commit-large-metadata": commitLargeMetadata,
    "commit-at-other-broker": commitAtOtherBroker,
    "delete-group": deleteGroup,
    "delete-unknown-group": deleteUnknownGroup,
    "find-group-coordinator": findCoordinator,
  },
  lacks: requireApis("FindCoordinator", "OffsetCommit", "OffsetFetch"),
}
