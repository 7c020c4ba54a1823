# Violated: All running ISR and ELR members have all committed records. Wrong here: a leader raises its high watermark while its ISR is too small
# The trace has 3 steps.
# See it happen: quorate replay traces/kraft/published/kip-966/LeaderCandidateCompletenessProperty.yaml

format: quorate-trace/2
property: LeaderCandidateCompletenessProperty
says: "All running ISR and ELR members have all committed records. Wrong here: a leader raises its high watermark while its ISR is too small"
model: kraft/published/kip-966
baseline: defaults-2026
config:
  minIsr: 2
  fenceBrokerLimit: 1
  highWatermark: anyIsr
found: { by: random, seed: 1, path: "34:0:0", runs: 99, steps: 1228, shrunkFrom: 9, shortest: true }
where: { broker: 2, logEnd: 1, highWatermark: 2 }
steps:
  - action: WriteRecordToLeader # 1
    choice: { broker: 1, value: A }
    changes:
      brokers.1.log: "[] → [{epoch: 1, offset: 1, value: A}]"
      brokers.1.firstWritten: none → 1
      seen.sent: "[] → [A]"
  - action: FenceBroker # 2
    choice: { broker: 2, elected: null }
    changes:
      partition.isr: "[1, 2] → [1]"
      partition.elr: "[] → [2]"
      partition.partitionEpoch: 1 → 2
      metadataLog: "+ {replicas: [1, 2], isr: [1], elr: [2], lastKnownElr: [], leader: 1, l…"
      unfenced: "[1, 2] → [1]"
      counters.fenceBroker: 0 → 1
  - action: ReceiveMetadataUpdate # 3
    choice: { broker: 1, offset: 2 }
    changes:
      brokers.1.metadataLog: "+ {replicas: [1, 2], isr: [1], elr: [2], lastKnownElr: [], leader: 1, l…"
      brokers.1.metadata.isr: "[1, 2] → [1]"
      brokers.1.metadata.maximalIsr: "[1, 2] → [1]"
      brokers.1.metadata.partitionEpoch: 1 → 2
      brokers.1.hwm: 1 → 2
      seen.acked: "[] → [A]"
      seen.trueHwm: 1 → 2
      seen.consumed: "[] → [{epoch: 1, offset: 1, value: A}]"
