// Recognises a response that violates a rule only because of the cluster's settings. Kafka itself would respond that
// way, so it is no divergence.

import { largeMetadata } from "../../../strict/kafka/groups/offsets.ts"
import { longestTimeout } from "../../../strict/kafka/producers/transactions.ts"
import type { BlockedError, RuleViolation } from "../../server.ts"
import type { KafkaRunLink } from "../link.ts"
import { above, below } from "./settings.ts"

/** Bytes that hold any record which a coordinator writes for a run. */
const coordinatorRecord = 8192

/** The setting under which Kafka itself gives a response that violates a rule of the model. */
export const findExemption = (link: KafkaRunLink, violation: RuleViolation): BlockedError | undefined =>
  (violation.answer.error === undefined ? exemptSuccess(link, violation) : exemptError(link, violation)) ??
  exemptTiming(link, violation)

/**
 * For a response without an error. `largeMetadata` and `longestTimeout` are values that the model sends because it
 * expects a rejection.
 */
function exemptSuccess(
  { brokers: { constraints, timeout } }: KafkaRunLink,
  { rule }: RuleViolation,
): BlockedError | undefined {
  const { settings } = constraints
  switch (rule) {
    case "commit-metadata-is-limited":
      return settings.blame(
        "offset.metadata.max.bytes",
        above(largeMetadata - 1),
        "allows the longest metadata of the test",
      )
    case "timeouts-have-a-maximum":
      return settings.blame("transaction.max.timeout.ms", above(longestTimeout - 1), "allows any timeout")
    case "writes-need-an-added-partition":
      return settings.blame(
        "transaction.partition.verification.enable",
        (value) => value === "false",
        "allows a write outside its transaction",
      )
    case "every-partition-gets-an-owner":
    case "members-reach-a-new-epoch":
      return settings.blame(
        "group.consumer.assignment.interval.ms",
        above(timeout / 3),
        "delays assignments beyond half of --timeout",
      )
    default:
      return undefined
  }
}

function exemptError(
  { brokers: { constraints }, lastSent = "" }: KafkaRunLink,
  { rule, answer }: RuleViolation,
): BlockedError | undefined {
  const { settings, unsuited } = constraints
  switch (`${lastSent.split(" ")[0]} ${answer.error}`) {
    case "OffsetCommit OFFSET_METADATA_TOO_LARGE":
      return settings.blame("offset.metadata.max.bytes", below(100), "rejects the metadata of a commit")
    case "OffsetCommit INVALID_COMMIT_OFFSET_SIZE":
    case "OffsetCommit UNKNOWN_SERVER_ERROR":
    case "JoinGroup UNKNOWN_SERVER_ERROR":
    case "SyncGroup UNKNOWN_SERVER_ERROR":
    case "ConsumerGroupHeartbeat UNKNOWN_SERVER_ERROR": {
      const size = coordinatorRecord + (rule === "commit-metadata-is-limited" ? largeMetadata : 0)
      return settings.blame("message.max.bytes", below(size), "keeps a coordinator from storing a group")
    }
    case "ConsumerGroupHeartbeat UNSUPPORTED_VERSION":
      return settings.blame("group.coordinator.rebalance.protocols", lacksConsumer, "turns the consumer protocol off")
    case "Produce MESSAGE_TOO_LARGE":
      return unsuited.blame("max.message.bytes", Boolean, "rejects a batch")
    case "Produce INVALID_TIMESTAMP":
      return ["before", "after", "difference"]
        .map((side) => unsuited.blame(`message.timestamp.${side}.max.ms`, Boolean, "rejects the time of a record"))
        .find(Boolean)
    case "Produce UNSUPPORTED_COMPRESSION_TYPE":
      return settings.blame("inter.broker.protocol.version", (value) => /^([01]\.|2\.0)/.test(value), "has no zstd")
    default:
      return undefined
  }
}

export const lacksConsumer = (protocols: string): boolean => !/consumer/i.test(protocols)

/** The model knows no clock. It expects neither an expiry nor the delay of a quota. */
function exemptTiming(link: KafkaRunLink, { rule, mayLag }: RuleViolation): BlockedError | undefined {
  return (mayLag || rule === "writes-wake-waiting-fetches" ? link.pool.throttling : undefined) ?? link.expiry
}
