# unlisted-partition: A new transaction coordinator confirms a partition whose addition is not committed. Its successor lacks the partition, which gets no marker.
# 1. The coordinator appends a record that adds a partition to a transaction, and only one follower replicates it.
# 2. That follower becomes the coordinator. It finds the partition listed, and confirms the repeated request without a write. The leader appends the producer's record.
# 3. The other follower becomes the coordinator, and does not list the partition. No marker will close the record there, so consumers with read_committed stop before it.
# Fixed: No release has a fix. In the model, a response that needs no write waits for the high watermark. The fix of torn-transaction (KAFKA-21349) ends it too.
#
# Violated: unlisted-partition: A new transaction coordinator confirms a partition whose addition is not committed. Its successor lacks the partition, which gets no marker.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/unlisted-partition.yaml

format: quorate-trace/2
property: open-transactions-are-listed
says: "unlisted-partition: A new transaction coordinator confirms a partition whose addition is not committed. Its successor lacks the partition, which gets no marker."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1 }
  prompt: [ answers, partitions, verification ]
  budgets: { transactionsBegun: 1, producerStarts: 0, coordinatorChanges: 2 }
found: { by: exhaustive, states: 39, depth: 6, shortest: true }
where: { transaction: 1, partition: orders-0, offset: 0 }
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
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p…"
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ChangeCoordinator # 3
    choice: { partition: __transaction_state-0, lost: 0 }
    changes:
      coordinators.0.epoch: 0 → 1
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.protocol: KIP-98 → KIP-890
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 0, status: Ongoing, partitions:… → none"
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: received, hasGuard: true} → none"
      calls.producer1.atCoordinator: 0 → none
      logs.__transaction_state-0.leaderEpoch: 0 → 1
      budgets.coordinatorChanges: 2 → 1
  - action: ReceiveRecord # 4
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      verifications.0/orders-0/1: "{broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p… → absent"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
      history.begun.1.called: none → commit
  - action: ChangeCoordinator # 5
    choice: { partition: __transaction_state-0, lost: 1 }
    changes:
      coordinators.0.epoch: 1 → 2
      coordinators.0.ids.app.state.status: Ongoing → Empty
      coordinators.0.ids.app.state.partitions: "[orders-0] → []"
      coordinators.0.ids.app.state.protocol: KIP-890 → KIP-98
      logs.__transaction_state-0.leaderEpoch: 1 → 2
      logs.__transaction_state-0.entries: "[{epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pr… → [{epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pr…"
      budgets.coordinatorChanges: 1 → 0
