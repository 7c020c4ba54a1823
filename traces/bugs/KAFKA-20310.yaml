# KAFKA-20310: A new coordinator does not know the next producer id of a prepared transaction, and leaves the id in the maximum epoch.
# 1. A producer ends a transaction in its last epoch. The coordinator takes a new producer id, but does not write it to its log.
# 2. Another coordinator loads the prepared transaction. It completes it with the old producer id and the maximum epoch, and responds to the producer's retry with them.
# 3. Nobody can end the producer's next transaction, because that would bump the epoch.
# Fixed: The records of the coordinator's log have the previous and the next producer id.
#
# Violated: KAFKA-20310: A new coordinator does not know the next producer id of a prepared transaction, and leaves the id in the maximum epoch.
# The trace has 17 steps, and 3 after faults stop.
# See it happen: quorate replay traces/bugs/KAFKA-20310.yaml

format: quorate-trace/2
property: transactions-end
says: "KAFKA-20310: A new coordinator does not know the next producer id of a prepared transaction, and leaves the id in the maximum epoch."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1, maxEpoch: 2, abortAtMaxEpoch: fails,
    storedProducerIds: present }
  prompt: [ answers, partitions, verification ]
  budgets: { transactionsBegun: 3, producerStarts: 0 }
found: { by: exhaustive, states: 949, depth: 18, shortest: true }
where: { what: an unfinished id, id: app, status: Ongoing }
steps:
  - action: BeginTransaction # 1
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      issued.transactions: 0 → 1
      budgets.transactionsBegun: 3 → 2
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
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: received, hasGuard: true} → none"
      calls.producer1.atCoordinator: 0 → none
      verifications.0/orders-0/1: "{broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p… → absent"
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
  - action: CommitStateRecord # 5
    choice: { partition: __transaction_state-0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.sequences: "{orders-0: 1} → {}"
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [orders-0]} → none"
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      coordinators.0.ids.app.state.status: Ongoing → PrepareCommit
      coordinators.0.ids.app.state.lastEpoch: none → 0
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 1, status: PrepareCommit, parti… → none"
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 2 → 3
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
  - action: AppendMarker # 6
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 1, status: CompleteCommit, part…"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: BeginTransaction # 7
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      issued.transactions: 1 → 2
      budgets.transactionsBegun: 2 → 1
      history.begun.2: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: CommitStateRecord # 8
    choice: { partition: __transaction_state-0 }
    changes:
      coordinators.0.ids.app.state.status: PrepareCommit → CompleteCommit
      coordinators.0.ids.app.state.partitions: "[orders-0] → []"
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 1, status: CompleteCommit, part… → none"
      logs.__transaction_state-0.highWatermark: 3 → 4
  - action: ReceiveRecord # 9
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 1, status: Ongoing, partitions:…"
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
      calls.producer1.atCoordinator: none → 0
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p…"
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: CommitStateRecord # 10
    choice: { partition: __transaction_state-0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: CompleteCommit → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 1, status: Ongoing, partitions:… → none"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 1, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 1}"
      calls.producer1.request.result: absent → commit
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: received, hasGuard: true} → none"
      calls.producer1.atCoordinator: 0 → none
      verifications.0/orders-0/1: "{broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p… → absent"
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.orders-0.highWatermark: 2 → 3
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
      history.begun.2.called: none → commit
  - action: HandleEndTxn # 11
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 2, status: PrepareCommit, parti…"
      calls.producer1.atCoordinator: none → 0
      issued.producerIds: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ChangeCoordinator # 12
    choice: { partition: __transaction_state-0, lost: 0 }
    changes:
      coordinators.0.epoch: 0 → 1
      coordinators.0.ids.app.state.producerEpoch: 1 → 2
      coordinators.0.ids.app.state.status: Ongoing → PrepareCommit
      coordinators.0.ids.app.state.lastEpoch: 0 → none
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 2, status: PrepareCommit, parti… → none"
      calls.producer1.atCoordinator: 0 → none
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.leaderEpoch: 0 → 1
      budgets.coordinatorChanges: 1 → 0
  - action: AppendMarker # 13
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 2, status: CompleteCommit, part…"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.entries: "+ {epoch: 1, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 3 → 4
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 2, r…"
  - action: CommitStateRecord # 14
    choice: { partition: __transaction_state-0 }
    changes:
      logs.__transaction_state-0.highWatermark: 5 → 6
  - action: CommitStateRecord # 15
    choice: { partition: __transaction_state-0 }
    changes:
      coordinators.0.ids.app.state.status: PrepareCommit → CompleteCommit
      coordinators.0.ids.app.state.partitions: "[orders-0] → []"
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 2, status: CompleteCommit, part… → none"
      logs.__transaction_state-0.highWatermark: 6 → 7
  - action: HandleEndTxn # 16
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 1 → 2
      producers.1.sequences: "{orders-0: 1} → {}"
      producers.1.transaction: "{number: 2, writes: [], result: commit, partitions: [orders-0]} → none"
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      history.begun.2.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 2}"
  - action: BeginTransaction # 17
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 3, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      issued.transactions: 2 → 3
      budgets.transactionsBegun: 1 → 0
      history.begun.3: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
healing:
  - action: ReceiveRecord # 1
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 2, status: Ongoing, partitions:…"
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
      calls.producer1.atCoordinator: none → 0
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p…"
      logs.__transaction_state-0.entries: "+ {epoch: 1, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: CommitStateRecord # 2
    choice: { partition: __transaction_state-0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: CompleteCommit → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 2, status: Ongoing, partitions:… → none"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 2, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 2}"
      calls.producer1.request.result: absent → commit
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: received, hasGuard: true} → none"
      calls.producer1.atCoordinator: 0 → none
      verifications.0/orders-0/1: "{broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p… → absent"
      logs.__transaction_state-0.highWatermark: 7 → 8
      logs.orders-0.highWatermark: 4 → 5
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
      history.begun.3.called: none → commit
  - action: HandleEndTxn # 3
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → failed
      producers.1.identity: "{producerId: 1, producerEpoch: 2} → none"
      producers.1.sequences: "{orders-0: 1} → {}"
      producers.1.transaction: "{number: 3, writes: [], result: commit, partitions: [orders-0]} → none"
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      history.illegalTransition: "none → {id: app, from: Ongoing, to: PrepareCommit, producerEpoch: 3}"
      history.producerErrors: "{} → {1: UNKNOWN_SERVER_ERROR}"
