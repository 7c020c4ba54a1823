# inherited-guard: A KIP-98 producer inherits the verification entry of a fenced KIP-890 producer. The leader then appends a record after its abort marker, and the transaction hangs.
# 1. Producer 2 uses KIP-98, and fences producer 1. A record of producer 1 fails its verification, and the leader keeps its entry for KIP-890.
# 2. The coordinator verifies a record of producer 2. Before the leader has that response, producer 2 gives up on the record, and aborts.
# 3. The marker has the epoch of the entry, so the leader keeps the guard as with KIP-890. It appends the record after the marker, and no coordinator lists that transaction.
# Fixed: No fix is known, because the bug is unreported. In the model, a request with a higher epoch also replaces the protocol of the entry.
#
# Violated: inherited-guard: A KIP-98 producer inherits the verification entry of a fenced KIP-890 producer. The leader then appends a record after its abort marker, and the transaction hangs.
# The trace has 12 steps.
# See it happen: quorate replay traces/bugs/inherited-guard.yaml

format: quorate-trace/2
property: open-transactions-are-listed
says: "inherited-guard: A KIP-98 producer inherits the verification entry of a fenced KIP-890 producer. The leader then appends a record after its abort marker, and the transaction hangs."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 }, { protocol: KIP-98 } ], recordsPerTransaction: 1 }
  prompt: [ answers, partitions, coordinator ]
  budgets: { failedSends: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 1643, depth: 13, shortest: true }
where: { transaction: 2, partition: orders-0, offset: 1 }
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
  - action: ReceiveRecord # 2
    choice: { call: producer1, broker: 0 }
    changes:
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p…"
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
  - action: BeginTransaction # 5
    choice: { producer: 2, partitions: [ orders-0 ], result: commit }
    changes:
      producers.2.status: ready → inTransaction
      producers.2.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer2: "none → {request: {kind: AddPartitionsToTxn, producer: 2, id: app, identity: …"
      issued.transactions: 1 → 2
      budgets.transactionsBegun: 1 → 0
      history.begun.2: "absent → {producer: 2, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: HandleAddPartitions # 6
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
  - action: GiveUpRecord # 7
    choice: { producer: 2 }
    changes:
      producers.2.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.2.transaction.result: commit → abort
      producers.2.needsEpoch: false → true
      calls.producer2.request.kind: Produce → EndTxn
      calls.producer2.request.partition: orders-0 → absent
      calls.producer2.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 1, sequence: 0… → absent"
      calls.producer2.request.identity: "absent → {producerId: 1, producerEpoch: 1}"
      calls.producer2.request.result: absent → abort
      calls.late1: "none → {request: {kind: Produce, producer: 2, id: app, partition: orders-0, …"
      budgets.failedSends: 1 → 0
      history.begun.2.called: none → abort
  - action: ReceiveRecord # 8
    choice: { call: late1, broker: 0 }
    changes:
      calls.late1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
      verifications.0/orders-0/1.producerEpoch: 0 → 1
  - action: VerifyPartition # 9
    choice: { call: late1, broker: 0 }
    changes:
      calls.late1.atLeader.stage: received → verified
  - action: HandleEndTxn # 10
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.status: inTransaction → initialising
      coordinators.0.ids.app.state.status: Ongoing → PrepareAbort
      calls.producer2.request.kind: EndTxn → InitProducerId
      calls.producer2.request.result: abort → absent
      calls.producer2.request.protocol: KIP-98 → absent
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: AppendMarker # 11
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.state.status: PrepareAbort → CompleteAbort
      coordinators.0.ids.app.state.partitions: "[orders-0] → []"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: AppendVerifiedRecord # 12
    choice: { call: late1 }
    changes:
      calls.producer1.atLeader.hasGuard: true → false
      calls.late1: "{request: {kind: Produce, producer: 2, id: app, partition: orders-0, … → none"
      verifications.0/orders-0/1: "{broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p… → absent"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
