import { editRequest, editResponse, type ServerMutant } from "../server-mutant.ts"
import { recode } from "./recode.ts"

const fenced = ["ConsumerGroupHeartbeat", "OffsetCommit"] as const

/** Servers that coordinate groups of KIP-848 wrongly. */
export const consumerGroupMutants: readonly ServerMutant[] = [
  {
    rule: "consumer-heartbeats-are-accepted",
    wrong: "wants the rebalance timeout in every heartbeat",
    hooks: () => ({
      ConsumerGroupHeartbeat: editRequest((request) => {
        // The broker refuses this epoch as an invalid request.
        if (request.memberEpoch > 0 && request.rebalanceTimeoutMs < 0) request.memberEpoch = -3
      }),
    }),
  },
  {
    rule: "member-epochs-never-fall",
    wrong: "leaves the epoch out of an answer without an assignment",
    hooks: () => ({
      ConsumerGroupHeartbeat: editResponse(
        (response) => response.assignment ?? Object.assign(response, { memberEpoch: 0 }),
      ),
    }),
  },
  {
    rule: "consumers-get-an-epoch-at-once",
    wrong: "answers a join with the epoch of the request",
    hooks: () => ({
      ConsumerGroupHeartbeat: editResponse(
        (response, { request }) => request.memberEpoch === 0 && Object.assign(response, { memberEpoch: 0 }),
      ),
    }),
  },
  {
    rule: "partitions-have-one-owner",
    wrong: "hands a partition on before its owner has revoked it",
    hooks: () => ({
      ConsumerGroupHeartbeat: editRequest((request) => request.topicPartitions?.splice(0)),
    }),
  },
  {
    rule: "every-partition-gets-an-owner",
    wrong: "assigns only the partitions that the topic had at first",
    hooks: () => ({
      ConsumerGroupHeartbeat: editResponse(({ assignment }) => {
        for (const topic of assignment?.topicPartitions ?? [])
          topic.partitions = topic.partitions.filter((one) => one < 2)
      }),
    }),
  },
  {
    rule: "members-reach-a-new-epoch",
    wrong: "leaves the partitions and the epoch of a member alone once it has some",
    hooks() {
      const owners = new Set<string>()
      return {
        async ConsumerGroupHeartbeat({ request: { memberId, memberEpoch }, forward }) {
          if (memberEpoch > 0 && owners.has(memberId)) return { memberId, memberEpoch }
          const response = await forward()
          if (response.assignment?.topicPartitions.length) owners.add(memberId)
          return response
        },
      }
    },
  },
  {
    rule: "consumers-can-commit",
    wrong: "looks for the sender of a commit only in classic groups",
    hooks: recode("NONE", "UNKNOWN_MEMBER_ID", "OffsetCommit"),
  },
  {
    rule: "zombie-consumers-are-refused",
    wrong: "ignores the epoch of a heartbeat",
    hooks: recode("FENCED_MEMBER_EPOCH", "NONE", "ConsumerGroupHeartbeat"),
  },
  {
    rule: "zombie-consumers-cannot-commit",
    wrong: "ignores the epoch of a commit",
    hooks: recode("STALE_MEMBER_EPOCH", "NONE", "OffsetCommit"),
  },
  {
    rule: "wrong-epochs-are-fenced",
    wrong: "gives the error of classic groups for a wrong epoch",
    hooks: recode("STALE_MEMBER_EPOCH", "ILLEGAL_GENERATION", "OffsetCommit"),
  },
  {
    rule: "former-consumers-are-unknown",
    wrong: "blames the epoch of an unknown member",
    hooks: recode("UNKNOWN_MEMBER_ID", "FENCED_MEMBER_EPOCH", ...fenced),
  },
  {
    rule: "consumers-are-described",
    wrong: "describes members without their partitions",
    hooks: () => ({
      ConsumerGroupDescribe: editResponse(({ groups }) => {
        for (const { assignment } of groups.flatMap(({ members }) => members)) assignment.topicPartitions = []
      }),
    }),
  },
]
