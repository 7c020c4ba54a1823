# Violated: No input record has two committed outputs, however its partition moves between the members. Wrong here: OffsetFetch ignores pending offsets
# The trace has 8 steps.
# See it happen: quorate replay traces/exactly-once/one-output-per-input.yaml

format: quorate-trace/2
property: one-output-per-input
says: "No input record has two committed outputs, however its partition moves between the members. Wrong here: OffsetFetch ignores pending offsets"
model: exactly-once
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  transactions: { pendingOffsets: ignored }
  consumers: { a: { protocol: classic, starts: first, listener: false },
    b: { protocol: classic, starts: first, listener: false } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats, writes, markers ]
  budgets: { consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, slowPolls: 1, coordinatorChanges: 0 }
found: { by: random, seed: 1, path: "37:0:0", runs: 208, steps: 766, shrunkFrom: 8, shortest: true }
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
      producers.1.sequences.output-0: absent → 1
      producers.1.sequences.__consumer_offsets-0: absent → 1
      producers.1.transaction: "none → {number: 1, writes: [], result: commit, partitions: [__consumer_offse…"
      coordinators.0.ids.app-a.state.status: Empty → Ongoing
      coordinators.0.ids.app-a.state.partitions: "[] → [__consumer_offsets-0, output-0]"
      coordinators.0.ids.app-a.state.protocol: KIP-98 → KIP-890
      calls.producer1: "none → {request: {kind: EndTxn, producer: 1, id: app-a, identity: {producerI…"
      issued.transactions: 0 → 1
      groupCoordinators.0.groups.app.pending: "+ {producerId: 1, partition: orders-0, commit: 1}"
      applications.a.transaction: none → open
      logs.__transaction_state-0.highWatermark: 2 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-a, state: {producerId: 1, p…  + {epoch: 0, content: {kind: state, id: app-a, state: {producerId…"
      logs.output-0.highWatermark: 0 → 1
      logs.output-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, source: orders…"
      logs.__consumer_offsets-0.highWatermark: 3 → 4
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
      history.begun.1: "absent → {producer: 1, writes: [{partition: output-0, payload: {kind: record, …"
      history.group.acknowledged: "none → {at: 3, leaderEpoch: 0, offset: 1}"
  - action: ExceedPollInterval # 4
    choice: { consumer: a }
    changes:
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: "a.1 → "
      consumers.a.epoch: 2 → -1
      consumers.a.isOverdue: false → true
      consumers.a.rejoinNeeded: false → true
      consumers.b.epoch: 2 → 3
      consumers.b.owned: "[] → [orders-0]"
      consumers.b.positions: "{} → {orders-0: 0}"
      consumers.b.watched: "[] → [orders-0]"
      groupCoordinators.0.groups.app.group.generation: 2 → 3
      groupCoordinators.0.groups.app.group.leader: a.1 → b.1
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: b.1, instanceId: none, protocols: [{name: range, metadata…"
      applications.b.metadata.generation: 2 → 3
      logs.__consumer_offsets-0.highWatermark: 4 → 5
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {groupId: app, group: {type: classic, state: Stab…"
      budgets.slowPolls: 1 → 0
      history.{evicted,displaced}: "[] → [a]"
  - action: PollRecord # 5
    choice: { consumer: b, partition: orders-0 }
    changes:
      consumers.b.positions.orders-0: 0 → 1
      consumers.b.uncommitted: "[] → [orders-0]"
      consumers.b.tasks: "+ {does: process, partition: orders-0, offset: 0}"
  - action: HandleEndTxn # 6
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.sequences.output-0: 1 → absent
      producers.1.sequences.__consumer_offsets-0: 1 → absent
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [__consumer_offse… → none"
      coordinators.0.ids.app-a.state.producerEpoch: 0 → 1
      coordinators.0.ids.app-a.state.status: Ongoing → CompleteCommit
      coordinators.0.ids.app-a.state.partitions: "[__consumer_offsets-0, output-0] → []"
      coordinators.0.ids.app-a.state.lastEpoch: none → 0
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app-a, identity: {producerI… → none"
      consumers.a.phase: unjoined → joining
      consumers.a.memberId: " → a.2"
      consumers.a.owned: "[orders-0] → []"
      consumers.a.positions: "{orders-0: 1} → {}"
      consumers.a.uncommitted: "[orders-0] → []"
      consumers.a.tasks: "− {does: process, partition: orders-0, offset: 0}"
      consumers.a.isOverdue: true → false
      consumers.a.isPrepared: false → true
      consumers.b.rejoinNeeded: false → true
      connections.a.calls: "+ {request: {kind: JoinGroup, memberId: a.2, instanceId: none, protocol…"
      connections.a.ids: 1 → 2
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "+ {memberId: a.2, instanceId: none, protocols: [{name: range, metadata:…"
      groupCoordinators.0.groups.app.offsets: "{} → {orders-0: 1}"
      groupCoordinators.0.groups.app.pending: "− {producerId: 1, partition: orders-0, commit: 1}"
      applications.a.transaction: open → none
      logs.__transaction_state-0.highWatermark: 4 → 6
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-a, state: {producerId: 1, p…  + {epoch: 0, content: {kind: state, id: app-a, state: {producerId…"
      logs.output-0.highWatermark: 1 → 2
      logs.{output-0,__consumer_offsets-0}.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
      logs.__consumer_offsets-0.highWatermark: 5 → 6
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
      history.evicted: "[a] → []"
  - action: ProcessAndCommit # 7
    choice: { consumer: b }
    changes:
      producers.2.status: ready → inTransaction
      producers.2.sequences.output-0: absent → 1
      producers.2.sequences.__consumer_offsets-0: absent → 1
      producers.2.transaction: "none → {number: 2, writes: [], result: commit, partitions: [__consumer_offse…"
      coordinators.0.ids.app-b.state.status: Empty → Ongoing
      coordinators.0.ids.app-b.state.partitions: "[] → [__consumer_offsets-0, output-0]"
      coordinators.0.ids.app-b.state.protocol: KIP-98 → KIP-890
      calls.producer2: "none → {request: {kind: EndTxn, producer: 2, id: app-b, identity: {producerI…"
      issued.transactions: 1 → 2
      groupCoordinators.0.groups.app.pending: "+ {producerId: 2, partition: orders-0, commit: 1}"
      applications.b.transaction: none → open
      logs.__transaction_state-0.highWatermark: 6 → 8
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-b, state: {producerId: 2, p…  + {epoch: 0, content: {kind: state, id: app-b, state: {producerId…"
      logs.output-0.highWatermark: 2 → 3
      logs.output-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, source: orders…"
      logs.__consumer_offsets-0.highWatermark: 6 → 7
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 2, generation: …"
      history.begun.2: "absent → {producer: 2, writes: [{partition: output-0, payload: {kind: record, …"
      history.group.acknowledged.at: 3 → 6
  - action: HandleEndTxn # 8
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.status: inTransaction → ready
      producers.2.identity.producerEpoch: 0 → 1
      producers.2.sequences.output-0: 1 → absent
      producers.2.sequences.__consumer_offsets-0: 1 → absent
      producers.2.transaction: "{number: 2, writes: [], result: commit, partitions: [__consumer_offse… → none"
      coordinators.0.ids.app-b.state.producerEpoch: 0 → 1
      coordinators.0.ids.app-b.state.status: Ongoing → CompleteCommit
      coordinators.0.ids.app-b.state.partitions: "[__consumer_offsets-0, output-0] → []"
      coordinators.0.ids.app-b.state.lastEpoch: none → 0
      calls.producer2: "{request: {kind: EndTxn, producer: 2, id: app-b, identity: {producerI… → none"
      consumers.a.phase: joining → stable
      consumers.a.epoch: -1 → 4
      consumers.a.owned: "[] → [orders-0]"
      consumers.a.positions: "{} → {orders-0: 1}"
      consumers.{a,b}.rejoinNeeded: true → false
      consumers.a.isPrepared: true → false
      consumers.a.watched: "[orders-0] → []"
      consumers.b.epoch: 3 → 4
      consumers.b.owned: "[orders-0] → []"
      consumers.b.positions: "{orders-0: 1} → {}"
      consumers.b.uncommitted: "[orders-0] → []"
      consumers.b.tasks: "− {does: process, partition: orders-0, offset: 0}"
      connections.a.calls: "− {request: {kind: JoinGroup, memberId: a.2, instanceId: none, protocol…"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.generation: 3 → 4
      groupCoordinators.0.groups.app.group.members.0.protocols.0.metadata: orders|||2 → orders|||3
      groupCoordinators.0.groups.app.group.members.0.protocols.1.metadata: orders|||2 → orders|||3
      groupCoordinators.0.groups.app.group.members.0.assignment: "orders-0 → "
      groupCoordinators.0.groups.app.group.members.1.assignment: " → orders-0"
      groupCoordinators.0.groups.app.group.members.1.awaitingJoin: a.0 → none
      groupCoordinators.0.groups.app.pending: "− {producerId: 2, partition: orders-0, commit: 1}"
      applications.a.metadata.memberId: a.1 → a.2
      applications.a.metadata.generation: 2 → 4
      applications.b.metadata.generation: 3 → 4
      applications.b.transaction: open → none
      logs.__transaction_state-0.highWatermark: 8 → 10
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-b, state: {producerId: 2, p…  + {epoch: 0, content: {kind: state, id: app-b, state: {producerId…"
      logs.output-0.highWatermark: 3 → 4
      logs.output-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 2, producerEpoch: 1, r…"
      logs.__consumer_offsets-0.highWatermark: 7 → 9
      …: and 4 more
