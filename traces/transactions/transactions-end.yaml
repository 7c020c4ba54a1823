# Violated: Once faults stop, every transaction ends, every producer gets its response, and each last stable offset reaches the high watermark. Wrong here: a change that the coordinator has failed to write stays pending
# The trace has 3 steps, and 2 after faults stop.
# See it happen: quorate replay traces/transactions/transactions-end.yaml

format: quorate-trace/2
property: transactions-end
says: "Once faults stop, every transaction ends, every producer gets its response, and each last stable offset reaches the high watermark. Wrong here: a change that the coordinator has failed to write stays pending"
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1, failedStateWrite: staysPending }
  prompt: [ answers, partitions, verification ]
  budgets: { transactionsBegun: 1, producerStarts: 0, stateWriteTimeouts: 1, coordinatorChanges: 0 }
found: { by: random, seed: 1, path: "3:0:0", runs: 48, steps: 263, shrunkFrom: 6 }
where: { what: an unfinished id, id: app, status: Empty }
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
  - action: TimeOutStateWrite # 3
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 0, status: Ongoing, partitions:… → none"
      coordinators.0.ids.app.isStuck: absent → true
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: received, hasGuard: true} → none"
      calls.producer1.atCoordinator: 0 → none
      budgets.stateWriteTimeouts: 1 → 0
healing:
  - action: CommitStateRecord # 1
    choice: { partition: __transaction_state-0 }
    changes:
      logs.__transaction_state-0.highWatermark: 1 → 2
  - action: ReceiveRecord # 2
    choice: { call: producer1, broker: 0 }
    changes:
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
