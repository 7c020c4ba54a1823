# unwritable-state: After a downgrade to transaction.version 0, the coordinator cannot write the state of an id that has used KIP-890. Its producers fail, and an open transaction never ends.
# 1. An administrator lowers transaction.version from 2 to 0, while a producer uses KIP-890.
# 2. The coordinator prepares the next change of that id, and fails to serialise it. A record of version 0 has no field for the protocol.
# 3. The producer gets UNSUPPORTED_VERSION, and fails. The change stays pending, so its transaction does not time out, and no successor can start.
# Fixed: No fix is known. In the model, the coordinator writes such a state in a record of version 1.
#
# Violated: unwritable-state: After a downgrade to transaction.version 0, the coordinator cannot write the state of an id that has used KIP-890. Its producers fail, and an open transaction never ends.
# The trace has 2 steps, and 3 after faults stop.
# See it happen: quorate replay traces/bugs/unwritable-state.yaml

format: quorate-trace/2
property: transactions-end
says: "unwritable-state: After a downgrade to transaction.version 0, the coordinator cannot write the state of an id that has used KIP-890. Its producers fail, and an open transaction never ends."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1 }
  prompt: [ answers, partitions, verification, coordinator ]
  budgets: { transactionsBegun: 1, producerStarts: 0, coordinatorChanges: 0, transactionVersionChanges: 1 }
found: { by: exhaustive, states: 15, depth: 3, shortest: true }
where: { what: an unfinished id, id: app, status: Empty }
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
  - action: ChangeTransactionVersion # 2
    choice: { version: 0 }
    changes:
      versions.finalized: 2 → 0
      budgets.transactionVersionChanges: 1 → 0
healing:
  - action: ApplyTransactionVersion # 1
    choice: { broker: 0 }
    changes:
      versions.coordinators.0: 2 → 0
  - action: LearnTransactionVersion # 2
    choice: { producer: 1 }
    changes:
      versions.offered.1: KIP-890 → KIP-98
  - action: ReceiveRecord # 3
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → failed
      producers.1.identity: "{producerId: 1, producerEpoch: 0} → none"
      producers.1.transaction: "{number: 1, writes: [{partition: orders-0, payload: {kind: record, va… → none"
      coordinators.0.ids.app.isStuck: absent → true
      calls.producer1: "{request: {kind: Produce, producer: 1, id: app, partition: orders-0, … → none"
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p…"
      history.producerErrors: "{} → {1: UNSUPPORTED_VERSION}"
