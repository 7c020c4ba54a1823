# KAFKA-9807: A fetch with read_committed returns a record of an open transaction if the high watermark rises during the fetch.
# 1. A leader appends the first record of a transaction. A fetch finds no open transaction below the high watermark.
# 2. The record is replicated, and the high watermark passes it.
# 3. The fetch reads the high watermark again and ends there. It returns the record, although the application has not asked to commit it.
# Fixed: The leader reads the high watermark once, and uses that value for the comparison and as the end of the fetch.
#
# Violated: KAFKA-9807: A fetch with read_committed returns a record of an open transaction if the high watermark rises during the fetch.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/KAFKA-9807.yaml

format: quorate-trace/2
property: only-committed-is-visible
says: "KAFKA-9807: A fetch with read_committed returns a record of an open transaction if the high watermark rises during the fetch."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1, highWatermarkReads: twice }
  prompt: [ answers, coordinator, verification ]
  budgets: { transactionsBegun: 1, producerStarts: 0, reads: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 24, depth: 6, shortest: true }
where: { transaction: 1, partition: orders-0, offset: 0 }
steps:
  - action: BeginTransaction # 1
    choice: { producer: 1, partitions: [ orders-0 ], result: abort }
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
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.protocol: KIP-98 → KIP-890
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 0}"
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
  - action: ReadPartition # 3
    choice: { partition: orders-0, broker: 0 }
    changes:
      slowReads.orders-0: "absent → {broker: 0, leaderEpoch: 0}"
      budgets.reads: 1 → 0
  - action: CommitEntry # 4
    choice: { partition: orders-0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → abort
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: appended, offset: 0} → none"
      logs.orders-0.highWatermark: 0 → 1
      history.begun.1.called: none → abort
  - action: FinishRead # 5
    choice: { partition: orders-0, broker: 0 }
    changes:
      slowReads.orders-0: "{broker: 0, leaderEpoch: 0} → absent"
      history.fetched.orders-0: "absent → {records: [{offset: 0, transaction: 1, value: 1}], end: 1}"
