import { acknowledgedPartitions, editRequest, editResponse, type ServerMutant } from "../server-mutant.ts"
import { swapError } from "./log-hooks.ts"

export const produceMutants: readonly ServerMutant[] = [
  {
    rule: "writes-are-appended",
    wrong: "answers each write with offset 0",
    hooks: () => ({
      Produce: editResponse((response) => {
        for (const part of acknowledgedPartitions(response)) part.baseOffset = 0
      }),
    }),
  },
  {
    rule: "offsets-have-no-gaps",
    wrong: "counts the offsets of writes from 1",
    hooks: () => ({
      Produce: editResponse((response) => {
        for (const part of acknowledgedPartitions(response)) part.baseOffset += 1
      }),
    }),
  },
  {
    rule: "acks-0-gets-no-answer",
    wrong: "treats acks=0 as acks=1",
    hooks: () => ({
      Produce: editRequest((request) => {
        request.acks ||= 1
      }),
    }),
  },
  {
    rule: "each-partition-gets-its-batch",
    wrong: "answers only the first batch of a request with its offset",
    hooks: () => ({
      Produce: editResponse((response) => {
        for (const part of acknowledgedPartitions(response).slice(1)) part.baseOffset = -1
      }),
    }),
  },
  {
    rule: "writes-to-missing-partitions-are-refused",
    wrong: "acknowledges a write to any partition",
    hooks: () => ({ Produce: swapError("UNKNOWN_TOPIC_OR_PARTITION", "NONE") }),
  },
  {
    rule: "missing-partitions-are-unknown",
    wrong: "says that it does not lead a partition which does not exist",
    hooks: () => ({ Produce: swapError("UNKNOWN_TOPIC_OR_PARTITION", "NOT_LEADER_OR_FOLLOWER") }),
  },
  {
    rule: "corrupt-batches-are-refused",
    wrong: "acknowledges a batch with any checksum",
    hooks: () => ({ Produce: swapError("CORRUPT_MESSAGE", "NONE") }),
  },
  {
    rule: "corrupt-batches-are-named",
    wrong: "has no error for a wrong checksum",
    hooks: () => ({ Produce: swapError("CORRUPT_MESSAGE", "UNKNOWN_SERVER_ERROR") }),
  },
  {
    rule: "invalid-acks-are-refused",
    wrong: "treats acks=2 as acks=all",
    hooks: () => ({
      Produce: editRequest((request) => {
        if (request.acks > 1) request.acks = -1
      }),
    }),
  },
  {
    rule: "only-leaders-take-writes",
    wrong: "poses as two brokers, and takes each write at both",
    hooks: () => ({
      Metadata: editResponse(({ brokers }) =>
        brokers.push(...brokers.map((one) => ({ ...one, nodeId: one.nodeId + 1 }))),
      ),
      CreateTopics: editRequest(({ topics }) => {
        for (const topic of topics) topic.replicationFactor = 1
      }),
    }),
  },
]
