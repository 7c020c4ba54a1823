# Violated: Each input record below the group's committed offset has an output that is not aborted. Wrong here: a producer commits its offset although it has rejected the output
# The trace has 8 steps.
# See it happen: quorate replay traces/exactly-once/offsets-follow-outputs.yaml

format: quorate-trace/2
property: offsets-follow-outputs
says: "Each input record below the group's committed offset has an output that is not aborted. Wrong here: a producer commits its offset although it has rejected the output"
model: exactly-once
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  transactions: { refusedRecord: ignored }
  consumers: { a: { protocol: classic, starts: first, listener: false } }
  prompt: [ log, polls, markers ]
  budgets: { consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, coordinatorChanges: 0, failedSends: 1 }
found: { by: random, seed: 1, path: "20:0:0", runs: 78, steps: 745, shrunkFrom: 8, shortest: true }
where: { record: orders-0@0 }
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
  - action: ProcessAndCommit # 3
    choice: { consumer: a }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: output-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app-a, partition: output-0…"
      issued.transactions: 0 → 1
      applications.a.transaction: none → open
      history.begun.1: "absent → {producer: 1, writes: [{partition: output-0, payload: {kind: record, …"
  - action: RefuseRecord # 4
    choice: { producer: 1 }
    changes:
      producers.1.transaction.writes: "− {partition: output-0, payload: {kind: record, value: 1, input: 0, sou…"
      calls.producer1.request.partition: output-0 → __consumer_offsets-0
      calls.producer1.request.written.kind: record → offset
      calls.producer1.request.written.value: 1 → 2
      calls.producer1.request.written.input: 0 → absent
      calls.producer1.request.written.source: orders-0 → absent
      calls.producer1.request.written.offset: absent → 1
      calls.producer1.request.written.member: absent → 1
      calls.producer1.request.written.generation: absent → 1
      calls.producer1.request.written.groupId: absent → app
      calls.producer1.request.written.commit: "absent → {kind: OffsetCommit, isTransactional: true, memberId: a.1, generation…"
      budgets.failedSends: 1 → 0
  - action: ReceiveRecord # 5
    choice: { call: producer1, broker: 0 }
    changes:
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
  - action: VerifyPartition # 6
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.app-a.state.status: Empty → Ongoing
      coordinators.0.ids.app-a.state.partitions: "[] → [__consumer_offsets-0]"
      coordinators.0.ids.app-a.state.protocol: KIP-98 → KIP-890
      calls.producer1.atLeader.stage: received → verified
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-a, state: {producerId: 1, p…"
  - action: AppendVerifiedRecord # 7
    choice: { call: producer1 }
    changes:
      producers.1.sequences: "{} → {__consumer_offsets-0: 1}"
      producers.1.transaction.writes: "− {partition: __consumer_offsets-0, payload: {kind: offset, offset: 1, …"
      producers.1.transaction.partitions: "[] → [__consumer_offsets-0]"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: __consumer_offsets-0 → absent
      calls.producer1.request.written: "{kind: offset, offset: 1, member: 1, generation: 1, groupId: app, com… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: verified, hasGuard: true} → none"
      groupCoordinators.0.groups.app.pending: "+ {producerId: 1, partition: orders-0, commit: 1}"
      logs.__consumer_offsets-0.highWatermark: 2 → 3
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
      history.begun.1.called: none → commit
      history.group.acknowledged: "none → {at: 2, leaderEpoch: 0, offset: 1}"
  - action: HandleEndTxn # 8
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.sequences: "{__consumer_offsets-0: 1} → {}"
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [__consumer_offse… → none"
      coordinators.0.ids.app-a.state.producerEpoch: 0 → 1
      coordinators.0.ids.app-a.state.status: Ongoing → CompleteCommit
      coordinators.0.ids.app-a.state.partitions: "[__consumer_offsets-0] → []"
      coordinators.0.ids.app-a.state.lastEpoch: none → 0
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app-a, identity: {producerI… → none"
      consumers.a.uncommitted: "[orders-0] → []"
      consumers.a.tasks: "− {does: process, partition: orders-0, offset: 0}"
      groupCoordinators.0.groups.app.offsets: "{} → {orders-0: 1}"
      groupCoordinators.0.groups.app.pending: "− {producerId: 1, partition: orders-0, commit: 1}"
      applications.a.transaction: open → none
      logs.__transaction_state-0.highWatermark: 2 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-a, state: {producerId: 1, p…  + {epoch: 0, content: {kind: state, id: app-a, state: {producerId…"
      logs.__consumer_offsets-0.highWatermark: 3 → 4
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
