# returning-producer: A fenced producer gets its successor's epoch when it aborts, if that successor has an older client. A record that it then commits can be lost.
# 1. Producer 2 gets epoch 1, which fences producer 1. It writes a record and aborts. Its client has KIP-98, so the epoch stays.
# 2. The leader rejects a record of producer 1, and producer 1 aborts with epoch 0.
# 3. The coordinator treats that as a retry of the last abort, and responds with epoch 1. Both producers now have the same epoch, and the same sequence numbers.
# Fixed: No fix is known, because the bug is unreported. In the model, an EndTxn counts as a retry only if the end of the last transaction has bumped the epoch.
#
# Violated: returning-producer: A fenced producer gets its successor's epoch when it aborts, if that successor has an older client. A record that it then commits can be lost.
# The trace has 10 steps.
# See it happen: quorate replay traces/bugs/returning-producer.yaml

format: quorate-trace/2
property: one-instance-per-epoch
says: "returning-producer: A fenced producer gets its successor's epoch when it aborts, if that successor has an older client. A record that it then commits can be lost."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 }, { protocol: KIP-98 } ], recordsPerTransaction: 1 }
  prompt: [ answers, partitions, verification, coordinator ]
  budgets: { coordinatorChanges: 0 }
found: { by: exhaustive, states: 250, depth: 11, shortest: true }
where: { producers: [ 1, 2 ], producerId: 1, producerEpoch: 1 }
steps:
  - action: BeginTransaction # 1
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      issued.transactions: 0 → 1
      budgets.transactionsBegun: 2 → 1
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: StartProducer # 2
    choice: { producer: 2 }
    changes:
      producers.2.status: '"absent" → initialising'
      calls.producer2: "none → {request: {kind: InitProducerId, producer: 2, id: app, identity: none…"
      budgets.producerStarts: 1 → 0
  - action: HandleInitProducerId # 3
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
  - action: BeginTransaction # 4
    choice: { producer: 2, partitions: [ orders-0 ], result: abort }
    changes:
      producers.2.status: ready → inTransaction
      producers.2.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer2: "none → {request: {kind: AddPartitionsToTxn, producer: 2, id: app, identity: …"
      issued.transactions: 1 → 2
      budgets.transactionsBegun: 1 → 0
      history.begun.2: "absent → {producer: 2, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: HandleAddPartitions # 5
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      calls.producer2.request.kind: AddPartitionsToTxn → Produce
      calls.producer2.request.identity: "{producerId: 1, producerEpoch: 1} → absent"
      calls.producer2.request.written: "absent → {kind: record, value: 1, producerId: 1, producerEpoch: 1, sequence: 0…"
      calls.producer2.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ReceiveRecord # 6
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.result: commit → abort
      producers.1.transaction.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → abort
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p…"
      history.begun.1.called: none → abort
      history.producerErrors: "{} → {1: INVALID_PRODUCER_EPOCH}"
  - action: ReceiveRecord # 7
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.sequences: "{} → {orders-0: 1}"
      producers.2.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      calls.producer2.request.kind: Produce → EndTxn
      calls.producer2.request.partition: orders-0 → absent
      calls.producer2.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 1, sequence: 0… → absent"
      calls.producer2.request.identity: "absent → {producerId: 1, producerEpoch: 1}"
      calls.producer2.request.result: absent → abort
      verifications.0/orders-0/1: "{broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p… → absent"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
      history.begun.2.called: none → abort
  - action: HandleEndTxn # 8
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.status: inTransaction → ready
      producers.2.transaction: "{number: 2, writes: [], result: abort, partitions: [orders-0]} → none"
      coordinators.0.ids.app.state.status: Ongoing → PrepareAbort
      calls.producer2: "{request: {kind: EndTxn, producer: 2, id: app, identity: {producerId:… → none"
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      history.begun.2.hasSucceeded: false → true
  - action: AppendMarker # 9
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.state.status: PrepareAbort → CompleteAbort
      coordinators.0.ids.app.state.partitions: "[orders-0] → []"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: HandleEndTxn # 10
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.transaction: "{number: 1, writes: [], result: abort, partitions: [orders-0]} → none"
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
