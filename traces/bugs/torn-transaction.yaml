# torn-transaction: A new transaction coordinator acts on an unreplicated commit decision. Its successor lacks it and aborts, so consumers read part of the transaction.
# 1. A transaction writes to two partitions, and its producer asks to commit. The coordinator appends PrepareCommit, and only one follower replicates it.
# 2. That follower becomes the coordinator. It loads the record, and sends commit markers at once. One of them arrives.
# 3. The other follower becomes the coordinator. It lacks the record, so the transaction is still open for it, and it aborts the transaction after its timeout.
# 4. One partition has a commit marker after its record, and the other one an abort marker.
# Fixed: According to third-party notes, KAFKA-21349 has fixed it on trunk, after 4.4.0. There and in the model, a new coordinator waits until the high watermark has reached the end of its log.
#
# Violated: torn-transaction: A new transaction coordinator acts on an unreplicated commit decision. Its successor lacks it and aborts, so consumers read part of the transaction.
# The trace has 12 steps.
# See it happen: quorate replay traces/bugs/torn-transaction.yaml

format: quorate-trace/2
property: one-outcome
says: "torn-transaction: A new transaction coordinator acts on an unreplicated commit decision. Its successor lacks it and aborts, so consumers read part of the transaction."
model: transactions
baseline: defaults-2026
config:
  transactions: { producers: [ { protocol: KIP-890 } ] }
  prompt: [ answers, partitions, verification ]
  budgets: { transactionsBegun: 1, producerStarts: 0, transactionTimeouts: 1, coordinatorChanges: 2 }
found: { by: exhaustive, states: 6915, depth: 13, shortest: true }
where: { transaction: 1, visibleIn: orders-0, abortedIn: orders-1 }
steps:
  - action: BeginTransaction # 1
    choice:
      producer: 1
      partitions:
        - orders-0
        - orders-1
      result: commit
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
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p…"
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
      calls.producer1.request.partition: orders-0 → orders-1
      calls.producer1.request.written.value: 1 → 2
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: received, hasGuard: true} → none"
      calls.producer1.atCoordinator: 0 → none
      verifications.0/orders-0/1: "{broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p… → absent"
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
  - action: ReceiveRecord # 4
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 0, status: Ongoing, partitions:…"
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
      calls.producer1.atCoordinator: none → 0
      verifications.0/orders-1/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-1, protocol: KIP-890, p…"
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: CommitStateRecord # 5
    choice: { partition: __transaction_state-0 }
    changes:
      producers.1.sequences: "{orders-0: 1} → {orders-0: 1, orders-1: 1}"
      producers.1.transaction.writes: "− {partition: orders-1, payload: {kind: record, value: 2}}"
      producers.1.transaction.partitions: "[orders-0] → [orders-0, orders-1]"
      coordinators.0.ids.app.state.partitions: "[orders-0] → [orders-0, orders-1]"
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 0, status: Ongoing, partitions:… → none"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-1 → absent
      calls.producer1.request.written: "{kind: record, value: 2, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: received, hasGuard: true} → none"
      calls.producer1.atCoordinator: 0 → none
      verifications.0/orders-1/1: "{broker: 0, leaderEpoch: 0, partition: orders-1, protocol: KIP-890, p… → absent"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.orders-1.highWatermark: 0 → 1
      logs.orders-1.entries: "+ {epoch: 0, content: {kind: record, value: 2, producerId: 1, producerE…"
      history.begun.1.called: none → commit
  - action: HandleEndTxn # 6
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 1, status: PrepareCommit, parti…"
      calls.producer1.atCoordinator: none → 0
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ChangeCoordinator # 7
    choice: { partition: __transaction_state-0, lost: 0 }
    changes:
      coordinators.0.epoch: 0 → 1
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      coordinators.0.ids.app.state.status: Ongoing → PrepareCommit
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 1, status: PrepareCommit, parti… → none"
      calls.producer1.atCoordinator: 0 → none
      calls.{marker0/app/orders-0,marker0/app/orders-1}: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.leaderEpoch: 0 → 1
      budgets.coordinatorChanges: 2 → 1
  - action: AppendMarker # 8
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: ChangeCoordinator # 9
    choice: { partition: __transaction_state-0, lost: 1 }
    changes:
      coordinators.0.epoch: 1 → 2
      coordinators.0.ids.app.state.producerEpoch: 1 → 0
      coordinators.0.ids.app.state.status: PrepareCommit → Ongoing
      calls.marker0/app/orders-1: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.leaderEpoch: 1 → 2
      logs.__transaction_state-0.entries: "[{epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pr… → [{epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pr…"
      budgets.coordinatorChanges: 1 → 0
  - action: TimeOutTransaction # 10
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 1, status: PrepareAbort, partit…"
      logs.__transaction_state-0.entries: "+ {epoch: 2, content: {kind: state, id: app, state: {producerId: 1, pro…"
      budgets.transactionTimeouts: 1 → 0
  - action: CommitStateRecord # 11
    choice: { partition: __transaction_state-0 }
    changes:
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      coordinators.0.ids.app.state.status: Ongoing → PrepareAbort
      coordinators.0.ids.app.state.lastEpoch: none → 0
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 1, status: PrepareAbort, partit… → none"
      calls.{marker0/app/orders-0,marker0/app/orders-1}: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 3 → 4
  - action: AppendMarker # 12
    choice: { call: marker0/app/orders-1, broker: 0 }
    changes:
      calls.marker0/app/orders-1: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.orders-1.highWatermark: 1 → 2
      logs.orders-1.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
