# Violated: If no replica can be elected, the controller knows as many former ELR members as the minimum ISR requires. Wrong here: the controller remembers only the replica that has left the ELR last
# The trace has 6 steps.
# See it happen: quorate replay traces/kraft/published/kip-966/MinIsrRecoveryQuorum.yaml

format: quorate-trace/2
property: MinIsrRecoveryQuorum
says: "If no replica can be elected, the controller knows as many former ELR members as the minimum ISR requires. Wrong here: the controller remembers only the replica that has left the ELR last"
model: kraft/published/kip-966
baseline: defaults-2026
config:
  minIsr: 2
  noDataLossShutdownLimit: 2
  lastKnownElr: latest
found: { by: random, seed: 1, path: "5:0:0", runs: 82, steps: 1482, shrunkFrom: 14, shortest: true }
where: { lastKnownElr: [ 1 ], minIsr: 2 }
steps:
  - action: NoDataLossShutdown # 1
    choice: { broker: 2, elected: null, isClean: false }
    changes:
      partition.isr: "[1, 2] → [1]"
      partition.elr: "[] → [2]"
      partition.partitionEpoch: 1 → 2
      metadataLog: "+ {replicas: [1, 2], isr: [1], elr: [2], lastKnownElr: [], leader: 1, l…"
      unfenced: "[1, 2] → [1]"
      brokers.2.status: RUNNING → OFFLINE_CLEAN
      brokers.2.brokerEpoch: 2 → 0
      brokers.2.incarnationId: 2 → 0
      brokers.2.registered: true → false
      brokers.2.partitionStatus: Follower → none
      brokers.2.fetchers.1.partition: "{fetchOffset: 1, lastFetchedEpoch: 0, delayed: false} → none"
      counters.noDataLossShutdown: 0 → 1
  - action: BrokerStart # 2
    choice: { broker: 2 }
    changes:
      brokers.2.status: OFFLINE_CLEAN → STARTING
      brokers.2.incarnationId: 0 → 3
      messages.RegisterBrokerRequest 2>controller: "absent → [{brokerEpoch: 0, incarnationId: 3}]"
      counters.incarnation: 3 → 4
  - action: ReceiveBrokerRegRequest # 3
    choice: { broker: 2, nth: 0, elected: null }
    changes:
      partition.elr: "[2] → []"
      partition.lastKnownElr: "[] → [2]"
      partition.partitionEpoch: 2 → 3
      metadataLog: "+ {replicas: [1, 2], isr: [1], elr: [], lastKnownElr: [2], leader: 1, l…"
      unfenced: "[1] → [1, 2]"
      registrations.2.brokerEpoch: 2 → 3
      registrations.2.incarnationId: 2 → 3
      messages.RegisterBrokerRequest 2>controller: "[{brokerEpoch: 0, incarnationId: 3}] → []"
      messages.RegisterBrokerResponse controller>2: "absent → [{brokerEpoch: 3, incarnationId: 3, metadataOffset: 2}]"
      discarded.RegisterBrokerRequest 2>controller (brokerEpoch 0, incarnationId 3): absent → true
      counters.brokerEpoch: 2 → 3
  - action: NoDataLossShutdown # 4
    choice: { broker: 1, elected: null, isClean: false }
    changes:
      partition.isr: "[1] → []"
      partition.elr: "[] → [1]"
      partition.lastKnownElr: "[2] → []"
      partition.leader: 1 → none
      partition.leaderEpoch: 1 → 2
      partition.partitionEpoch: 3 → 4
      metadataLog: "+ {replicas: [1, 2], isr: [], elr: [1], lastKnownElr: [], leader: none,…"
      unfenced: "[1, 2] → [2]"
      brokers.1.status: RUNNING → OFFLINE_CLEAN
      brokers.1.brokerEpoch: 1 → 0
      brokers.1.incarnationId: 1 → 0
      brokers.1.registered: true → false
      brokers.1.partitionStatus: Leader → none
      counters.noDataLossShutdown: 1 → 2
  - action: BrokerStart # 5
    choice: { broker: 1 }
    changes:
      brokers.1.status: OFFLINE_CLEAN → STARTING
      brokers.1.incarnationId: 0 → 4
      messages.RegisterBrokerRequest 1>controller: "absent → [{brokerEpoch: 0, incarnationId: 4}]"
      counters.incarnation: 4 → 5
  - action: ReceiveBrokerRegRequest # 6
    choice: { broker: 1, nth: 0, elected: null }
    changes:
      partition.elr: "[1] → []"
      partition.lastKnownElr: "[] → [1]"
      partition.partitionEpoch: 4 → 5
      metadataLog: "+ {replicas: [1, 2], isr: [], elr: [], lastKnownElr: [1], leader: none,…"
      unfenced: "[2] → [1, 2]"
      registrations.1.brokerEpoch: 1 → 4
      registrations.1.incarnationId: 1 → 4
      messages.RegisterBrokerRequest 1>controller: "[{brokerEpoch: 0, incarnationId: 4}] → []"
      messages.RegisterBrokerResponse controller>1: "absent → [{brokerEpoch: 4, incarnationId: 4, metadataOffset: 4}]"
      discarded.RegisterBrokerRequest 1>controller (brokerEpoch 0, incarnationId 4): absent → true
      counters.brokerEpoch: 3 → 4
