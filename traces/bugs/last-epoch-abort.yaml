# last-epoch-abort: Without KIP-890, a transaction in the last producer epoch stays open if the coordinator fails to write its own abort.
# 1. A transaction times out in the last epoch that producers get, 32766 in Kafka. The coordinator bumps the epoch in memory, and its write of the abort times out.
# 2. Each further attempt finds the maximum epoch, and throws an exception.
# Fixed: An abort in the maximum epoch succeeds. That came with the fix of KAFKA-20090, which is about KIP-890.
#
# Violated: last-epoch-abort: Without KIP-890, a transaction in the last producer epoch stays open if the coordinator fails to write its own abort.
# The trace has 8 steps, and 3 after faults stop.
# See it happen: quorate replay traces/bugs/last-epoch-abort.yaml

format: quorate-trace/2
property: transactions-end
says: "last-epoch-abort: Without KIP-890, a transaction in the last producer epoch stays open if the coordinator fails to write its own abort."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-98 }, { protocol: KIP-98 } ], recordsPerTransaction: 1, maxEpoch: 2,
    version: KIP-98, abortAtMaxEpoch: fails }
  prompt: [ answers, partitions, verification ]
  budgets: { transactionsBegun: 1, transactionTimeouts: 1, stateWriteTimeouts: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 339, depth: 9, shortest: true }
where: { what: an unfinished id, id: app, status: Ongoing }
steps:
  - action: StartProducer # 1
    choice: { producer: 2 }
    changes:
      producers.2.status: '"absent" → initialising'
      calls.producer2: "none → {request: {kind: InitProducerId, producer: 2, id: app, identity: none…"
      budgets.producerStarts: 1 → 0
  - action: HandleInitProducerId # 2
    choice: { call: producer2, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 1, status: Empty, partitions: […"
      calls.producer2.atCoordinator: none → 0
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: CommitStateRecord # 3
    choice: { partition: __transaction_state-0 }
    changes:
      producers.2.status: initialising → ready
      producers.2.identity: "none → {producerId: 1, producerEpoch: 1}"
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 1, status: Empty, partitions: [… → none"
      calls.producer2: "{request: {kind: InitProducerId, producer: 2, id: app, identity: none… → none"
      logs.__transaction_state-0.highWatermark: 1 → 2
      history.initialised.app: "[1] → [1, 2]"
      history.identities.2: "absent → [{producerId: 1, producerEpoch: 1}]"
  - action: BeginTransaction # 4
    choice: { producer: 2, partitions: [ orders-0 ], result: commit }
    changes:
      producers.2.status: ready → inTransaction
      producers.2.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer2: "none → {request: {kind: AddPartitionsToTxn, producer: 2, id: app, identity: …"
      issued.transactions: 0 → 1
      budgets.transactionsBegun: 1 → 0
      history.begun.1: "absent → {producer: 2, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: HandleAddPartitions # 5
    choice: { call: producer2, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 1, status: Ongoing, partitions:…"
      calls.producer2.atCoordinator: none → 0
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: CommitStateRecord # 6
    choice: { partition: __transaction_state-0 }
    changes:
      producers.2.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 1, status: Ongoing, partitions:… → none"
      calls.producer2.request.kind: AddPartitionsToTxn → Produce
      calls.producer2.request.identity: "{producerId: 1, producerEpoch: 1} → absent"
      calls.producer2.request.written: "absent → {kind: record, value: 1, producerId: 1, producerEpoch: 1, sequence: 0…"
      calls.producer2.request.protocol: absent → KIP-98
      calls.producer2.atCoordinator: 0 → none
      logs.__transaction_state-0.highWatermark: 2 → 3
  - action: TimeOutTransaction # 7
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.state.producerEpoch: 1 → 2
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 2, status: PrepareAbort, partit…"
      coordinators.0.ids.app.isFencing: absent → true
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      budgets.transactionTimeouts: 1 → 0
  - action: TimeOutStateWrite # 8
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 2, status: PrepareAbort, partit… → none"
      budgets.stateWriteTimeouts: 1 → 0
healing:
  - action: CommitStateRecord # 1
    choice: { partition: __transaction_state-0 }
    changes:
      logs.__transaction_state-0.highWatermark: 3 → 4
  - action: ReceiveRecord # 2
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.2.transaction.result: commit → abort
      producers.2.needsEpoch: false → true
      calls.producer2.request.kind: Produce → EndTxn
      calls.producer2.request.partition: orders-0 → absent
      calls.producer2.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 1, sequence: 0… → absent"
      calls.producer2.request.identity: "absent → {producerId: 1, producerEpoch: 1}"
      calls.producer2.request.result: absent → abort
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-98, pr…"
      history.begun.1.called: none → abort
      history.producerErrors: "{} → {2: INVALID_PRODUCER_EPOCH}"
  - action: HandleEndTxn # 3
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.status: inTransaction → failed
      producers.2.identity: "{producerId: 1, producerEpoch: 1} → none"
      producers.2.transaction: "{number: 1, writes: [], result: abort, partitions: [orders-0]} → none"
      producers.2.needsEpoch: true → false
      calls.producer2: "{request: {kind: EndTxn, producer: 2, id: app, identity: {producerId:… → none"
      history.producerErrors.2: INVALID_PRODUCER_EPOCH → PRODUCER_FENCED
