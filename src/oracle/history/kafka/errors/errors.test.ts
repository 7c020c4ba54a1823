import { expect, test } from "vitest"
import type { KafkaEvent } from "../events.ts"
import { classifyWrite, isKnownError, type RecordedWriteOutcome } from "../responses.ts"

function outcome(asked: Partial<KafkaEvent>, error?: string, type: KafkaEvent["type"] = "fail"): RecordedWriteOutcome {
  const event = { process: "1", f: "produce", ...asked }
  return classifyWrite({
    number: 2,
    event: { ...event, type, error },
    request: { number: 1, event: { ...event, type: "invoke" } },
  })
}

/** Whether the error is known, and what it says with acks=all and with acks=1. */
const judged = (error: string): unknown[] => [
  isKnownError(error),
  outcome({ acks: "all" }, error),
  outcome({ acks: "1" }, error),
]

test.each([
  "REQUEST_TIMED_OUT",
  "7",
  "-192",
  "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
  "NotEnoughReplicasAfterAppendError",
  "java.util.concurrent.ExecutionException: org.apache.kafka.common.errors.TimeoutException: Expiring 1 record(s)",
  "KafkaStorageException",
  "RD_KAFKA_RESP_ERR__MSG_TIMED_OUT",
  "Local: Unknown partition",
  "KafkaJSNumberOfRetriesExceeded: NOT_ENOUGH_REPLICAS",
  "write tcp 127.0.0.1:9092: broken pipe",
  "context deadline exceeded",
  "ECONNRESET",
  ":kafka-timeout",
])("%s never says whether a record was written", (error) => {
  expect(judged(error)).toEqual([true, "unknown", "unknown"])
})

test.each([
  "NOT_LEADER_OR_FOLLOWER",
  "error code: 6",
  "NotLeaderOrFollowerException",
  "Broker: Not leader for partition",
  "RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART",
  "[6] Not Leader For Partition: try another",
  "[Error 6] NotLeaderForPartitionError",
  "ErrLeaderNotAvailable",
  ":unknown-topic-or-partition",
])("%s is a refusal only if the leader does not wait for its followers", (error) => {
  expect(judged(error)).toEqual([true, "unknown", "not written"])
})

test.each([
  "NOT_ENOUGH_REPLICAS",
  "19",
  "org.apache.kafka.common.errors.RecordTooLargeException: 2000000 bytes",
  "Broker: Not enough in-sync replicas",
  "Local: Queue full",
  "ErrOutOfOrderSequenceNumber",
  "TopicAuthorizationFailedError",
  ":producer-fenced",
  "TEMPORARILY_UNAVAILABLE",
])("%s is a refusal, unless the history says info", (error) => {
  expect(judged(error)).toEqual([true, "not written", "not written"])
  expect(outcome({ acks: "1" }, error, "info")).toBe("unknown")
})

test.each(["out of coffee", "999", "worker 19 died"])("%s is not known, and says nothing", (error) => {
  expect(judged(error)).toEqual([false, "unknown", "unknown"])
})

test("a duplicate was written, and a failure without an error was not", () => {
  expect(judged("DuplicateSequenceException")).toEqual([true, "written", "written"])
  expect(outcome({ acks: "all" })).toBe("not written")
})

test("a coordinator that was replaced may have written the offset", () => {
  const errors = ["NOT_COORDINATOR", "CoordinatorNotAvailableException", "ILLEGAL_GENERATION"]
  expect(errors.map((error) => outcome({ f: "commit-offsets" }, error))).toEqual(["unknown", "unknown", "not written"])
})

test("a controller that was replaced may have deleted the topic", () => {
  const errors = ["NOT_CONTROLLER", "REQUEST_TIMED_OUT", "TOPIC_DELETION_DISABLED"]
  expect(errors.map((error) => outcome({ f: "delete-topic" }, error))).toEqual(["unknown", "unknown", "not written"])
})
