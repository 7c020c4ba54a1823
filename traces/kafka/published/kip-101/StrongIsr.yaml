# Violated: If a replica believes that it is the leader, all members of the stored ISR have its records below the high watermark. Wrong here: followers ask where their last epoch ends, and accept the response of a leader of any epoch
# The trace has 11 steps.
# See it happen: quorate replay traces/kafka/published/kip-101/StrongIsr.yaml

format: quorate-trace/2
property: StrongIsr
says: "If a replica believes that it is the leader, all members of the stored ISR have its records below the high watermark. Wrong here: followers ask where their last epoch ends, and accept the response of a leader of any epoch"
model: kafka/published/kip-101
baseline: defaults-2026
config:
  replicas: 2
found: { by: random, seed: 1, path: "542:0:0", runs: 1629, steps: 19500, shrunkFrom: 12, shortest: true }
where: { leader: 1, highWatermark: 1, replica: 2, offset: 0, leaderHas: { id: 0, epoch: 0 }, replicaHas: null }
steps:
  - action: ControllerElectLeader # 1
    choice: { replica: 1 }
    changes:
      quorum.leader: none → 1
      quorum.leaderEpoch: -1 → 0
      requests: "{} → {0: {leader: 1, isr: [1, 2]}}"
  - action: BecomeLeader # 2
    choice: { leaderEpoch: 0 }
    changes:
      replicas.1.leaderEpoch: -1 → 0
      replicas.1.leader: none → 1
      replicas.1.isr: "[] → [1, 2]"
  - action: BecomeFollowerTruncateKip101 # 3
    choice: { replica: 2, leaderEpoch: 0 }
    changes:
      replicas.2.leaderEpoch: -1 → 0
      replicas.2.leader: none → 1
      replicas.2.isr: "[] → [1, 2]"
  - action: LeaderWrite # 4
    choice: { leader: 1 }
    changes:
      replicas.1.log: "[] → [{id: 0, epoch: 0}]"
      nextRecordId: 0 → 1
  - action: FollowerReplicate # 5
    choice: { leader: 1, follower: 2 }
    changes:
      replicas.2.log: "[] → [{id: 0, epoch: 0}]"
  - action: LeaderIncHighWatermark # 6
    choice: { leader: 1 }
    changes:
      replicas.1.highWatermark: 0 → 1
  - action: ControllerElectLeader # 7
    choice: { replica: 2 }
    changes:
      quorum.leader: 1 → 2
      quorum.leaderEpoch: 0 → 1
      requests.1: "absent → {leader: 2, isr: [1, 2]}"
  - action: BecomeLeader # 8
    choice: { leaderEpoch: 1 }
    changes:
      replicas.2.leaderEpoch: 0 → 1
      replicas.2.leader: 1 → 2
  - action: LeaderWrite # 9
    choice: { leader: 2 }
    changes:
      replicas.2.log: "+ {id: 1, epoch: 1}"
      nextRecordId: 1 → 2
  - action: ControllerElectLeader # 10
    choice: { replica: 1 }
    changes:
      quorum.leader: 2 → 1
      quorum.leaderEpoch: 1 → 2
      requests.2: "absent → {leader: 1, isr: [1, 2]}"
  - action: BecomeFollowerTruncateKip101 # 11
    choice: { replica: 2, leaderEpoch: 2 }
    changes:
      replicas.2.log: "− {id: 0, epoch: 0}  − {id: 1, epoch: 1}"
      replicas.2.leaderEpoch: 1 → 2
      replicas.2.leader: 2 → 1
