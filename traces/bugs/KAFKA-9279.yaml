# KAFKA-9279: A commit succeeds although the producer has rejected one record of the transaction, such as one that is too large.
# 1. An application sends a record that the producer rejects. Only the callback and the future of that send report the error.
# 2. The application commits, and the commit succeeds without that record.
# Fixed: A send error inside the producer also makes the transaction abortable.
#
# Violated: KAFKA-9279: A commit succeeds although the producer has rejected one record of the transaction, such as one that is too large.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/KAFKA-9279.yaml

format: quorate-trace/2
property: commits-survive
says: "KAFKA-9279: A commit succeeds although the producer has rejected one record of the transaction, such as one that is too large."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], refusedRecord: ignored }
  prompt: [ answers, partitions, coordinator, verification ]
  budgets: { transactionsBegun: 1, producerStarts: 0, failedSends: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 8, depth: 3, shortest: true }
where: { what: missing, transaction: 1, partition: orders-0 }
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
  - action: RefuseRecord # 2
    choice: { producer: 1 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.transaction: "{number: 1, writes: [{partition: orders-0, payload: {kind: record, va… → none"
      calls.producer1: "{request: {kind: Produce, producer: 1, id: app, partition: orders-0, … → none"
      budgets.failedSends: 1 → 0
      history.begun.1.called: none → commit
      history.begun.1.hasSucceeded: false → true
