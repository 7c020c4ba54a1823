# Violated: If a replica believes that it is the leader, all members of the stored ISR have its records below the high watermark. Wrong here: followers truncate to the last record that they share with a leader of any epoch
# The trace has 10 steps.
# See it happen: quorate replay traces/kafka/published/kip-279/StrongIsr.yaml

format: quorate-trace/2
property: StrongIsr
says: "If a replica believes that it is the leader, all members of the stored ISR have its records below the high watermark. Wrong here: followers truncate to the last record that they share with a leader of any epoch"
model: kafka/published/kip-279
baseline: defaults-2026
config:
  logSize: 1
  maxRecords: 1
found: { by: random, seed: 1, path: "1075:0:0", runs: 3228, steps: 42238, shrunkFrom: 12, shortest: true }
where: { leader: 2, highWatermark: 1, replica: 1, offset: 0, leaderHas: { id: 0, epoch: 2 }, replicaHas: null }
steps:
  - action: ControllerElectLeader # 1
    choice: { replica: 2 }
    changes:
      quorum.leader: none → 2
      quorum.leaderEpoch: -1 → 0
      requests: "{} → {0: {leader: 2, isr: [1, 2, 3]}}"
  - action: ControllerElectLeader # 2
    choice: { replica: 3 }
    changes:
      quorum.leader: 2 → 3
      quorum.leaderEpoch: 0 → 1
      requests.1: "absent → {leader: 3, isr: [1, 2, 3]}"
  - action: ControllerElectLeader # 3
    choice: { replica: 2 }
    changes:
      quorum.leader: 3 → 2
      quorum.leaderEpoch: 1 → 2
      requests.2: "absent → {leader: 2, isr: [1, 2, 3]}"
  - action: BecomeLeader # 4
    choice: { leaderEpoch: 2 }
    changes:
      replicas.2.leaderEpoch: -1 → 2
      replicas.2.leader: none → 2
      replicas.2.isr: "[] → [1, 2, 3]"
  - action: LeaderWrite # 5
    choice: { leader: 2 }
    changes:
      replicas.2.log: "[] → [{id: 0, epoch: 2}]"
      nextRecordId: 0 → 1
  - action: LeaderShrinkIsr # 6
    choice: { leader: 2, follower: 3 }
    changes:
      replicas.2.isr: "[1, 2, 3] → [1, 2]"
      quorum.isr: "[1, 2, 3] → [1, 2]"
  - action: BecomeFollowerTruncateKip279 # 7
    choice: { replica: 1, leaderEpoch: 0 }
    changes:
      replicas.1.leaderEpoch: -1 → 0
      replicas.1.leader: none → 2
      replicas.1.isr: "[] → [1, 2, 3]"
  - action: FollowerReplicate # 8
    choice: { leader: 2, follower: 1 }
    changes:
      replicas.1.log: "[] → [{id: 0, epoch: 2}]"
  - action: LeaderIncHighWatermark # 9
    choice: { leader: 2 }
    changes:
      replicas.2.highWatermark: 0 → 1
  - action: BecomeFollowerTruncateKip279 # 10
    choice: { replica: 1, leaderEpoch: 1 }
    changes:
      replicas.1.log: "[{id: 0, epoch: 2}] → []"
      replicas.1.leaderEpoch: 0 → 1
      replicas.1.leader: 2 → 3
