# KAFKA-7519: After failing to delete an expired transactional id, the coordinator returns CONCURRENT_TRANSACTIONS to every request for it.
# 1. A transactional id expires. The coordinator marks its deletion as pending, and the write times out.
# 2. The mark stays until the next failover. No producer can use the id.
# Fixed: The coordinator clears the pending state of an expired id if the write has failed.
#
# Violated: KAFKA-7519: After failing to delete an expired transactional id, the coordinator returns CONCURRENT_TRANSACTIONS to every request for it.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/KAFKA-7519.yaml

format: quorate-trace/2
property: transactions-end
says: "KAFKA-7519: After failing to delete an expired transactional id, the coordinator returns CONCURRENT_TRANSACTIONS to every request for it."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1, failedStateWrite: keepsExpiry }
  prompt: [ partitions, coordinator, verification ]
  budgets: { transactionsBegun: 1, producerStarts: 0, stateWriteTimeouts: 1, idExpiries: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 10, depth: 3, shortest: true }
where: { what: an unfinished id, id: app, status: Empty }
steps:
  - action: ExpireTransactionalId # 1
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.pending: "none → {next: none, offset: 1, call: none, answer: {error: none}}"
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: none}}"
      budgets.idExpiries: 1 → 0
  - action: TimeOutStateWrite # 2
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.pending: "{next: none, offset: 1, call: none, answer: {error: none}} → none"
      coordinators.0.ids.app.isStuck: absent → true
      budgets.stateWriteTimeouts: 1 → 0
