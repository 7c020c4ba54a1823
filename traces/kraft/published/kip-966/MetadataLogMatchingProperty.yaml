# Violated: Every broker's metadata log is a prefix of the controller's. Wrong here: a broker that reads several metadata records at once keeps only the last one
# The trace has 3 steps.
# See it happen: quorate replay traces/kraft/published/kip-966/MetadataLogMatchingProperty.yaml

format: quorate-trace/2
property: MetadataLogMatchingProperty
says: "Every broker's metadata log is a prefix of the controller's. Wrong here: a broker that reads several metadata records at once keeps only the last one"
model: kraft/published/kip-966
baseline: defaults-2026
config:
  minIsr: 2
  fenceBrokerLimit: 2
  metadataRecords: last
found: { by: random, seed: 1, path: "3:0:0", runs: 21, steps: 259, shrunkFrom: 10, shortest: true }
where: { broker: 1, offset: 2 }
steps:
  - action: FenceBroker # 1
    choice: { broker: 1, elected: 2 }
    changes:
      partition.isr: "[1, 2] → [2]"
      partition.elr: "[] → [1]"
      partition.{leader,leaderEpoch,partitionEpoch}: 1 → 2
      metadataLog: "+ {replicas: [1, 2], isr: [2], elr: [1], lastKnownElr: [], leader: 2, l…"
      unfenced: "[1, 2] → [2]"
      counters.fenceBroker: 0 → 1
  - action: FenceBroker # 2
    choice: { broker: 2, elected: null }
    changes:
      partition.isr: "[2] → []"
      partition.elr: "[1] → [1, 2]"
      partition.leader: 2 → none
      partition.{leaderEpoch,partitionEpoch}: 2 → 3
      metadataLog: "+ {replicas: [1, 2], isr: [], elr: [1, 2], lastKnownElr: [], leader: no…"
      unfenced: "[2] → []"
      counters.fenceBroker: 1 → 2
  - action: ReceiveMetadataUpdate # 3
    choice: { broker: 1, offset: 3 }
    changes:
      brokers.1.metadataLog: "+ {replicas: [1, 2], isr: [], elr: [1, 2], lastKnownElr: [], leader: no…"
      brokers.1.metadata.isr: "[1, 2] → []"
      brokers.1.metadata.maximalIsr: "[1, 2] → []"
      brokers.1.metadata.leader: 1 → none
      brokers.1.metadata.leaderEpoch: 1 → 3
      brokers.1.metadata.partitionEpoch: 1 → 3
      brokers.1.partitionStatus: Leader → none
      brokers.1.leso: 1 → none
