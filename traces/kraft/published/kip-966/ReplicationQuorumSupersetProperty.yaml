# Violated: The current leader commits no record without all members of the controller's ISR and ELR. Wrong here: a leader waits only for the members of the ISR that it has requested
# The trace has 1 step.
# See it happen: quorate replay traces/kraft/published/kip-966/ReplicationQuorumSupersetProperty.yaml

format: quorate-trace/2
property: ReplicationQuorumSupersetProperty
says: "The current leader commits no record without all members of the controller's ISR and ELR. Wrong here: a leader waits only for the members of the ISR that it has requested"
model: kraft/published/kip-966
baseline: defaults-2026
config:
  minIsr: 2
  leaderShrinkIsrLimit: 1
  pendingIsr: newOnly
found: { by: random, seed: 1, path: "0:0:0", runs: 1, steps: 1, shrunkFrom: 1, shortest: true }
where: { leader: 1, maximalIsr: [ 1 ], missing: 2 }
steps:
  - action: SendAlterPartitionRequest # 1
    choice: { broker: 1, slow: [ 2 ] }
    changes:
      brokers.1.metadata.maximalIsr: "[1, 2] → [1]"
      brokers.1.pendingAp.epoch: 0 → 2
      brokers.1.pendingAp.request: "none → {isr: [1], isrAndEpochs: {1: 1}, leader: 1, leaderEpoch: 1, partition…"
      messages.AlterPartitionRequest 1>controller: "absent → [{isr: [1], isrAndEpochs: {1: 1}, leader: 1, leaderEpoch: 1, partitio…"
      counters.leaderShrinkIsr: 0 → 1
