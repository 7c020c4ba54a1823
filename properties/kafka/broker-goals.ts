import { type Sometimes, sometimes } from "../../src/engine/index.ts"
import { type KafkaClusterState, storedPartitions } from "./stored-partitions.ts"

const leaderFailsOver = sometimes<KafkaClusterState>({
  name: "a-partition-leader-fails-over",
  says: "A new partition leader is elected and takes over",
  cites: ["kafka.leader-election", "kafka.become-leader"],
  reached: (before, after) =>
    before.replicas !== after.replicas &&
    Object.keys(after.replicas).some(
      (name) =>
        after.replicas[name]?.leadership &&
        !before.replicas[name]?.leadership &&
        (after.replicas[name]?.leaderEpoch ?? 0) > 0,
    ),
})

const isrOfOne = sometimes<KafkaClusterState>({
  name: "an-isr-shrinks-to-one",
  says: "Only the leader is left in the ISR",
  cites: ["kafka.isr-shrink", "kafka.isr-removal"],
  reached: (_, after) => storedPartitions(after).some(({ isr, replicas }) => isr.length === 1 && replicas.length > 1),
})

const zombieLeaderAcceptsWrite = sometimes<KafkaClusterState>({
  name: "a-zombie-leader-accepts-a-write",
  says: "A deposed leader, unaware of its successor, appends a record",
  cites: ["kafka.produce"],
  reached: (before, after, { action, choice }) => {
    if (action !== "HandleProduce") return false
    const { broker } = choice as { broker: number }
    return storedPartitions(before).some(({ partition, leader, leaderEpoch }) => {
      const was = before.replicas[`${broker}/${partition}`]
      const is = after.replicas[`${broker}/${partition}`]
      if (!was || !is || is.log.length === was.log.length) return false
      return leader !== broker && was.leaderEpoch < leaderEpoch
    })
  },
})

const recordIsAcknowledgedAndRead = sometimes<KafkaClusterState>({
  name: "a-record-is-acknowledged-and-read",
  says: "A consumer reads a record acknowledged with acks=all",
  cites: ["kafka.produce", "kafka.consumer-read"],
  reached: (_, { history: { acknowledged, consumed } }) =>
    Object.keys(consumed).some((partition) =>
      consumed[partition]?.some(({ value }) => acknowledged[partition]?.some((record) => record.value === value)),
    ),
})

const followerTruncates = sometimes<KafkaClusterState>({
  name: "a-follower-truncates",
  says: "A follower truncates records that its leader does not have",
  cites: ["kafka.truncation"],
  reached: (before, after, { action }) =>
    before.replicas !== after.replicas &&
    !action.startsWith("Restart") &&
    Object.keys(after.replicas).some(
      (name) =>
        (after.replicas[name]?.log.length ?? Number.POSITIVE_INFINITY) < (before.replicas[name]?.log.length ?? 0),
    ),
})

const electionNeedsIsr = sometimes<KafkaClusterState>({
  name: "a-partition-is-without-a-leader",
  says: "No in-sync replica is alive, and no other replica can lead",
  cites: ["kafka.leader-election", "kafka.unclean-election"],
  reached: (_, after) => storedPartitions(after).some(({ leader }) => leader === null),
})

/** What must happen to brokers and clients in some run, with ZooKeeper or with KRaft. */
export const brokerGoals: readonly Sometimes<KafkaClusterState>[] = [
  leaderFailsOver,
  isrOfOne,
  zombieLeaderAcceptsWrite,
  recordIsAcknowledgedAndRead,
  followerTruncates,
  electionNeedsIsr,
]
