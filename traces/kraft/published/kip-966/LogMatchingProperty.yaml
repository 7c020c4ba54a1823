# Violated: Two brokers have the same values up to the last record that both know to be committed. Wrong here: a leader does not compare the epochs of its log with those of a follower
# The trace has 8 steps.
# See it happen: quorate replay traces/kraft/published/kip-966/LogMatchingProperty.yaml

format: quorate-trace/2
property: LogMatchingProperty
says: "Two brokers have the same values up to the last record that both know to be committed. Wrong here: a leader does not compare the epochs of its log with those of a follower"
model: kraft/published/kip-966
baseline: defaults-2026
config:
  values: 2
  fenceBrokerLimit: 1
  divergence: ignored
found: { by: random, seed: 1, path: "22:0:0", runs: 167, steps: 3163, shrunkFrom: 11, shortest: true }
where: { brokers: [ 1, 2 ], offset: 1, values: [ A, B ] }
steps:
  - action: WriteRecordToLeader # 1
    choice: { broker: 1, value: A }
    changes:
      brokers.1.log: "[] → [{epoch: 1, offset: 1, value: A}]"
      brokers.1.firstWritten: none → 1
      seen.sent: "[] → [A]"
  - action: FenceBroker # 2
    choice: { broker: 1, elected: 2 }
    changes:
      partition.isr: "[1, 2] → [2]"
      partition.{leader,leaderEpoch,partitionEpoch}: 1 → 2
      metadataLog: "+ {replicas: [1, 2], isr: [2], elr: [], lastKnownElr: [], leader: 2, le…"
      unfenced: "[1, 2] → [2]"
      counters.fenceBroker: 0 → 1
  - action: ReceiveMetadataUpdate # 3
    choice: { broker: 1, offset: 2 }
    changes:
      brokers.1.metadataLog: "+ {replicas: [1, 2], isr: [2], elr: [], lastKnownElr: [], leader: 2, le…"
      brokers.1.metadata.isr: "[1, 2] → [2]"
      brokers.1.metadata.maximalIsr: "[1, 2] → [2]"
      brokers.1.metadata.leader: 1 → 2
      brokers.1.metadata.leaderEpoch: 1 → 2
      brokers.1.metadata.partitionEpoch: 1 → 2
      brokers.1.partitionStatus: Leader → Follower
      brokers.1.fetchers.2.partition: "none → {fetchOffset: 2, lastFetchedEpoch: 1, delayed: false}"
      brokers.1.leso: 1 → none
      brokers.1.firstWritten: 1 → none
      seen.refused: "[] → [A]"
  - action: ReceiveMetadataUpdate # 4
    choice: { broker: 2, offset: 2 }
    changes:
      brokers.2.metadataLog: "+ {replicas: [1, 2], isr: [2], elr: [], lastKnownElr: [], leader: 2, le…"
      brokers.2.metadata.isr: "[1, 2] → [2]"
      brokers.2.metadata.maximalIsr: "[1, 2] → [2]"
      brokers.2.metadata.leader: 1 → 2
      brokers.2.metadata.leaderEpoch: 1 → 2
      brokers.2.metadata.partitionEpoch: 1 → 2
      brokers.2.partitionStatus: Follower → Leader
      brokers.2.fetchers.1.partition: "{fetchOffset: 1, lastFetchedEpoch: 0, delayed: false} → none"
      brokers.2.leso: none → 1
  - action: SendFetchRequest # 5
    choice: { broker: 1, other: 2 }
    changes:
      brokers.1.fetchers.2.pendingResponse: false → true
      messages.FetchRequest 1>2: "absent → [{brokerEpoch: 1, leaderEpoch: 2, fetchOffset: 2, lastFetchedEpoch: 1…"
  - action: WriteRecordToLeader # 6
    choice: { broker: 2, value: B }
    changes:
      brokers.2.log: "[] → [{epoch: 2, offset: 1, value: B}]"
      brokers.2.firstWritten: none → 1
      seen.sent: "[A] → [A, B]"
  - action: ReceiveFetchRequest # 7
    choice: { broker: 2, other: 1 }
    changes:
      brokers.2.hwm: 1 → 2
      brokers.2.replicaState.1.leo: none → 2
      brokers.2.replicaState.1.brokerEpoch: 0 → 1
      messages.FetchRequest 1>2: "− {brokerEpoch: 1, leaderEpoch: 2, fetchOffset: 2, lastFetchedEpoch: 1}"
      messages.FetchResponse 2>1: "absent → [{error: none, leaderEpoch: 2, fetchOffset: 2, divergingEpoch: none, …"
      discarded.FetchRequest 1>2 (brokerEpoch 1, leaderEpoch 2, fetchOffset 2, lastFetchedEpoch 1): absent → true
      seen.acked: "[] → [B]"
      seen.trueHwm: 1 → 2
      seen.consumed: "[] → [{epoch: 2, offset: 1, value: B}]"
  - action: ReceiveFetchResponse # 8
    choice: { broker: 1, other: 2 }
    changes:
      brokers.1.hwm: 1 → 2
      brokers.1.fetchers.2.pendingResponse: true → false
      messages.FetchResponse 2>1: "− {error: none, leaderEpoch: 2, fetchOffset: 2, divergingEpoch: none, h…"
      discarded.FetchResponse 2>1 (error –, leaderEpoch 2, fetchOffset 2, divergingEpoch –, hwm 2, records []): absent → true
