# Violated: If a replica believes that it is the leader, all members of the stored ISR have its records below the high watermark. Wrong here: followers truncate to their own high watermark
# The trace has 9 steps.
# See it happen: quorate replay traces/kafka/published/kafka-truncate-to-high-watermark/StrongIsr.yaml

format: quorate-trace/2
property: StrongIsr
says: "If a replica believes that it is the leader, all members of the stored ISR have its records below the high watermark. Wrong here: followers truncate to their own high watermark"
model: kafka/published/kafka-truncate-to-high-watermark
baseline: defaults-2026
config:
  replicas: 2
  logSize: 1
  maxRecords: 1
  maxLeaderEpoch: 1
found: { by: random, seed: 1, path: "49:0:0", runs: 550, steps: 4240, shrunkFrom: 10, shortest: true }
where: { leader: 2, highWatermark: 1, replica: 1, offset: 0, leaderHas: { id: 0, epoch: 1 }, replicaHas: null }
steps:
  - action: ControllerElectLeader # 1
    choice: { replica: 2 }
    changes:
      quorum.leader: none → 2
      quorum.leaderEpoch: -1 → 0
      requests: "{} → {0: {leader: 2, isr: [1, 2]}}"
  - action: ControllerShrinkIsr # 2
    choice: { replica: 1 }
    changes:
      quorum.isr: "[1, 2] → [2]"
      quorum.leaderEpoch: 0 → 1
      requests.1: "absent → {leader: 2, isr: [2]}"
  - action: BecomeLeader # 3
    choice: { leaderEpoch: 1 }
    changes:
      replicas.2.leaderEpoch: -1 → 1
      replicas.2.leader: none → 2
      replicas.2.isr: "[] → [2]"
  - action: LeaderWrite # 4
    choice: { leader: 2 }
    changes:
      replicas.2.log: "[] → [{id: 0, epoch: 1}]"
      nextRecordId: 0 → 1
  - action: BecomeFollowerTruncateToHighWatermark # 5
    choice: { replica: 1, leaderEpoch: 0 }
    changes:
      replicas.1.leaderEpoch: -1 → 0
      replicas.1.leader: none → 2
      replicas.1.isr: "[] → [1, 2]"
  - action: LeaderExpandIsr # 6
    choice: { leader: 2, follower: 1 }
    changes:
      replicas.2.isr: "[2] → [1, 2]"
      quorum.isr: "[2] → [1, 2]"
  - action: FollowerReplicate # 7
    choice: { leader: 2, follower: 1 }
    changes:
      replicas.1.log: "[] → [{id: 0, epoch: 1}]"
  - action: LeaderIncHighWatermark # 8
    choice: { leader: 2 }
    changes:
      replicas.2.highWatermark: 0 → 1
  - action: BecomeFollowerTruncateToHighWatermark # 9
    choice: { replica: 1, leaderEpoch: 1 }
    changes:
      replicas.1.log: "[{id: 0, epoch: 1}] → []"
      replicas.1.leaderEpoch: 0 → 1
      replicas.1.isr: "[1, 2] → [2]"
