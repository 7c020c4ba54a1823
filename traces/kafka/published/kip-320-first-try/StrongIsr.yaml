# Violated: If a replica believes that it is the leader, all members of the stored ISR have its records below the high watermark. Wrong here: followers truncate when a fetch shows that the logs have diverged, and leaders count followers of any epoch
# The trace has 12 steps.
# See it happen: quorate replay traces/kafka/published/kip-320-first-try/StrongIsr.yaml

format: quorate-trace/2
property: StrongIsr
says: "If a replica believes that it is the leader, all members of the stored ISR have its records below the high watermark. Wrong here: followers truncate when a fetch shows that the logs have diverged, and leaders count followers of any epoch"
model: kafka/published/kip-320-first-try
baseline: defaults-2026
config:
  logSize: 1
  maxRecords: 1
found: { by: random, seed: 1, path: "2928:0:0", runs: 8787, steps: 117636, shrunkFrom: 13, searchedTo: 10 }
where: { leader: 1, highWatermark: 1, replica: 2, offset: 0, leaderHas: { id: 0, epoch: 2 }, replicaHas: null }
steps:
  - action: ControllerElectLeader # 1
    choice: { replica: 1 }
    changes:
      quorum.leader: none → 1
      quorum.leaderEpoch: -1 → 0
      requests: "{} → {0: {leader: 1, isr: [1, 2, 3]}}"
  - action: ControllerElectLeader # 2
    choice: { replica: 3 }
    changes:
      quorum.leader: 1 → 3
      quorum.leaderEpoch: 0 → 1
      requests.1: "absent → {leader: 3, isr: [1, 2, 3]}"
  - action: ControllerElectLeader # 3
    choice: { replica: 1 }
    changes:
      quorum.leader: 3 → 1
      quorum.leaderEpoch: 1 → 2
      requests.2: "absent → {leader: 1, isr: [1, 2, 3]}"
  - action: BecomeLeader # 4
    choice: { leaderEpoch: 1 }
    changes:
      replicas.3.leaderEpoch: -1 → 1
      replicas.3.leader: none → 3
      replicas.3.isr: "[] → [1, 2, 3]"
  - action: BecomeLeader # 5
    choice: { leaderEpoch: 2 }
    changes:
      replicas.1.leaderEpoch: -1 → 2
      replicas.1.leader: none → 1
      replicas.1.isr: "[] → [1, 2, 3]"
  - action: LeaderWrite # 6
    choice: { leader: 1 }
    changes:
      replicas.1.log: "[] → [{id: 0, epoch: 2}]"
      nextRecordId: 0 → 1
  - action: LeaderShrinkIsrBetterFencing # 7
    choice: { leader: 1, follower: 3 }
    changes:
      replicas.1.isr: "[1, 2, 3] → [1, 2]"
      quorum.isr: "[1, 2, 3] → [1, 2]"
  - action: BecomeFollower # 8
    choice: { replica: 2, leaderEpoch: 0 }
    changes:
      replicas.2.leaderEpoch: -1 → 0
      replicas.2.leader: none → 1
      replicas.2.isr: "[] → [1, 2, 3]"
  - action: FollowerFetch # 9
    choice: { leader: 1, follower: 2 }
    changes:
      replicas.2.log: "[] → [{id: 0, epoch: 2}]"
  - action: ImprovedLeaderIncHighWatermark # 10
    choice: { leader: 1 }
    changes:
      replicas.1.highWatermark: 0 → 1
  - action: BecomeFollower # 11
    choice: { replica: 2, leaderEpoch: 1 }
    changes:
      replicas.2.leaderEpoch: 0 → 1
      replicas.2.leader: 1 → 3
  - action: FollowerTruncate # 12
    choice: { leader: 3, follower: 2 }
    changes:
      replicas.2.log: "[{id: 0, epoch: 2}] → []"
