# Violated: Once a leader has a transaction's marker, no coordinator decides the opposite outcome. Wrong here: a new coordinator sends the markers of a decision that is not committed
# The trace has 8 steps.
# See it happen: quorate replay traces/transactions/decisions-stand.yaml

format: quorate-trace/2
property: decisions-stand
says: "Once a leader has a transaction's marker, no coordinator decides the opposite outcome. Wrong here: a new coordinator sends the markers of a decision that is not committed"
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1 }
  prompt: [ answers, partitions, verification ]
  budgets: { transactionsBegun: 1, producerStarts: 0, transactionTimeouts: 1, coordinatorChanges: 2 }
found: { by: exhaustive, states: 344, depth: 9, shortest: true }
where: { id: app, partition: orders-0, marker: commit, decided: abort }
steps:
  - action: BeginTransaction # 1
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      issued.transactions: 0 → 1
      budgets.transactionsBegun: 1 → 0
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: ReceiveRecord # 2
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 0, status: Ongoing, partitions:…"
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
      calls.producer1.atCoordinator: none → 0
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: CommitStateRecord # 3
    choice: { partition: __transaction_state-0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.protocol: KIP-98 → KIP-890
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 0, status: Ongoing, partitions:… → none"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: received, hasGuard: true} → none"
      calls.producer1.atCoordinator: 0 → none
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
      history.begun.1.called: none → commit
  - action: HandleEndTxn # 4
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 1, status: PrepareCommit, parti…"
      calls.producer1.atCoordinator: none → 0
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ChangeCoordinator # 5
    choice: { partition: __transaction_state-0, lost: 0 }
    changes:
      coordinators.0.epoch: 0 → 1
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      coordinators.0.ids.app.state.status: Ongoing → PrepareCommit
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 1, status: PrepareCommit, parti… → none"
      calls.producer1.atCoordinator: 0 → none
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.leaderEpoch: 0 → 1
      budgets.coordinatorChanges: 2 → 1
  - action: AppendMarker # 6
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 1, status: CompleteCommit, part…"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.entries: "+ {epoch: 1, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: ChangeCoordinator # 7
    choice: { partition: __transaction_state-0, lost: 2 }
    changes:
      coordinators.0.epoch: 1 → 2
      coordinators.0.ids.app.state.producerEpoch: 1 → 0
      coordinators.0.ids.app.state.status: PrepareCommit → Ongoing
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 1, status: CompleteCommit, part… → none"
      logs.__transaction_state-0.leaderEpoch: 1 → 2
      logs.__transaction_state-0.entries: "[{epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pr… → [{epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pr…"
      budgets.coordinatorChanges: 1 → 0
  - action: TimeOutTransaction # 8
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 1, status: PrepareAbort, partit…"
      logs.__transaction_state-0.entries: "+ {epoch: 2, content: {kind: state, id: app, state: {producerId: 1, pro…"
      budgets.transactionTimeouts: 1 → 0
