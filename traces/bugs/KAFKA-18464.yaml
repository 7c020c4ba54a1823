# KAFKA-18464: A producer that aborts right after its previous transaction is fenced, although no newer producer exists.
# 1. A producer ends a transaction, and gets the next epoch. The markers are still in flight.
# 2. It gives up on the first record of its next transaction, and aborts. A prepared transaction allows only a retry with the epoch before, so the response is PRODUCER_FENCED.
# Fixed: The coordinator looks for a pending change before it checks the epoch, and returns CONCURRENT_TRANSACTIONS.
#
# Violated: KAFKA-18464: A producer that aborts right after its previous transaction is fenced, although no newer producer exists.
# The trace has 6 steps.
# See it happen: quorate replay traces/bugs/KAFKA-18464.yaml

format: quorate-trace/2
property: producers-fail-for-a-reason
says: "KAFKA-18464: A producer that aborts right after its previous transaction is fenced, although no newer producer exists."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1, endTxnWhilePrepared: epochChecked }
  prompt: [ answers, partitions, coordinator, verification ]
  budgets: { producerStarts: 0, failedSends: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 59, depth: 7, shortest: true }
where: { producer: 1, error: PRODUCER_FENCED }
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
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.protocol: KIP-98 → KIP-890
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
      history.begun.1.called: none → commit
  - action: HandleEndTxn # 3
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.sequences: "{orders-0: 1} → {}"
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [orders-0]} → none"
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      coordinators.0.ids.app.state.status: Ongoing → PrepareCommit
      coordinators.0.ids.app.state.lastEpoch: none → 0
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
  - action: BeginTransaction # 4
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      issued.transactions: 1 → 2
      budgets.transactionsBegun: 1 → 0
      history.begun.2: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: GiveUpRecord # 5
    choice: { producer: 1 }
    changes:
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.result: commit → abort
      producers.1.transaction.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 1, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 1}"
      calls.producer1.request.result: absent → abort
      calls.late1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      budgets.failedSends: 1 → 0
      history.begun.2.called: none → abort
  - action: HandleEndTxn # 6
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → failed
      producers.1.identity: "{producerId: 1, producerEpoch: 1} → none"
      producers.1.transaction: "{number: 2, writes: [], result: abort, partitions: [orders-0]} → none"
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      history.producerErrors: "{} → {1: PRODUCER_FENCED}"
