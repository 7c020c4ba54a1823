# Broken: The current leader commits no record without all members of the controller's ISR and ELR. Wrong here: a leader waits only for the members of the ISR that it has requested
# by 1 step.
# See it happen: quorate replay traces/kraft/published/kip-966/ReplicationQuorumSupersetProperty.yaml

property: ReplicationQuorumSupersetProperty
says: "The current leader commits no record without all members of the controller's ISR and ELR. Wrong here: a leader waits only for the members of the ISR that it has requested"
model: kraft/published/kip-966
config:
  brokers: 2
  values: 1
  minIsr: 2
  initialIsr: 2
  noDataLossShutdownLimit: 0
  dataLossShutdownLimit: 0
  fenceBrokerLimit: 0
  leaderShrinkIsrLimit: 1
  reassignmentLimit: 0
  highWatermark: minIsr
  pendingIsr: newOnly
  uncleanBrokers: removed
  brokerEpochs: checked
  divergence: checked
  metadataRecords: all
  lastKnownElr: all
found:
  by: random
  seed: 1
  path: "0:0:0"
  runs: 1
  steps: 1
  shrunkFrom: 1
  shortest: true
where: { leader: 1, maximalIsr: [1], missing: 2 }
steps:
  # 1
  - action: SendAlterPartitionRequest
    choice: { broker: 1, slow: [2] }
    changes:
      brokers.1.metadata.maximalIsr: "[1, 2] → [1]"
      brokers.1.pendingAp.epoch: 0 → 2
      brokers.1.pendingAp.request: "none → {isr: [1], isrAndEpochs: {1: 1}, leader: 1, leaderEpoch: 1, partition…"
      messages.AlterPartitionRequest 1>controller: "absent → [{isr: [1], isrAndEpochs: {1: 1}, leader: 1, leaderEpoch: 1, partitio…"
      counters.leaderShrinkIsr: 0 → 1
