import type { PartitionName } from "../../../src/model/broker/ids.ts"
import { partitionName } from "../../../src/model/broker/names.ts"
import { withElection } from "../../../src/model/kraft/controller/requested-election.ts"
import { defineApi, forwardToController, toErrorCode } from "../api.ts"
import { groupByTopic } from "../consumer-codec.ts"

export const serveElectLeaders = defineApi("ElectLeaders", [0, 2], ({ electionType, topicPartitions }, context) => {
  if (topicPartitions?.length === 0) return {}
  const { driver } = context.server
  const election = (["preferred", "unclean"] as const)[electionType]
  const elect = (partition: PartitionName): ReturnType<typeof forwardToController> =>
    forwardToController(context, () =>
      election === undefined
        ? "INVALID_REQUEST"
        : driver.administer(withElection(driver.kraft.rules, driver.metadata, partition, election)),
    )
  const { errorCode } = forwardToController(context, () => (election ? null : "INVALID_REQUEST"))
  if (errorCode !== 0 && topicPartitions === null) return { errorCode }
  return {
    errorCode,
    replicaElectionResults: (topicPartitions ?? groupByTopic(Object.keys(driver.metadata.partitions))).map(
      ({ topic, partitions }) => ({
        topic,
        partitionResult: partitions
          .map((partitionId) => ({ partitionId, ...elect(partitionName(topic, partitionId)) }))
          .filter(({ errorCode }) => topicPartitions !== null || errorCode !== toErrorCode("ELECTION_NOT_NEEDED")),
      }),
    ),
  }
})
