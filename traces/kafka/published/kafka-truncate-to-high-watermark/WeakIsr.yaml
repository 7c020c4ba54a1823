# Violated: If a replica believes that it is the leader, all members of its local ISR have its records below the high watermark. Wrong here: followers truncate to their own high watermark
# The trace has 8 steps.
# See it happen: quorate replay traces/kafka/published/kafka-truncate-to-high-watermark/WeakIsr.yaml

format: quorate-trace/2
property: WeakIsr
says: "If a replica believes that it is the leader, all members of its local ISR have its records below the high watermark. Wrong here: followers truncate to their own high watermark"
model: kafka/published/kafka-truncate-to-high-watermark
baseline: defaults-2026
config:
  replicas: 2
  logSize: 1
  maxRecords: 1
  maxLeaderEpoch: 1
found: { by: random, seed: 1, path: "49:0:0", runs: 550, steps: 4240, shrunkFrom: 10, shortest: true }
where: { leader: 2, highWatermark: 1, replica: 1, offset: 0, leaderHas: { id: 0, epoch: 0 }, replicaHas: null }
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
    choice: { leaderEpoch: 0 }
    changes:
      replicas.2.leaderEpoch: -1 → 0
      replicas.2.leader: none → 2
      replicas.2.isr: "[] → [1, 2]"
  - action: LeaderWrite # 4
    choice: { leader: 2 }
    changes:
      replicas.2.log: "[] → [{id: 0, epoch: 0}]"
      nextRecordId: 0 → 1
  - action: BecomeFollowerTruncateToHighWatermark # 5
    choice: { replica: 1, leaderEpoch: 0 }
    changes:
      replicas.1.leaderEpoch: -1 → 0
      replicas.1.leader: none → 2
      replicas.1.isr: "[] → [1, 2]"
  - action: FollowerReplicate # 6
    choice: { leader: 2, follower: 1 }
    changes:
      replicas.1.log: "[] → [{id: 0, epoch: 0}]"
  - action: LeaderIncHighWatermark # 7
    choice: { leader: 2 }
    changes:
      replicas.2.highWatermark: 0 → 1
  - action: BecomeFollowerTruncateToHighWatermark # 8
    choice: { replica: 1, leaderEpoch: 1 }
    changes:
      replicas.1.log: "[{id: 0, epoch: 0}] → []"
      replicas.1.leaderEpoch: 0 → 1
      replicas.1.isr: "[1, 2] → [2]"
