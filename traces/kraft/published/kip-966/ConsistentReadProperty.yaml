# Violated: The current leader has every record that a consumer has read, at the same offset. Wrong here: a leader waits only for the members of the ISR that it has requested
# The trace has 6 steps.
# See it happen: quorate replay traces/kraft/published/kip-966/ConsistentReadProperty.yaml

format: quorate-trace/2
property: ConsistentReadProperty
says: "The current leader has every record that a consumer has read, at the same offset. Wrong here: a leader waits only for the members of the ISR that it has requested"
model: kraft/published/kip-966
baseline: defaults-2026
config:
  minIsr: 2
  fenceBrokerLimit: 1
  leaderShrinkIsrLimit: 1
  pendingIsr: newOnly
found: { by: random, seed: 1, path: "192:0:0", runs: 693, steps: 13175, shrunkFrom: 8, shortest: true }
where: { leader: 2, offset: 1, read: A }
steps:
  - action: SendFetchRequest # 1
    choice: { broker: 2, other: 1 }
    changes:
      brokers.2.fetchers.1.pendingResponse: false → true
      messages.FetchRequest 2>1: "absent → [{brokerEpoch: 2, leaderEpoch: 1, fetchOffset: 1, lastFetchedEpoch: 0…"
  - action: WriteRecordToLeader # 2
    choice: { broker: 1, value: A }
    changes:
      brokers.1.log: "[] → [{epoch: 1, offset: 1, value: A}]"
      brokers.1.firstWritten: none → 1
      seen.sent: "[] → [A]"
  - action: SendAlterPartitionRequest # 3
    choice: { broker: 1, slow: [ 2 ] }
    changes:
      brokers.1.metadata.maximalIsr: "[1, 2] → [1]"
      brokers.1.pendingAp.epoch: 0 → 2
      brokers.1.pendingAp.request: "none → {isr: [1], isrAndEpochs: {1: 1}, leader: 1, leaderEpoch: 1, partition…"
      messages.AlterPartitionRequest 1>controller: "absent → [{isr: [1], isrAndEpochs: {1: 1}, leader: 1, leaderEpoch: 1, partitio…"
      counters.leaderShrinkIsr: 0 → 1
  - action: ReceiveFetchRequest # 4
    choice: { broker: 1, other: 2 }
    changes:
      brokers.1.hwm: 1 → 2
      brokers.1.replicaState.2.leo: none → 1
      brokers.1.replicaState.2.brokerEpoch: 0 → 2
      messages.FetchRequest 2>1: "− {brokerEpoch: 2, leaderEpoch: 1, fetchOffset: 1, lastFetchedEpoch: 0}"
      messages.FetchResponse 1>2: "absent → [{error: none, leaderEpoch: 1, fetchOffset: 1, divergingEpoch: none, …"
      discarded.FetchRequest 2>1 (brokerEpoch 2, leaderEpoch 1, fetchOffset 1, lastFetchedEpoch 0): absent → true
      seen.acked: "[] → [A]"
      seen.trueHwm: 1 → 2
      seen.consumed: "[] → [{epoch: 1, offset: 1, value: A}]"
  - action: FenceBroker # 5
    choice: { broker: 1, elected: 2 }
    changes:
      partition.isr: "[1, 2] → [2]"
      partition.elr: "[] → [1]"
      partition.{leader,leaderEpoch,partitionEpoch}: 1 → 2
      metadataLog: "+ {replicas: [1, 2], isr: [2], elr: [1], lastKnownElr: [], leader: 2, l…"
      unfenced: "[1, 2] → [2]"
      counters.fenceBroker: 0 → 1
  - action: ReceiveMetadataUpdate # 6
    choice: { broker: 2, offset: 2 }
    changes:
      brokers.2.metadataLog: "+ {replicas: [1, 2], isr: [2], elr: [1], lastKnownElr: [], leader: 2, l…"
      brokers.2.metadata.isr: "[1, 2] → [2]"
      brokers.2.metadata.maximalIsr: "[1, 2] → [2]"
      brokers.2.metadata.leader: 1 → 2
      brokers.2.metadata.leaderEpoch: 1 → 2
      brokers.2.metadata.partitionEpoch: 1 → 2
      brokers.2.partitionStatus: Follower → Leader
      brokers.2.fetchers.1.partition: "{fetchOffset: 1, lastFetchedEpoch: 0, delayed: false} → none"
      brokers.2.leso: none → 1
