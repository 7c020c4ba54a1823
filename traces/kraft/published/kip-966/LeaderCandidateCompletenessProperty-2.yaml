# Violated: All running ISR and ELR members have all committed records. Wrong here: a broker that has lost its log stays in the ELR
# The trace has 10 steps.
# See it happen: quorate replay traces/kraft/published/kip-966/LeaderCandidateCompletenessProperty-2.yaml

format: quorate-trace/2
property: LeaderCandidateCompletenessProperty
says: "All running ISR and ELR members have all committed records. Wrong here: a broker that has lost its log stays in the ELR"
model: kraft/published/kip-966
baseline: defaults-2026
config:
  minIsr: 2
  dataLossShutdownLimit: 1
  uncleanBrokers: kept
found: { by: random, seed: 1, path: "2:0:0", runs: 31, steps: 432, shrunkFrom: 16, shortest: true }
where: { broker: 2, logEnd: 1, highWatermark: 2 }
steps:
  - action: WriteRecordToLeader # 1
    choice: { broker: 1, value: A }
    changes:
      brokers.1.log: "[] → [{epoch: 1, offset: 1, value: A}]"
      brokers.1.firstWritten: none → 1
      seen.sent: "[] → [A]"
  - action: SendFetchRequest # 2
    choice: { broker: 2, other: 1 }
    changes:
      brokers.2.fetchers.1.pendingResponse: false → true
      messages.FetchRequest 2>1: "absent → [{brokerEpoch: 2, leaderEpoch: 1, fetchOffset: 1, lastFetchedEpoch: 0…"
  - action: ReceiveFetchRequest # 3
    choice: { broker: 1, other: 2 }
    changes:
      brokers.1.replicaState.2.leo: none → 1
      brokers.1.replicaState.2.brokerEpoch: 0 → 2
      messages.FetchRequest 2>1: "− {brokerEpoch: 2, leaderEpoch: 1, fetchOffset: 1, lastFetchedEpoch: 0}"
      messages.FetchResponse 1>2: "absent → [{error: none, leaderEpoch: 1, fetchOffset: 1, divergingEpoch: none, …"
      discarded.FetchRequest 2>1 (brokerEpoch 2, leaderEpoch 1, fetchOffset 1, lastFetchedEpoch 0): absent → true
  - action: ReceiveFetchResponse # 4
    choice: { broker: 2, other: 1 }
    changes:
      brokers.2.log: "[] → [{epoch: 1, offset: 1, value: A}]"
      brokers.2.fetchers.1.partition.fetchOffset: 1 → 2
      brokers.2.fetchers.1.partition.lastFetchedEpoch: 0 → 1
      brokers.2.fetchers.1.pendingResponse: true → false
      messages.FetchResponse 1>2: "− {error: none, leaderEpoch: 1, fetchOffset: 1, divergingEpoch: none, h…"
      discarded.FetchResponse 1>2 (error –, leaderEpoch 1, fetchOffset 1, divergingEpoch –, hwm 1, records [(epoch 1, offset 1, value A)]): absent → true
  - action: SendFetchRequest # 5
    choice: { broker: 2, other: 1 }
    changes:
      brokers.2.fetchers.1.pendingResponse: false → true
      messages.FetchRequest 2>1: "+ {brokerEpoch: 2, leaderEpoch: 1, fetchOffset: 2, lastFetchedEpoch: 1}"
  - action: ReceiveFetchRequest # 6
    choice: { broker: 1, other: 2 }
    changes:
      brokers.1.hwm: 1 → 2
      brokers.1.replicaState.2.leo: 1 → 2
      messages.FetchRequest 2>1: "− {brokerEpoch: 2, leaderEpoch: 1, fetchOffset: 2, lastFetchedEpoch: 1}"
      messages.FetchResponse 1>2: "+ {error: none, leaderEpoch: 1, fetchOffset: 2, divergingEpoch: none, h…"
      discarded.FetchRequest 2>1 (brokerEpoch 2, leaderEpoch 1, fetchOffset 2, lastFetchedEpoch 1): absent → true
      seen.acked: "[] → [A]"
      seen.trueHwm: 1 → 2
      seen.consumed: "[] → [{epoch: 1, offset: 1, value: A}]"
  - action: DataLossShutdown # 7
    choice: { broker: 2, elected: null }
    changes:
      partition.isr: "[1, 2] → [1]"
      partition.elr: "[] → [2]"
      partition.partitionEpoch: 1 → 2
      metadataLog: "+ {replicas: [1, 2], isr: [1], elr: [2], lastKnownElr: [], leader: 1, l…"
      unfenced: "[1, 2] → [1]"
      brokers.2.status: RUNNING → OFFLINE_DIRTY
      brokers.2.brokerEpoch: 2 → 0
      brokers.2.incarnationId: 2 → 0
      brokers.2.registered: true → false
      brokers.2.partitionStatus: Follower → none
      brokers.2.log: "[{epoch: 1, offset: 1, value: A}] → []"
      brokers.2.fetchers.1.partition: "{fetchOffset: 2, lastFetchedEpoch: 1, delayed: false} → none"
      brokers.2.fetchers.1.pendingResponse: true → false
      messages.FetchResponse 1>2: "− {error: none, leaderEpoch: 1, fetchOffset: 2, divergingEpoch: none, h…"
      discarded.FetchResponse 1>2 (error –, leaderEpoch 1, fetchOffset 2, divergingEpoch –, hwm 2, records []): absent → true
      counters.dataLossShutdown: 0 → 1
  - action: BrokerStart # 8
    choice: { broker: 2 }
    changes:
      brokers.2.status: OFFLINE_DIRTY → STARTING
      brokers.2.incarnationId: 0 → 3
      messages.RegisterBrokerRequest 2>controller: "absent → [{brokerEpoch: 0, incarnationId: 3}]"
      counters.incarnation: 3 → 4
  - action: ReceiveBrokerRegRequest # 9
    choice: { broker: 2, nth: 0, elected: null }
    changes:
      unfenced: "[1] → [1, 2]"
      registrations.2.brokerEpoch: 2 → 3
      registrations.2.incarnationId: 2 → 3
      messages.RegisterBrokerRequest 2>controller: "[{brokerEpoch: 0, incarnationId: 3}] → []"
      messages.RegisterBrokerResponse controller>2: "absent → [{brokerEpoch: 3, incarnationId: 3, metadataOffset: 2}]"
      discarded.RegisterBrokerRequest 2>controller (brokerEpoch 0, incarnationId 3): absent → true
      counters.brokerEpoch: 2 → 3
  - action: ReceiveBrokerRegResponse # 10
    choice: { broker: 2, nth: 0 }
    changes:
      brokers.2.status: STARTING → RUNNING
      brokers.2.brokerEpoch: 0 → 3
      brokers.2.registered: false → true
      brokers.2.metadata.replicas: "[1, 2] → []"
      brokers.2.metadata.isr: "[1, 2] → []"
      brokers.2.metadata.maximalIsr: "[1, 2] → []"
      brokers.2.metadata.leader: 1 → none
      brokers.2.metadata.leaderEpoch: 1 → 0
      brokers.2.metadata.partitionEpoch: 1 → 0
      messages.RegisterBrokerResponse controller>2: "− {brokerEpoch: 3, incarnationId: 3, metadataOffset: 2}"
      discarded.RegisterBrokerResponse controller>2 (brokerEpoch 3, incarnationId 3, metadataOffset 2): absent → true
