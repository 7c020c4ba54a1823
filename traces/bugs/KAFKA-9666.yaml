# KAFKA-9666: Each failed attempt to fence a producer bumps its epoch, until no epoch is left and the transaction cannot be aborted.
# 1. A new producer starts while a transaction is open. The coordinator bumps the epoch in memory, and fails to write the abort.
# 2. Each further attempt, for a retry of InitProducerId or after a timeout, bumps the epoch again, until it is the largest one.
# 3. The log takes writes again, but every further abort throws an exception. No producer can start, and the transaction stays open.
# Fixed: The coordinator notes that its abort has failed, and does not bump the epoch in the next attempt.
#
# Violated: KAFKA-9666: Each failed attempt to fence a producer bumps its epoch, until no epoch is left and the transaction cannot be aborted.
# The trace has 8 steps, and 3 after faults stop.
# See it happen: quorate replay traces/bugs/KAFKA-9666.yaml

format: quorate-trace/2
property: transactions-end
says: "KAFKA-9666: Each failed attempt to fence a producer bumps its epoch, until no epoch is left and the transaction cannot be aborted."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { recordsPerTransaction: 1, maxEpoch: 2, version: KIP-98, failedFencing: raisesAgain,
    abortAtMaxEpoch: fails }
  prompt: [ partitions, coordinator, verification ]
  budgets: { transactionsBegun: 1, stateWriteTimeouts: 2, coordinatorChanges: 0 }
found: { by: exhaustive, states: 234, depth: 9, shortest: true }
where: { what: an unfinished id, id: app, status: Ongoing }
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
  - action: HandleAddPartitions # 2
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 0, status: Ongoing, partitions:…"
      calls.producer1.atCoordinator: none → 0
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ApplyTransactionState # 3
    choice: { broker: 0, id: app }
    changes:
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 0, status: Ongoing, partitions:… → none"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0…"
      calls.producer1.request.protocol: absent → KIP-98
      calls.producer1.atCoordinator: 0 → none
  - action: StartProducer # 4
    choice: { producer: 2 }
    changes:
      producers.2.status: '"absent" → initialising'
      calls.producer2: "none → {request: {kind: InitProducerId, producer: 2, id: app, identity: none…"
      budgets.producerStarts: 1 → 0
  - action: HandleInitProducerId # 5
    choice: { call: producer2, broker: 0 }
    changes:
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 1, status: PrepareAbort, partit…"
      coordinators.0.ids.app.isFencing: absent → true
      calls.producer2.atCoordinator: none → 0
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: TimeOutStateWrite # 6
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 1, status: PrepareAbort, partit… → none"
      calls.producer2.atCoordinator: 0 → none
      budgets.stateWriteTimeouts: 2 → 1
  - action: AbortAbandonedTransaction # 7
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.state.producerEpoch: 1 → 2
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 2, status: PrepareAbort, partit…"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: TimeOutStateWrite # 8
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 2, status: PrepareAbort, partit… → none"
      budgets.stateWriteTimeouts: 1 → 0
healing:
  - action: HandleInitProducerId # 1
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.status: initialising → failed
      calls.producer2: "{request: {kind: InitProducerId, producer: 2, id: app, identity: none… → none"
      history.illegalTransition: "none → {id: app, from: Ongoing, to: PrepareAbort, producerEpoch: 3}"
      history.producerErrors: "{} → {2: UNKNOWN_SERVER_ERROR}"
  - action: ReceiveRecord # 2
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.result: commit → abort
      producers.1.needsEpoch: false → true
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → abort
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-98, pr…"
      history.begun.1.called: none → abort
      history.producerErrors.1: absent → INVALID_PRODUCER_EPOCH
  - action: HandleEndTxn # 3
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → failed
      producers.1.identity: "{producerId: 1, producerEpoch: 0} → none"
      producers.1.transaction: "{number: 1, writes: [], result: abort, partitions: [orders-0]} → none"
      producers.1.needsEpoch: true → false
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      history.producerErrors.1: INVALID_PRODUCER_EPOCH → PRODUCER_FENCED
