# early-switch: After a change of transaction.version, the Java producer sends the last records of a transaction with the new protocol. After a downgrade they are rejected, and the producer fails.
# 1. An administrator lowers transaction.version, and a producer of KIP-890 learns of that.
# 2. Its application sends a record, and calls commitTransaction at once. The producer switches to KIP-98, and sends the record without having added its partition.
# 3. The leader rejects the record. The abort fails too, because the coordinator knows no open transaction, and that is fatal.
# Fixed: No fix is known, because the bug is unreported. In the model, a producer changes its protocol only once all records of the transaction have their responses.
#
# Violated: early-switch: After a change of transaction.version, the Java producer sends the last records of a transaction with the new protocol. After a downgrade they are rejected, and the producer fails.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/early-switch.yaml

format: quorate-trace/2
property: producers-fail-for-a-reason
says: "early-switch: After a change of transaction.version, the Java producer sends the last records of a transaction with the new protocol. After a downgrade they are rejected, and the producer fails."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1 }
  prompt: [ answers, partitions, verification, coordinator ]
  budgets: { transactionsBegun: 1, producerStarts: 0, coordinatorChanges: 0, transactionVersionChanges: 1 }
found: { by: exhaustive, states: 60, depth: 6, shortest: true }
where: { producer: 1, error: INVALID_TXN_STATE }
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
  - action: ChangeTransactionVersion # 2
    choice: { version: 0 }
    changes:
      versions.finalized: 2 → 0
      budgets.transactionVersionChanges: 1 → 0
  - action: LearnTransactionVersion # 3
    choice: { producer: 1 }
    changes:
      versions.offered.1: KIP-890 → KIP-98
  - action: CommitBeforeFlush # 4
    choice: { producer: 1 }
    changes:
      producers.1.transaction.partitions: "[] → [orders-0]"
      producers.1.transaction.committedWith: absent → KIP-890
      calls.producer1.request.protocol: KIP-890 → KIP-98
      versions.used.1: KIP-890 → KIP-98
  - action: ReceiveRecord # 5
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.result: commit → abort
      producers.1.transaction.committedWith: KIP-890 → absent
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → abort
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-98, pr…"
      history.begun.1.called: none → abort
      history.producerErrors: "{} → {1: INVALID_TXN_STATE}"
