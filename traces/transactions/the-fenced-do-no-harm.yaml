# Violated: Once a later producer of a transactional id is initialised, no request of an earlier one changes the state of that id. Wrong here: a fenced producer that asks for its next epoch aborts the open transaction of its successor
# The trace has 7 steps.
# See it happen: quorate replay traces/transactions/the-fenced-do-no-harm.yaml

format: quorate-trace/2
property: the-fenced-do-no-harm
says: "Once a later producer of a transactional id is initialised, no request of an earlier one changes the state of that id. Wrong here: a fenced producer that asks for its next epoch aborts the open transaction of its successor"
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-98 }, { protocol: KIP-890 } ], recordsPerTransaction: 1 }
  prompt: [ answers, partitions, coordinator, verification ]
  budgets: { failedSends: 1, coordinatorChanges: 0 }
found: { by: random, seed: 1, path: "102:0:0", runs: 603, steps: 4892, shrunkFrom: 7, shortest: true }
where: { producer: 1, request: InitProducerId, status: PrepareAbort }
steps:
  - action: StartProducer # 1
    choice: { producer: 2 }
    changes:
      producers.2.status: absent → initialising
      calls.producer2: "none → {request: {kind: InitProducerId, producer: 2, id: app, identity: none…"
      budgets.producerStarts: 1 → 0
  - action: HandleInitProducerId # 2
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.status: initialising → ready
      producers.2.identity: "none → {producerId: 1, producerEpoch: 1}"
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      calls.producer2: "{request: {kind: InitProducerId, producer: 2, id: app, identity: none… → none"
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      history.initialised.app: "[1] → [1, 2]"
      history.identities.2: "absent → [{producerId: 1, producerEpoch: 1}]"
  - action: BeginTransaction # 3
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 0 → 1
      budgets.transactionsBegun: 2 → 1
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: BeginTransaction # 4
    choice: { producer: 2, partitions: [ orders-0 ], result: commit }
    changes:
      producers.2.status: ready → inTransaction
      producers.2.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer2: "none → {request: {kind: Produce, producer: 2, id: app, partition: orders-0, …"
      issued.transactions: 1 → 2
      budgets.transactionsBegun: 1 → 0
      history.begun.2: "absent → {producer: 2, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: ReceiveRecord # 5
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.sequences: "{} → {orders-0: 1}"
      producers.2.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.2.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.protocol: KIP-98 → KIP-890
      calls.producer2.request.kind: Produce → EndTxn
      calls.producer2.request.partition: orders-0 → absent
      calls.producer2.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 1, sequence: 0… → absent"
      calls.producer2.request.identity: "absent → {producerId: 1, producerEpoch: 1}"
      calls.producer2.request.result: absent → commit
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
      history.begun.2.called: none → commit
  - action: RefuseRecord # 6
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
  - action: HandleInitProducerId # 7
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.app.state.producerEpoch: 1 → 2
      coordinators.0.ids.app.state.status: Ongoing → PrepareAbort
      coordinators.0.ids.app.state.lastEpoch: none → 1
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      history.fencedWrites: "+ {producer: 1, request: InitProducerId, status: PrepareAbort, offset: …"
