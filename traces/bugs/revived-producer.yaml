# revived-producer: A fenced producer that requests its next epoch after its transactional id has expired gets a new producer id, and can commit again.
# 1. Producer 2 fences producer 1. Then nobody uses the transactional id, and it expires.
# 2. A send of producer 1 fails in its client. It has added no partition, so its abort only requests the next epoch.
# 3. The coordinator does not know the id, and gives out a new producer id. Producer 1 commits its next transaction.
# Fixed: No fix is known, because the bug is unreported. In the model, the coordinator rejects a request that names a producer id for an unknown transactional id.
#
# Violated: revived-producer: A fenced producer that requests its next epoch after its transactional id has expired gets a new producer id, and can commit again.
# The trace has 10 steps.
# See it happen: quorate replay traces/bugs/revived-producer.yaml

format: quorate-trace/2
property: successors-fence
says: "revived-producer: A fenced producer that requests its next epoch after its transactional id has expired gets a new producer id, and can commit again."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-98 }, { protocol: KIP-890 } ], recordsPerTransaction: 1 }
  prompt: [ answers, partitions, verification, coordinator ]
  budgets: { failedSends: 1, idExpiries: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 1522, depth: 11, shortest: true }
where: { producer: 1, request: EndTxn, status: PrepareCommit }
steps:
  - action: BeginTransaction # 1
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 0 → 1
      budgets.transactionsBegun: 2 → 1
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
  - action: StartProducer # 3
    choice: { producer: 2 }
    changes:
      producers.2.status: '"absent" → initialising'
      calls.producer2: "none → {request: {kind: InitProducerId, producer: 2, id: app, identity: none…"
      budgets.producerStarts: 1 → 0
  - action: HandleInitProducerId # 4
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
  - action: ExpireTransactionalId # 5
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app: "{state: {producerId: 1, producerEpoch: 1, status: Empty, partitions: … → absent"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: none}}"
      budgets.idExpiries: 1 → 0
  - action: HandleInitProducerId # 6
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: initialising → ready
      producers.1.identity.producerId: 1 → 2
      producers.1.transaction: "{number: 1, writes: [], result: abort, partitions: []} → none"
      producers.1.needsEpoch: true → false
      coordinators.0.ids.app: "absent → {state: {producerId: 2, producerEpoch: 0, status: Empty, partitions: …"
      calls.producer1: "{request: {kind: InitProducerId, producer: 1, id: app, identity: {pro… → none"
      issued.producerIds: 1 → 2
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 2, pro…"
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 2, producerEpoch: 0}"
      history.fencedWrites: "+ {producer: 1, request: InitProducerId, status: Empty, offset: 3, lead…"
  - action: BeginTransaction # 7
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 1 → 2
      budgets.transactionsBegun: 1 → 0
      history.begun.2: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: HandleAddPartitions # 8
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 2, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: record, value: 1, producerId: 2, producerEpoch: 0, sequence: 0…"
      calls.producer1.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 2, pro…"
      history.fencedWrites: "+ {producer: 1, request: AddPartitionsToTxn, status: Ongoing, offset: 4…"
  - action: ReceiveRecord # 9
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 2, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 2, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 2, producerE…"
      history.begun.2.called: none → commit
  - action: HandleEndTxn # 10
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.transaction: "{number: 2, writes: [], result: commit, partitions: [orders-0]} → none"
      coordinators.0.ids.app.state.status: Ongoing → PrepareCommit
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 5 → 6
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 2, pro…"
      history.begun.2.hasSucceeded: false → true
      history.fencedWrites: "+ {producer: 1, request: EndTxn, status: PrepareCommit, offset: 5, lead…"
