# Violated: Once faults stop, each input record that a running instance subscribes to has a readable output and a committed offset. Wrong here: the application does not rewind after an abort
# The trace has 3 steps, and 1 after faults stop.
# See it happen: quorate replay traces/exactly-once/every-input-gets-an-output.yaml

format: quorate-trace/2
property: every-input-gets-an-output
says: "Once faults stop, each input record that a running instance subscribes to has a readable output and a committed offset. Wrong here: the application does not rewind after an abort"
model: exactly-once
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  transactions: { afterAbort: readsOn }
  consumers: { a: { protocol: classic, starts: first, listener: false } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats, writes, markers ]
  budgets: { consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, coordinatorChanges: 0, applicationAborts: 1 }
found: { by: random, seed: 1, path: "1:0:0", runs: 51, steps: 162, shrunkFrom: 4 }
where: { record: orders-0@0, what: an output that consumers can read }
steps:
  - action: AppendRecord # 1
    choice: { partition: orders-0 }
    changes:
      ends.orders-0: 0 → 1
      budgets.records: 1 → 0
  - action: PollRecord # 2
    choice: { consumer: a, partition: orders-0 }
    changes:
      consumers.a.positions.orders-0: 0 → 1
      consumers.a.uncommitted: "[] → [orders-0]"
      consumers.a.tasks: "+ {does: process, partition: orders-0, offset: 0}"
  - action: ProcessAndAbort # 3
    choice: { consumer: a }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.sequences.output-0: absent → 1
      producers.1.sequences.__consumer_offsets-0: absent → 1
      producers.1.transaction: "none → {number: 1, writes: [], result: abort, partitions: [__consumer_offset…"
      coordinators.0.ids.app-a.state.status: Empty → Ongoing
      coordinators.0.ids.app-a.state.partitions: "[] → [__consumer_offsets-0, output-0]"
      coordinators.0.ids.app-a.state.protocol: KIP-98 → KIP-890
      calls.producer1: "none → {request: {kind: EndTxn, producer: 1, id: app-a, identity: {producerI…"
      issued.transactions: 0 → 1
      groupCoordinators.0.groups.app.pending: "+ {producerId: 1, partition: orders-0, commit: 1}"
      applications.a.transaction: none → open
      logs.__transaction_state-0.highWatermark: 1 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-a, state: {producerId: 1, p…  + {epoch: 0, content: {kind: state, id: app-a, state: {producerId…"
      logs.output-0.highWatermark: 0 → 1
      logs.output-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, source: orders…"
      logs.__consumer_offsets-0.highWatermark: 2 → 3
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
      budgets.applicationAborts: 1 → 0
      history.begun.1: "absent → {producer: 1, writes: [{partition: output-0, payload: {kind: record, …"
      history.group.acknowledged: "none → {at: 2, leaderEpoch: 0, offset: 1}"
healing:
  - action: HandleEndTxn # 1
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.sequences.output-0: 1 → absent
      producers.1.sequences.__consumer_offsets-0: 1 → absent
      producers.1.transaction: "{number: 1, writes: [], result: abort, partitions: [__consumer_offset… → none"
      coordinators.0.ids.app-a.state.producerEpoch: 0 → 1
      coordinators.0.ids.app-a.state.status: Ongoing → CompleteAbort
      coordinators.0.ids.app-a.state.partitions: "[__consumer_offsets-0, output-0] → []"
      coordinators.0.ids.app-a.state.lastEpoch: none → 0
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app-a, identity: {producerI… → none"
      consumers.a.uncommitted: "[orders-0] → []"
      consumers.a.tasks: "− {does: process, partition: orders-0, offset: 0}"
      groupCoordinators.0.groups.app.pending: "− {producerId: 1, partition: orders-0, commit: 1}"
      applications.a.transaction: open → none
      applications.a.hasAborted: false → true
      logs.__transaction_state-0.highWatermark: 3 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-a, state: {producerId: 1, p…  + {epoch: 0, content: {kind: state, id: app-a, state: {producerId…"
      logs.output-0.highWatermark: 1 → 2
      logs.{output-0,__consumer_offsets-0}.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
      logs.__consumer_offsets-0.highWatermark: 3 → 4
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
