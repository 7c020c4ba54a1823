# Violated: No input record has two committed outputs, however its partition moves between the members. Wrong here: the group does not check the generation in TxnOffsetCommit
# The trace has 10 steps.
# See it happen: quorate replay traces/exactly-once/one-output-per-input-3.yaml

format: quorate-trace/2
property: one-output-per-input
says: "No input record has two committed outputs, however its partition moves between the members. Wrong here: the group does not check the generation in TxnOffsetCommit"
model: exactly-once
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { commitCheck: anyGeneration }
  consumers: { a: { protocol: classic, instanceId: s, starts: first, listener: false },
    b: { protocol: classic, starts: later, listener: false } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats, writes, markers ]
  budgets: { consumerCloses: 0, consumerCrashes: 0, slowPolls: 1, coordinatorChanges: 0 }
found: { by: random, seed: 1, path: "1099:0:0", runs: 3300, steps: 14791, shrunkFrom: 11, shortest: true }
where: { record: orders-1@0 }
steps:
  - action: AppendRecord # 1
    choice: { partition: orders-1 }
    changes:
      ends.orders-1: 0 → 1
      budgets.records: 1 → 0
  - action: PollRecord # 2
    choice: { consumer: a, partition: orders-1 }
    changes:
      consumers.a.positions.orders-1: 0 → 1
      consumers.a.uncommitted: "[] → [orders-1]"
      consumers.a.tasks: "+ {does: process, partition: orders-1, offset: 0}"
  - action: ExceedPollInterval # 3
    choice: { consumer: a }
    changes:
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: "a.1 → "
      consumers.a.epoch: 1 → -1
      consumers.a.isOverdue: false → true
      consumers.a.rejoinNeeded: false → true
      budgets.slowPolls: 1 → 0
      history.{evicted,displaced}: "[] → [a]"
  - action: StartConsumer # 4
    choice: { consumer: b }
    changes:
      producers.2.status: absent → ready
      producers.2.identity: "none → {producerId: 2, producerEpoch: 0}"
      coordinators.0.ids.app-b: "absent → {state: {producerId: 2, producerEpoch: 0, status: Empty, partitions: …"
      issued.producerIds: 1 → 2
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → joining
      consumers.b.memberId: " → b.1"
      consumers.b.sentTopics: "[] → [orders]"
      consumers.b.rejoinNeeded: false → true
      consumers.b.isPrepared: false → true
      connections.b.broker: none → 0
      connections.b.calls: "+ {request: {kind: JoinGroup, memberId: b.1, instanceId: none, protocol…"
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.state: Stable → PreparingRebalance
      groupCoordinators.0.groups.app.group.members: "+ {memberId: b.1, instanceId: none, protocols: [{name: range, metadata:…"
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-b, state: {producerId: 2, p…"
      budgets.consumerStarts: 1 → 0
      history.initialised: "{app-a: [1]} → {app-a: [1], app-b: [2]}"
      history.identities.2: "absent → [{producerId: 2, producerEpoch: 0}]"
  - action: TimeOutRebalance # 5
    choice: { timer: join, broker: 0 }
    changes:
      consumers.b.phase: joining → stable
      consumers.b.epoch: -1 → 2
      consumers.b.owned: "[] → [orders-1]"
      consumers.b.positions: "{} → {orders-1: 0}"
      consumers.b.rejoinNeeded: true → false
      consumers.b.isPrepared: true → false
      consumers.b.watched: "[] → [orders-0, orders-1]"
      connections.b.calls: "− {request: {kind: JoinGroup, memberId: b.1, instanceId: none, protocol…"
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.leader: a.1 → b.1
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0,orders-1 → orders-0
      groupCoordinators.0.groups.app.group.members.1.assignment: " → orders-1"
      groupCoordinators.0.groups.app.group.members.1.awaitingJoin: b.0 → none
      groupCoordinators.0.groups.app.group.pendingSync: "[] → [a.1]"
      applications.b.metadata.memberId: " → b.1"
      applications.b.metadata.generation: -1 → 2
      logs.__consumer_offsets-0.highWatermark: 2 → 3
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {groupId: app, group: {type: classic, state: Stab…"
  - action: PollRecord # 6
    choice: { consumer: b, partition: orders-1 }
    changes:
      consumers.b.positions.orders-1: 0 → 1
      consumers.b.uncommitted: "[] → [orders-1]"
      consumers.b.tasks: "+ {does: process, partition: orders-1, offset: 0}"
  - action: ProcessAndCommit # 7
    choice: { consumer: b }
    changes:
      producers.2.status: ready → inTransaction
      producers.2.sequences.output-0: absent → 1
      producers.2.sequences.__consumer_offsets-0: absent → 1
      producers.2.transaction: "none → {number: 1, writes: [], result: commit, partitions: [__consumer_offse…"
      coordinators.0.ids.app-b.state.status: Empty → Ongoing
      coordinators.0.ids.app-b.state.partitions: "[] → [__consumer_offsets-0, output-0]"
      coordinators.0.ids.app-b.state.protocol: KIP-98 → KIP-890
      calls.producer2: "none → {request: {kind: EndTxn, producer: 2, id: app-b, identity: {producerI…"
      issued.transactions: 0 → 1
      groupCoordinators.0.groups.app.pending: "+ {producerId: 2, partition: orders-1, commit: 1}"
      applications.b.transaction: none → open
      logs.__transaction_state-0.highWatermark: 2 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-b, state: {producerId: 2, p…  + {epoch: 0, content: {kind: state, id: app-b, state: {producerId…"
      logs.output-0.highWatermark: 0 → 1
      logs.output-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, source: orders…"
      logs.__consumer_offsets-0.highWatermark: 3 → 4
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 2, generation: …"
      history.begun.1: "absent → {producer: 2, writes: [{partition: output-0, payload: {kind: record, …"
      history.group.acknowledged: "none → {at: 3, leaderEpoch: 0, offset: 1}"
  - action: HandleEndTxn # 8
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.status: inTransaction → ready
      producers.2.identity.producerEpoch: 0 → 1
      producers.2.sequences.output-0: 1 → absent
      producers.2.sequences.__consumer_offsets-0: 1 → absent
      producers.2.transaction: "{number: 1, writes: [], result: commit, partitions: [__consumer_offse… → none"
      coordinators.0.ids.app-b.state.producerEpoch: 0 → 1
      coordinators.0.ids.app-b.state.status: Ongoing → CompleteCommit
      coordinators.0.ids.app-b.state.partitions: "[__consumer_offsets-0, output-0] → []"
      coordinators.0.ids.app-b.state.lastEpoch: none → 0
      calls.producer2: "{request: {kind: EndTxn, producer: 2, id: app-b, identity: {producerI… → none"
      consumers.b.uncommitted: "[orders-1] → []"
      consumers.b.tasks: "− {does: process, partition: orders-1, offset: 0}"
      groupCoordinators.0.groups.app.offsets: "{} → {orders-1: 1}"
      groupCoordinators.0.groups.app.pending: "− {producerId: 2, partition: orders-1, commit: 1}"
      applications.b.transaction: open → none
      logs.__transaction_state-0.highWatermark: 4 → 6
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-b, state: {producerId: 2, p…  + {epoch: 0, content: {kind: state, id: app-b, state: {producerId…"
      logs.output-0.highWatermark: 1 → 2
      logs.{output-0,__consumer_offsets-0}.entries: "+ {epoch: 0, content: {kind: marker, producerId: 2, producerEpoch: 1, r…"
      logs.__consumer_offsets-0.highWatermark: 4 → 5
      history.begun.1.hasSucceeded: false → true
      history.identities.2: "+ {producerId: 2, producerEpoch: 1}"
  - action: ProcessAndCommit # 9
    choice: { consumer: a }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.sequences.output-0: absent → 1
      producers.1.sequences.__consumer_offsets-0: absent → 1
      producers.1.transaction: "none → {number: 2, writes: [], result: commit, partitions: [__consumer_offse…"
      coordinators.0.ids.app-a.state.status: Empty → Ongoing
      coordinators.0.ids.app-a.state.partitions: "[] → [__consumer_offsets-0, output-0]"
      coordinators.0.ids.app-a.state.protocol: KIP-98 → KIP-890
      calls.producer1: "none → {request: {kind: EndTxn, producer: 1, id: app-a, identity: {producerI…"
      issued.transactions: 1 → 2
      groupCoordinators.0.groups.app.pending: "+ {producerId: 1, partition: orders-1, commit: 1}"
      applications.a.transaction: none → open
      logs.__transaction_state-0.highWatermark: 6 → 8
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-a, state: {producerId: 1, p…  + {epoch: 0, content: {kind: state, id: app-a, state: {producerId…"
      logs.output-0.highWatermark: 2 → 3
      logs.output-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, source: orders…"
      logs.__consumer_offsets-0.highWatermark: 5 → 6
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
      history.begun.2: "absent → {producer: 1, writes: [{partition: output-0, payload: {kind: record, …"
      history.group.acknowledged.at: 3 → 5
  - action: HandleEndTxn # 10
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.sequences.output-0: 1 → absent
      producers.1.sequences.__consumer_offsets-0: 1 → absent
      producers.1.transaction: "{number: 2, writes: [], result: commit, partitions: [__consumer_offse… → none"
      coordinators.0.ids.app-a.state.producerEpoch: 0 → 1
      coordinators.0.ids.app-a.state.status: Ongoing → CompleteCommit
      coordinators.0.ids.app-a.state.partitions: "[__consumer_offsets-0, output-0] → []"
      coordinators.0.ids.app-a.state.lastEpoch: none → 0
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app-a, identity: {producerI… → none"
      consumers.a.phase: unjoined → stable
      consumers.a.memberId: " → a.2"
      consumers.a.epoch: -1 → 2
      consumers.a.owned: "[orders-0, orders-1] → [orders-0]"
      consumers.a.positions: "{orders-0: 0, orders-1: 1} → {orders-0: 0}"
      consumers.a.uncommitted: "[orders-1] → []"
      consumers.a.tasks: "− {does: process, partition: orders-1, offset: 0}"
      consumers.a.isOverdue: true → false
      consumers.a.rejoinNeeded: true → false
      consumers.a.watched: "[orders-0, orders-1] → []"
      connections.a.ids: 1 → 2
      groupCoordinators.0.groups.app.group.members.0.memberId: a.1 → a.2
      groupCoordinators.0.groups.app.pending: "− {producerId: 1, partition: orders-1, commit: 1}"
      applications.a.metadata.memberId: a.1 → a.2
      applications.a.metadata.generation: 1 → 2
      applications.a.transaction: open → none
      logs.__transaction_state-0.highWatermark: 8 → 10
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app-a, state: {producerId: 1, p…  + {epoch: 0, content: {kind: state, id: app-a, state: {producerId…"
      logs.output-0.highWatermark: 3 → 4
      logs.output-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
      logs.__consumer_offsets-0.highWatermark: 6 → 8
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…  + {epoch: 0, content: {groupId: app, group: {type: classic, state…"
      history.begun.2.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
      history.{evicted,displaced}: "[a] → []"
