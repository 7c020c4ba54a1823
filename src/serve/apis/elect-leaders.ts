import type { PartitionName } from "../../model/broker/ids.ts"
import { partitionName } from "../../model/broker/names.ts"
import { withElection } from "../../model/kraft/controller/requested-election.ts"
import { code, forwarded, serves } from "../api.ts"
import { byTopic } from "../consumer-codec.ts"

export const serveElectLeaders = serves("ElectLeaders", [1, 2], ({ electionType, topicPartitions }, at) => {
  const { driver } = at.server
  const elect = (partition: PartitionName) =>
    forwarded(at, () =>
      driver.administer(
        withElection(driver.open.kraft.rules, driver.metadata, partition, electionType === 1 ? "unclean" : "preferred"),
      ),
    )
  return {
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
