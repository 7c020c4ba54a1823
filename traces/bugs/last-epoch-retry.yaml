# last-epoch-retry: A producer that is given the last epoch of its producer id gets a fatal error if it must retry that InitProducerId.
# 1. A send fails, so the producer requests its next epoch. That is the last one that producers get, 32766 in Kafka.
# 2. The request arrives twice, as after a lost response. The second copy names the epoch before, and should get the same response.
# 3. But the coordinator first checks that an epoch is left, and throws an exception. If the producer waits for that copy, it gets UNKNOWN_SERVER_ERROR, which is fatal. No record is harmed.
# Fixed: No fix is known, because the bug is unreported. In the model, the coordinator compares the epochs before it checks whether they have run out.
#
# Violated: last-epoch-retry: A producer that is given the last epoch of its producer id gets a fatal error if it must retry that InitProducerId.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/last-epoch-retry.yaml

format: quorate-trace/2
property: no-illegal-transition
says: "last-epoch-retry: A producer that is given the last epoch of its producer id gets a fatal error if it must retry that InitProducerId."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-98 } ], recordsPerTransaction: 1, maxEpoch: 2 }
  prompt: [ answers, partitions, verification, coordinator ]
  budgets: { transactionsBegun: 1, producerStarts: 0, lateRequests: 1, failedSends: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 64, depth: 6, shortest: true }
where: { id: app, from: Empty, to: Empty, producerEpoch: 2 }
steps:
  - action: BeginTransaction # 1
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 0 → 1
      budgets.transactionsBegun: 1 → 0
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: RefuseRecord # 2
    choice: { producer: 1 }
    changes:
      producers.1.status: inTransaction → initialising
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.result: commit → abort
      producers.1.needsEpoch: false → true
      calls.producer1.request.kind: AddPartitionsToTxn → InitProducerId
      calls.producer1.request.partition: orders-0 → absent
      budgets.failedSends: 1 → 0
      history.begun.1.called: none → abort
  - action: RepeatRequest # 3
    choice: { call: producer1 }
    changes:
      calls.late1: "none → {request: {kind: InitProducerId, producer: 1, id: app, identity: {pro…"
      budgets.lateRequests: 1 → 0
  - action: HandleInitProducerId # 4
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: initialising → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.transaction: "{number: 1, writes: [], result: abort, partitions: []} → none"
      producers.1.needsEpoch: true → false
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      coordinators.0.ids.app.state.lastEpoch: none → 0
      calls.producer1: "{request: {kind: InitProducerId, producer: 1, id: app, identity: {pro… → none"
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
  - action: HandleInitProducerId # 5
    choice: { call: late1, broker: 0 }
    changes:
      calls.late1: "{request: {kind: InitProducerId, producer: 1, id: app, identity: {pro… → none"
      history.illegalTransition: "none → {id: app, from: Empty, to: Empty, producerEpoch: 2}"
