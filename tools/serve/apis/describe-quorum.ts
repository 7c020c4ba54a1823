import type { QuorumMetadata, Sparse } from "../../wire/kafka/messages.ts"
import { defineApi, forwardToController, toErrorCode } from "../api.ts"
import { metadataTopic } from "../topics.ts"

/** The controllers have no ports, so `nodes` names no listeners. A node that is down or behind has no times. */
export const serveDescribeQuorum = defineApi("DescribeQuorum", [0, 2], ({ topics }, context) => {
  const { leader, epoch, highWatermark, voters, observers } = context.server.driver.quorum
  const overall = forwardToController(context, () => (leader === null ? "REQUEST_TIMED_OUT" : null))
  if (overall.errorCode !== 0) return overall
  const stateOf = ({ id, logEnd, isUp = true }: Reader): Sparse<QuorumMetadata["observers"][number]> => ({
    replicaId: id,
    logEndOffset: logEnd,
    ...(isUp && logEnd >= highWatermark && { lastFetchTimestamp: Date.now(), lastCaughtUpTimestamp: Date.now() }),
  })
  const asked = topics.map(({ topicName, partitions }) => [topicName, ...partitions.map((one) => one.partitionIndex)])
  const isMetadataLog = JSON.stringify(asked) === JSON.stringify([[metadataTopic, 0]])
  const quorum = {
    leaderId: leader ?? -1,
    leaderEpoch: epoch,
    highWatermark,
    currentVoters: voters.map(stateOf),
    // A broker and a controller with the same id appear as one node with both roles.
    observers: observers.filter(({ id }) => !voters.some((voter) => voter.id === id)).map(stateOf),
  }
  const result = isMetadataLog ? quorum : { errorCode: toErrorCode("UNKNOWN_TOPIC_OR_PARTITION") }
  return {
    topics: topics.map(({ topicName, partitions }) => ({
      topicName,
      partitions: partitions.map((one) => ({ ...one, ...result })),
    })),
    nodes: isMetadataLog ? voters.map(({ id }) => ({ nodeId: id })) : [],
  }
})

interface Reader {
  readonly id: number
  readonly logEnd: number
  readonly isUp?: boolean
}
