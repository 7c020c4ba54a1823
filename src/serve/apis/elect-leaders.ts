import type { PartitionName } from "../../model/broker/ids.ts"
import { partitionName } from "../../model/broker/names.ts"
import { withElection } from "../../model/kraft/controller/requested-election.ts"
import { code, forwarded, serves } from "../api.ts"
import { byTopic } from "../consumer-codec.ts"

export const serveElectLeaders = serves("ElectLeaders", [0, 2], ({ electionType, topicPartitions }, at) => {
  if (topicPartitions?.length === 0) return {}
  const { driver } = at.server
  const election = (["preferred", "unclean"] as const)[electionType]
  const elect = (partition: PartitionName): ReturnType<typeof forwarded> =>
    forwarded(at, () =>
      election === undefined
        ? "INVALID_REQUEST"
        : driver.administer(withElection(driver.kraft.rules, driver.metadata, partition, election)),
    )
  const { errorCode } = forwarded(at, () => (election ? null : "INVALID_REQUEST"))
  if (errorCode !== 0 && topicPartitions === null) return { errorCode }
  return {
    errorCode,
    replicaElectionResults: (topicPartitions ?? byTopic(Object.keys(driver.metadata.partitions))).map(
      ({ topic, partitions }) => ({
        topic,
        partitionResult: partitions
          .map((partitionId) => ({ partitionId, ...elect(partitionName(topic, partitionId)) }))
          .filter(({ errorCode }) => topicPartitions !== null || errorCode !== code("ELECTION_NOT_NEEDED")),
      }),
    ),
  }
})
