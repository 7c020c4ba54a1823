# Violated: A leader's last stable offset never decreases or exceeds its high watermark, and a record that consumers could read stays committed. Wrong here: a fetch ends beyond the last stable offset, because the leader reads its high watermark twice
# The trace has 8 steps.
# See it happen: quorate replay traces/transactions/stable-reads.yaml

format: quorate-trace/2
property: stable-reads
says: "A leader's last stable offset never decreases or exceeds its high watermark, and a record that consumers could read stays committed. Wrong here: a fetch ends beyond the last stable offset, because the leader reads its high watermark twice"
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1, highWatermarkReads: twice }
  prompt: [ answers, partitions, coordinator, verification ]
  budgets: { producerStarts: 0, reads: 1, coordinatorChanges: 0 }
found: { by: random, seed: 1, path: "19:0:0", runs: 209, steps: 1499, shrunkFrom: 8, shortest: true }
where: { what: taken back, offset: 2, partition: orders-0 }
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
  - action: AppendMarker # 4
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.state.status: PrepareCommit → CompleteCommit
      coordinators.0.ids.app.state.partitions: "[orders-0] → []"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: BeginTransaction # 5
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      issued.transactions: 1 → 2
      budgets.transactionsBegun: 1 → 0
      history.begun.2: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: ReadPartition # 6
    choice: { partition: orders-0, broker: 0 }
    changes:
      slowReads.orders-0: "absent → {broker: 0, leaderEpoch: 0}"
      budgets.reads: 1 → 0
  - action: ReceiveRecord # 7
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: CompleteCommit → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 1, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 1}"
      calls.producer1.request.result: absent → commit
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 2 → 3
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
      history.begun.2.called: none → commit
  - action: FinishRead # 8
    choice: { partition: orders-0, broker: 0 }
    changes:
      slowReads.orders-0: "{broker: 0, leaderEpoch: 0} → absent"
      history.fetched.orders-0: "absent → {records: [{offset: 0, transaction: 1, value: 1}, {offset: 2, transac…"
