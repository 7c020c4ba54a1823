import { choice } from "../../choice.ts"

/** What producers and consumers can rely on. */
export const clientsBehaviour = {
  consumerReads: choice(
    { highWatermark: "current", logEnd: "wrong" },
    "How far a consumer can read. `highWatermark`: only committed records. `logEnd`: every record in the log, which is wrong.",
  ),
  consumerValidation: choice(
    { endOffsetForEpoch: "current", none: "older" },
    "What a consumer does when the leader of a partition has changed. `endOffsetForEpoch`: it asks the new leader where the epoch of its last record ends, and goes back if that is before its position. `none`: it keeps reading.",
  ),
  olderEpochEnd: choice(
    { accepted: "current", resets: "unreleased" },
    "What a consumer does if the new leader lacks the epoch of its last record, and an older epoch ends at or after its position. `accepted`: it keeps reading, although that record was replaced. `resets`: it detects the truncation, and resets its offset.",
  ),
  offsetReset: choice(
    { latest: "current", earliest: "setting" },
    "auto.offset.reset: where a consumer starts if it has no position in a partition, or if the log does not have its position. `latest`: at the end, so it skips the records that are there already. `earliest`: at the first record.",
  ),
  latestOffset: choice(
    { epochStart: "current", anyTime: "older" },
    "When a leader returns its high watermark as the latest offset. `epochStart`: once the high watermark has reached the start of the leader epoch; before that it returns OFFSET_NOT_AVAILABLE. `anyTime`: always, so the latest offset can fall after a leader change.",
  ),
  metadataEpoch: choice(
    { compared: "current", ignored: "older" },
    "Which metadata a client accepts for a partition. `compared`: it discards metadata with a stale leader epoch. `ignored`: every response.",
  ),
  unavailableLeader: choice(
    { hidden: "current", named: "wrong" },
    "What a broker returns to clients for a leader that it knows to be dead. `hidden`: the partition has no leader (LEADER_NOT_AVAILABLE). `named`: the dead leader, which no release did.",
  ),
  metadataRecovery: choice(
    { rebootstrap: "current", none: "setting" },
    "metadata.recovery.strategy: which brokers a client asks for metadata. `rebootstrap`: any, as it returns to its bootstrap addresses if it reaches none of those that it knows. `none`: only those of its last response, so a client whose brokers are all gone never finds the others (the default before 4.0).",
  ),
  epochBump: choice(
    { onePartition: "current", allPartitions: "wrong" },
    "Which records an idempotent producer gives new sequence numbers after it has bumped its epoch. `onePartition`: those of the partition that had a gap. `allPartitions`: every record that it sends again, which is wrong (librdkafka, issue 4953). This matters only if `produceRequests` is above 1.",
  ),
  firstBatch: choice(
    { anyNumber: "current", fromZero: "unreleased" },
    "Which sequence number the first batch of a log may have. `anyNumber`: any, so a producer's second batch can overtake its first (KAFKA-15591). `fromZero`: only 0.",
    { onlyWith: { producer: "idempotent" } },
  ),
  sequenceGap: choice(
    { refused: "current", accepted: "wrong" },
    "What a leader does with a batch that skips sequence numbers. `refused`: it returns OUT_OF_ORDER_SEQUENCE_NUMBER. `accepted`: it appends the batch, which is wrong: the batch overtakes an earlier one, or hides its loss.",
    { onlyWith: { producer: "idempotent" } },
  ),
  producerSnapshot: choice(
    { local: "current", copied: "unreleased" },
    "What a replica knows of deleted batches when it starts an empty log at the leader's log start offset, or is empty after a restart or a truncation. `local`: nothing, so it cannot recognize their retries as a leader. `copied`: it gets the leader's producer state, and keeps its own.",
    { onlyWith: { producer: "idempotent" } },
  ),
  snapshotBatches: choice(
    { last: "current", all: "unreleased" },
    "Which batches of a producer a replica remembers after a restart or a truncation. `last`: only the last one, because a producer snapshot has no more, as in all releases. So the retry of an earlier pipelined batch is rejected, and then stored again. `all`: the last five, as before.",
    { onlyWith: { producer: "idempotent" } },
  ),
  producerState: choice(
    { kept: "current", refused: "older", forgotten: "wrong" },
    "What a broker knows of an idempotent producer once retention has deleted the producer's records. `kept`: the sequence numbers of its last records. `refused`: nothing, and it returns UNKNOWN_PRODUCER_ID unless the next number is 0. `forgotten`: nothing, and it accepts any number, which no release did.",
  ),
  duplicateSequence: choice(
    { acknowledged: "current", outOfOrder: "wrong" },
    "How a leader responds to a duplicate batch from an idempotent producer. `acknowledged`: with the offset of the first copy. `outOfOrder`: with OUT_OF_ORDER_SEQUENCE_NUMBER, which is wrong (Redpanda did so, issue 3039).",
  ),
  unknownFollower: choice(
    { refreshes: "current", waits: "older" },
    "What a consumer does if the leader redirects it to a follower that its metadata lacks. `refreshes`: it requests new metadata. `waits`: it reads nothing until something else refreshes its metadata (before 3.4, KAFKA-14379).",
  ),
  preferredFollowers: choice(
    { inSync: "current", any: "older" },
    "The followers to which a leader can redirect a consumer. `inSync`: ISR members. `any`: also a follower that has stopped replicating (before 3.4, KAFKA-14372).",
  ),
}
