import type { ReplaceableRule } from "../src/formats/spec/system.ts"
import type { Rules } from "../src/model/rules.ts"

type ReplaceableRules = Partial<Record<keyof Rules, ReplaceableRule>>

/** A search checks these if a majority outlasts the faults. Another quorum may give up that availability on purpose. */
const availableWithMajority = ["partitions-are-led", "writes-go-on", "reads-go-on"]

const brokerRules = {
  highWatermark: { restatedBy: [], needs: "a record" },
  acknowledge: { restatedBy: ["in-sync-replicas-hold-acknowledged-records"], needs: "a record with acks=all" },
  joinIsr: { restatedBy: [], needs: "a follower outside the ISR, as after a broker crash" },
  electLeader: { restatedBy: [], needs: "an election, as after a broker crash" },
  truncate: { restatedBy: ["followers-keep-what-their-leader-has"], needs: "a record, and a leader change" },
} satisfies ReplaceableRules

const alsoRestatedBy = (rule: ReplaceableRule, properties: readonly string[]): ReplaceableRule => ({
  ...rule,
  restatedBy: [...rule.restatedBy, ...properties],
})

const kraftQuorum: ReplaceableRule = {
  restatedBy: [
    "commits-bind-elections",
    "quorum-leaders-stay",
    "quorum-leaders-have-a-majority",
    ...availableWithMajority,
  ],
  needs: "kraft.grain: raft or voters",
}

export const replaceableKraftRules = {
  ...brokerRules,
  highWatermark: alsoRestatedBy(brokerRules.highWatermark, ["leaders-wait-for-eligible-replicas"]),
  acknowledge: alsoRestatedBy(brokerRules.acknowledge, ["eligible-replicas-are-complete"]),
  kraftVote: { ...kraftQuorum, restatedBy: ["commits-bind-elections", "resigned-leaders-are-forgotten"] },
  kraftElectionQuorum: kraftQuorum,
  kraftCommitQuorum: alsoRestatedBy(kraftQuorum, ["commits-reach-a-majority"]),
} satisfies ReplaceableRules

const zabElection = "a ZooKeeper election, as after a server crash"

const zabRules = {
  zabVote: { restatedBy: ["votes-only-improve"], needs: zabElection },
  zabElectionQuorum: {
    restatedBy: ["leaders-are-voted-for", "leaders-are-joined-when-heard", "epochs-begin-with-a-majority"],
    needs: zabElection,
  },
  zabCommitQuorum: { restatedBy: [], needs: "a write to ZooKeeper" },
} satisfies ReplaceableRules

export const replaceableZooKeeperRules = {
  ...zabRules,
  zabElectionQuorum: alsoRestatedBy(zabRules.zabElectionQuorum, ["majorities-have-a-leader"]),
  zabCommitQuorum: alsoRestatedBy(zabRules.zabCommitQuorum, ["majorities-have-a-leader"]),
} satisfies ReplaceableRules

const requestedElections = ["preferred-replicas-lead", "allowed-elections-happen"]
const availableInCluster = [...availableWithMajority, ...requestedElections, "reassignments-end"]

export const replaceableClusterRules = {
  ...brokerRules,
  ...zabRules,
  electLeader: alsoRestatedBy(brokerRules.electLeader, requestedElections),
  zabElectionQuorum: alsoRestatedBy(zabRules.zabElectionQuorum, availableInCluster),
  zabCommitQuorum: alsoRestatedBy(zabRules.zabCommitQuorum, [
    "nothing-changes-without-zookeeper",
    ...availableInCluster,
  ]),
} satisfies ReplaceableRules
