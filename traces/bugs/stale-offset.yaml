# stale-offset: A consumer gets a stale committed offset from a deposed group coordinator, so a transactional application processes a record twice.
# 1. The broker of the group coordinator loses its link to the controller, and another broker takes over. Clients still reach both.
# 2. The application commits the output and the offset of its first input. Only the new coordinator can commit that offset.
# 3. It aborts the next transaction, and rewinds to the committed offset. Its consumer still uses the old coordinator, which has none.
# 4. It processes the first input again. Its generation is valid, so that transaction commits too.
# Fixed: No fix is known, because the bug is unreported. In the model, responses name the coordinator's leader epoch, and the consumer rejects an offset from an older coordinator than it or its producer has seen.
#
# Violated: stale-offset: A consumer gets a stale committed offset from a deposed group coordinator, so a transactional application processes a record twice.
# The trace has 27 steps.
# See it happen: quorate replay traces/bugs/stale-offset.yaml

format: quorate-trace/2
property: processed-once
says: "stale-offset: A consumer gets a stale committed offset from a deposed group coordinator, so a transactional application processes a record twice."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  transactions: { producers: [ { protocol: KIP-98 } ], application: exactly-once,
    stateTopic: { replicationFactor: 1, minInsyncReplicas: 2, startIndex: 1 },
    offsetsTopic: { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }, offlinePartition: skipped }
  start: settled
  diskReports: withControl
  prompt: [ clients, checkpoints, control, fetches, elections, answers, verification ]
  budgets: { sessionExpiries: 0, cuts: 1, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0, transactionsBegun: 0, producerStarts: 0,
    applicationAborts: 1, producerCrashes: 0, lateRequests: 0, lateMarkers: 0, failedSends: 0, transactionTimeouts: 0,
    stateWriteTimeouts: 0, idExpiries: 0, rebalances: 0, reads: 0 }
found: { by: exhaustive, states: 2415, depth: 28, shortest: true }
where: { input: 0, times: 2 }
steps:
  - action: CutLink # 1
    choice: { from: broker1, to: controller, inFlight: kept }
    changes:
      links.broker1>controller: true → false
      budgets.cuts: 1 → 0
  - action: ExpireLostSession # 2
    choice: { broker: 1 }
    changes:
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.__consumer_offsets-0.leader: 1 → 2
      metadata.2.partitions.__consumer_offsets-0.leaderEpoch: 1 → 2
      replicas.2/__consumer_offsets-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.2/__consumer_offsets-0.leader: 1 → 2
      replicas.2/__consumer_offsets-0.leaderEpoch: 1 → 2
      replicas.2/__consumer_offsets-0.partitionEpoch: 1 → 2
      replicas.2/__consumer_offsets-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      replicas.2/__consumer_offsets-0.fetcher: "{state: fetching, awaiting: true} → none"
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…"
      metadataLog.committed: 4 → 5
      controller.sessions: "[1, 2] → [2]"
      followers.2.position: 4 → 5
  - action: FetchOffset # 3
    choice: { member: 1, broker: 1 }
    changes:
      members.1.position: none → 0
  - action: PollInput # 4
    choice: { member: 1 }
    changes:
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      members.1.position: 0 → 1
      members.1.input: none → 0
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 0 → 1
  - action: HandleAddPartitions # 5
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 1 → 2
      checkpoints.2.__transaction_state-0: 1 → 2
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.2.ids.app.state.status: Empty → Ongoing
      coordinators.2.ids.app.state.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: record, value: 1, input: 0, producerId: 1, producerEpoch: 0, s…"
      calls.producer1.request.protocol: absent → KIP-98
  - action: ReceiveRecord # 6
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/orders-0.log: "+ {epoch: 1, value: -1, content: {kind: record, value: 1, input: 0, pro…"
      replicas.2/orders-0.highWatermark: 0 → 1
      checkpoints.2.orders-0: 0 → 1
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1, input: 0}}"
      calls.producer1.request.kind: Produce → AddPartitionsToTxn
      calls.producer1.request.partition: orders-0 → __consumer_offsets-0
      calls.producer1.request.written: "{kind: record, value: 1, input: 0, producerId: 1, producerEpoch: 0, s… → absent"
      calls.producer1.request.protocol: KIP-98 → absent
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
  - action: HandleAddPartitions # 7
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 2 → 3
      checkpoints.2.__transaction_state-0: 2 → 3
      producers.1.transaction.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      coordinators.2.ids.app.state.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: offset, offset: 1, member: 1, generation: 1, value: 2, produce…"
      calls.producer1.request.protocol: absent → KIP-98
  - action: ReceiveRecord # 8
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__consumer_offsets-0.log: "+ {epoch: 2, value: 0, content: {kind: offset, offset: 1, member: 1, ge…"
      replicas.2/__consumer_offsets-0.highWatermark: 0 → 1
      checkpoints.2.__consumer_offsets-0: 0 → 1
      history.begun.1.called: none → commit
      history.group.acknowledged: "none → {at: 0, leaderEpoch: 2, offset: 1}"
      producers.1.sequences.__consumer_offsets-0: absent → 1
      producers.1.transaction.writes: "− {partition: __consumer_offsets-0, payload: {kind: offset, offset: 1, …"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: __consumer_offsets-0 → absent
      calls.producer1.request.written: "{kind: offset, offset: 1, member: 1, generation: 1, value: 2, produce… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
  - action: HandleEndTxn # 9
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 3 → 4
      checkpoints.2.__transaction_state-0: 3 → 4
      history.begun.1.hasSucceeded: false → true
      producers.1.status: inTransaction → ready
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [__consumer_offse… → none"
      members.1.input: 0 → none
      coordinators.2.ids.app.state.status: Ongoing → PrepareCommit
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.{marker2/app/orders-0,marker2/app/__consumer_offsets-0}: "none → {request: {kind: WriteTxnMarkers, coordinator: 2, id: app, partition:…"
  - action: AppendMarker # 10
    choice: { call: marker2/app/orders-0, broker: 2 }
    changes:
      replicas.2/orders-0.log: "+ {epoch: 1, value: 0, content: {kind: marker, producerId: 1, producerE…"
      replicas.2/orders-0.highWatermark: 1 → 2
      checkpoints.2.orders-0: 1 → 2
      calls.marker2/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 2, id: app, partition:… → none"
  - action: AppendMarker # 11
    choice: { call: marker2/app/__consumer_offsets-0, broker: 2 }
    changes:
      replicas.2/__consumer_offsets-0.log: "+ {epoch: 2, value: 0, content: {kind: marker, producerId: 1, producerE…"
      replicas.2/__consumer_offsets-0.highWatermark: 1 → 2
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 4 → 5
      checkpoints.2.__consumer_offsets-0: 1 → 2
      checkpoints.2.__transaction_state-0: 4 → 5
      coordinators.2.ids.app.state.status: PrepareCommit → CompleteCommit
      coordinators.2.ids.app.state.partitions: "[__consumer_offsets-0, orders-0] → []"
      calls.marker2/app/__consumer_offsets-0: "{request: {kind: WriteTxnMarkers, coordinator: 2, id: app, partition:… → none"
  - action: PollInputAndAbort # 12
    choice: { member: 1 }
    changes:
      budgets.applicationAborts: 1 → 0
      history.begun.2: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      members.1.position: 1 → 2
      members.1.input: none → 1
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 1 → 2
  - action: HandleAddPartitions # 13
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 5 → 6
      checkpoints.2.__transaction_state-0: 5 → 6
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.2.ids.app.state.status: CompleteCommit → Ongoing
      coordinators.2.ids.app.state.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: record, value: 1, input: 1, producerId: 1, producerEpoch: 0, s…"
      calls.producer1.request.protocol: absent → KIP-98
  - action: ReceiveRecord # 14
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/orders-0.log: "+ {epoch: 1, value: -2, content: {kind: record, value: 1, input: 1, pro…"
      replicas.2/orders-0.highWatermark: 2 → 3
      checkpoints.2.orders-0: 2 → 3
      producers.1.sequences.orders-0: 1 → 2
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1, input: 1}}"
      calls.producer1.request.kind: Produce → AddPartitionsToTxn
      calls.producer1.request.partition: orders-0 → __consumer_offsets-0
      calls.producer1.request.written: "{kind: record, value: 1, input: 1, producerId: 1, producerEpoch: 0, s… → absent"
      calls.producer1.request.protocol: KIP-98 → absent
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
  - action: HandleAddPartitions # 15
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 6 → 7
      checkpoints.2.__transaction_state-0: 6 → 7
      producers.1.transaction.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      coordinators.2.ids.app.state.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: offset, offset: 2, member: 1, generation: 1, value: 2, produce…"
      calls.producer1.request.protocol: absent → KIP-98
  - action: ReceiveRecord # 16
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__consumer_offsets-0.log: "+ {epoch: 2, value: 0, content: {kind: offset, offset: 2, member: 1, ge…"
      replicas.2/__consumer_offsets-0.highWatermark: 2 → 3
      checkpoints.2.__consumer_offsets-0: 2 → 3
      history.begun.2.called: none → abort
      history.group.acknowledged.at: 0 → 2
      history.group.acknowledged.offset: 1 → 2
      producers.1.sequences.__consumer_offsets-0: 1 → 2
      producers.1.transaction.writes: "− {partition: __consumer_offsets-0, payload: {kind: offset, offset: 2, …"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: __consumer_offsets-0 → absent
      calls.producer1.request.written: "{kind: offset, offset: 2, member: 1, generation: 1, value: 2, produce… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → abort
  - action: HandleEndTxn # 17
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 7 → 8
      checkpoints.2.__transaction_state-0: 7 → 8
      history.begun.2.hasSucceeded: false → true
      producers.1.status: inTransaction → ready
      producers.1.transaction: "{number: 2, writes: [], result: abort, partitions: [__consumer_offset… → none"
      members.1.position: 2 → none
      members.1.input: 1 → none
      coordinators.2.ids.app.state.status: Ongoing → PrepareAbort
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.{marker2/app/orders-0,marker2/app/__consumer_offsets-0}: "none → {request: {kind: WriteTxnMarkers, coordinator: 2, id: app, partition:…"
  - action: AppendMarker # 18
    choice: { call: marker2/app/orders-0, broker: 2 }
    changes:
      replicas.2/orders-0.log: "+ {epoch: 1, value: 0, content: {kind: marker, producerId: 1, producerE…"
      replicas.2/orders-0.highWatermark: 3 → 4
      checkpoints.2.orders-0: 3 → 4
      calls.marker2/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 2, id: app, partition:… → none"
  - action: AppendMarker # 19
    choice: { call: marker2/app/__consumer_offsets-0, broker: 2 }
    changes:
      replicas.2/__consumer_offsets-0.log: "+ {epoch: 2, value: 0, content: {kind: marker, producerId: 1, producerE…"
      replicas.2/__consumer_offsets-0.highWatermark: 3 → 4
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 8 → 9
      checkpoints.2.__consumer_offsets-0: 3 → 4
      checkpoints.2.__transaction_state-0: 8 → 9
      coordinators.2.ids.app.state.status: PrepareAbort → CompleteAbort
      coordinators.2.ids.app.state.partitions: "[__consumer_offsets-0, orders-0] → []"
      calls.marker2/app/__consumer_offsets-0: "{request: {kind: WriteTxnMarkers, coordinator: 2, id: app, partition:… → none"
  - action: FetchOffset # 20
    choice: { member: 1, broker: 1 }
    changes:
      members.1.position: none → 0
  - action: PollInput # 21
    choice: { member: 1 }
    changes:
      history.begun.3: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 3, writes: [{partition: orders-0, payload: {kind: record, va…"
      members.1.position: 0 → 1
      members.1.input: none → 0
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 2 → 3
  - action: HandleAddPartitions # 22
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 9 → 10
      checkpoints.2.__transaction_state-0: 9 → 10
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.2.ids.app.state.status: CompleteAbort → Ongoing
      coordinators.2.ids.app.state.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: record, value: 1, input: 0, producerId: 1, producerEpoch: 0, s…"
      calls.producer1.request.protocol: absent → KIP-98
  - action: ReceiveRecord # 23
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/orders-0.log: "+ {epoch: 1, value: -3, content: {kind: record, value: 1, input: 0, pro…"
      replicas.2/orders-0.highWatermark: 4 → 5
      checkpoints.2.orders-0: 4 → 5
      producers.1.sequences.orders-0: 2 → 3
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1, input: 0}}"
      calls.producer1.request.kind: Produce → AddPartitionsToTxn
      calls.producer1.request.partition: orders-0 → __consumer_offsets-0
      calls.producer1.request.written: "{kind: record, value: 1, input: 0, producerId: 1, producerEpoch: 0, s… → absent"
      calls.producer1.request.protocol: KIP-98 → absent
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
  - action: HandleAddPartitions # 24
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 10 → 11
      checkpoints.2.__transaction_state-0: 10 → 11
      producers.1.transaction.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      coordinators.2.ids.app.state.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: offset, offset: 1, member: 1, generation: 1, value: 2, produce…"
      calls.producer1.request.protocol: absent → KIP-98
  - action: ReceiveRecord # 25
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__consumer_offsets-0.log: "+ {epoch: 2, value: 0, content: {kind: offset, offset: 1, member: 1, ge…"
      replicas.2/__consumer_offsets-0.highWatermark: 4 → 5
      checkpoints.2.__consumer_offsets-0: 4 → 5
      history.begun.3.called: none → commit
      history.group.acknowledged.at: 2 → 4
      history.group.acknowledged.offset: 2 → 1
      producers.1.sequences.__consumer_offsets-0: 2 → 3
      producers.1.transaction.writes: "− {partition: __consumer_offsets-0, payload: {kind: offset, offset: 1, …"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: __consumer_offsets-0 → absent
      calls.producer1.request.written: "{kind: offset, offset: 1, member: 1, generation: 1, value: 2, produce… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
  - action: HandleEndTxn # 26
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 11 → 12
      checkpoints.2.__transaction_state-0: 11 → 12
      history.begun.3.hasSucceeded: false → true
      producers.1.status: inTransaction → ready
      producers.1.transaction: "{number: 3, writes: [], result: commit, partitions: [__consumer_offse… → none"
      members.1.input: 0 → none
      coordinators.2.ids.app.state.status: Ongoing → PrepareCommit
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.{marker2/app/orders-0,marker2/app/__consumer_offsets-0}: "none → {request: {kind: WriteTxnMarkers, coordinator: 2, id: app, partition:…"
  - action: AppendMarker # 27
    choice: { call: marker2/app/orders-0, broker: 2 }
    changes:
      replicas.2/orders-0.log: "+ {epoch: 1, value: 0, content: {kind: marker, producerId: 1, producerE…"
      replicas.2/orders-0.highWatermark: 5 → 6
      checkpoints.2.orders-0: 5 → 6
      calls.marker2/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 2, id: app, partition:… → none"
