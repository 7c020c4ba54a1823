import { type Property, sometimes } from "../../src/engine/property.ts"
import type { KeyedBatch } from "../../src/model/compaction/batch.ts"
import type { CompactionConfig } from "../../src/model/compaction/config.ts"
import { batchesFrom } from "../../src/model/compaction/log.ts"
import type { CompactionBroker } from "../../src/model/compaction/replication.ts"
import { logOf, type CompactedPartition as State } from "../../src/model/compaction/state.ts"
import { definePrecondition, type Preconditions } from "../preconditions/precondition.ts"
import { findWrongKeys, runningReaders } from "./facts.ts"
import { findCleaningPass } from "./replicas.ts"

/** A goal: a pass removes the last records of such a batch, and no later record has replaced them. */
const defineExpiryGoal = (
  name: string,
  says: string,
  matches: (batch: KeyedBatch, later: readonly KeyedBatch[]) => boolean,
): Property<State> =>
  sometimes<State>({
    name,
    says,
    reached(before, after, step) {
      const pass = findCleaningPass(before, after, step)
      const isGone = ({ first }: KeyedBatch): boolean =>
        !pass?.is.batches.find((one) => one.first === first)?.records.length
      return (
        pass?.was.batches.some(
          (one, at, all) =>
            one.deleteHorizon && one.records.length > 0 && isGone(one) && matches(one, all.slice(at + 1)),
        ) === true
      )
    },
  })

export const compactionGoals: readonly Property<State>[] = [
  defineExpiryGoal(
    "a-tombstone-expires",
    "The cleaner removes a tombstone after delete.retention.ms",
    ({ marker, records }, later) =>
      !marker && !later.some((batch) => batch.records.some(({ key }) => key === records[0]?.key)),
  ),
  defineExpiryGoal(
    "a-marker-expires",
    "The cleaner removes a transaction marker after delete.retention.ms",
    ({ marker }) => marker !== undefined,
  ),
  sometimes<State>({
    name: "a-follower-crosses-a-gap",
    says: "A follower fetches from an offset that its leader has compacted away",
    reached(before, _, { action, choice }) {
      if (action !== "CatchUp") return false
      const { end } = logOf(before, (choice as CompactionBroker).broker)
      const leader = logOf(before)
      return end >= leader.start && (batchesFrom(leader, end)[0]?.first ?? end) > end
    },
  }),
  sometimes<State>({
    name: "a-slow-consumer-misses-a-tombstone",
    says: "A consumer keeps a deleted key, because it took longer than delete.retention.ms to reach the tombstone",
    isNotice: true,
    cites: ["compaction.tombstones"],
    reached: (_, state) =>
      runningReaders(state).some((reader) =>
        findWrongKeys(state, reader).some(({ latest }) => latest.value === null && reader.wasLateFor(latest.offset)),
      ),
  }),
]

function compacts({ kafka, budgets }: CompactionConfig, records: number, passes: number): boolean {
  return kafka.cleanupPolicy.includes("compact") && budgets.records >= records && budgets.cleanings >= passes
}

/** If a replica has to wait for the others, each of them needs all passes but the last. */
function expires(config: CompactionConfig, records: number, passes: number): boolean {
  const { kafka, compaction, budgets } = config
  const others = kafka.longOutages && compaction.replicas === "independent" ? 0 : kafka.replicationFactor - 1
  return budgets.retentionPeriods > 0 && compacts(config, records, passes + others * (passes - 1))
}

const transactions = definePrecondition<CompactionConfig>("a transactional producer", ({ kafka }) =>
  kafka.producers.includes("transactional"),
)

export const compactionPreconditions: Preconditions<CompactionConfig> = {
  "a-tombstone-expires": definePrecondition(
    "two records, two passes and a retention period",
    (config) => config.compaction.tombstones === "afterRetention" && expires(config, 2, 2),
  ),
  "a-marker-expires": definePrecondition(
    "a transactional producer, two records, three passes and a retention period",
    (config) => config.kafka.producers.includes("transactional") && expires(config, 2, 3),
  ),
  "a-follower-crosses-a-gap": definePrecondition(
    "two records, a pass, and a crash that does not stop writes",
    (config) =>
      compacts(config, 2, 1) &&
      config.budgets.brokerCrashes > 0 &&
      config.kafka.replicationFactor > config.kafka.minInsyncReplicas,
  ),
  "followers-cross-gaps": definePrecondition(
    "outages in any order, so an empty kafka.outageOrder",
    ({ kafka }) => kafka.outageOrder.length === 0,
  ),
  "producers-are-remembered": definePrecondition("an idempotent or transactional producer", ({ kafka }) =>
    kafka.producers.some((type) => type !== "plain"),
  ),
  "a-slow-consumer-misses-a-tombstone": definePrecondition(
    "a consumer, two records, two passes and a retention period",
    (config) => config.budgets.reads > 0 && expires(config, 2, 2),
  ),
  "aborted-values-stay-hidden": transactions,
  "markers-outlive-their-records": transactions,
}
