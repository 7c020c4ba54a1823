import type { MutantConfig, PropertyMutant } from "./mutant.ts"

const system = "compaction"

/** One replica, one key and one pass, unless more is given. */
const smallConfig = (kafka: MutantConfig, budgets: MutantConfig = {}): MutantConfig => ({
  kafka: { replicationFactor: 1, keys: 1, ...kafka },
  prompt: ["fetches"],
  budgets: { records: 2, cleanings: 1, retentionPeriods: 0, brokerCrashes: 0, ...budgets },
})

const transactional = { producers: ["transactional"] }

export const compactionMutants: readonly PropertyMutant[] = [
  {
    property: "latest-values-survive",
    system,
    wrong: "an aborted record replaces the value of its key",
    config: smallConfig(transactional),
    set: { "compaction.offsetMap": "allRecords" },
  },
  {
    property: "deleted-keys-stay-deleted",
    system,
    wrong: "the first pass removes a tombstone",
    config: smallConfig({}, { reads: 1 }),
    set: { "compaction.tombstones": "atOnce" },
  },
  {
    property: "replicas-agree-on-keys",
    system,
    wrong: "a replica compacts the records of an open transaction",
    config: smallConfig({ ...transactional, replicationFactor: 2 }),
    set: { "compaction.cleanableEnd": "highWatermark" },
  },
  {
    property: "aborted-values-stay-hidden",
    system,
    wrong: "a follower misses an abort marker, which a record with the same key has replaced",
    config: smallConfig({ ...transactional, replicationFactor: 2 }, { brokerCrashes: 1 }),
    set: { "compaction.markerKeys": "compared" },
  },
  {
    property: "readers-reach-the-end",
    system,
    wrong: "a consumer does not get past an empty batch",
    // With transaction.version 2 the marker has a new epoch, so the cleaner would remove the aborted batch altogether.
    config: smallConfig({ ...transactional, transactionVersion: 1 }, { records: 1, reads: 1 }),
    set: { "compaction.nextOffset": "afterRecord" },
  },
  {
    property: "producers-are-remembered",
    system,
    wrong: "the cleaner removes the last batch of an active producer",
    config: smallConfig({ producers: ["idempotent", "plain"], replicationFactor: 2 }, { brokerCrashes: 1 }),
    set: { "compaction.producerBatch": "removed" },
  },
  {
    property: "compaction-frees-space",
    system,
    wrong: "the cleaner never removes a tombstone",
    config: smallConfig({ keys: 2 }, { records: 3, cleanings: 2, retentionPeriods: 1 }),
    set: { "compaction.tombstones": "never" },
  },
  {
    property: "followers-cross-gaps",
    system,
    wrong: "a follower accepts only a batch that begins at its log end",
    config: smallConfig({ replicationFactor: 2 }, { brokerCrashes: 1 }),
    set: { "compaction.gaps": "rejected" },
  },
  {
    property: "markers-outlive-their-records",
    system,
    wrong: "the cleaner looks for the records of a marker only in its own segment",
    config: smallConfig(transactional, { records: 1, cleanings: 2, retentionPeriods: 1 }),
    set: { "compaction.markers": "bySegment" },
  },
]
