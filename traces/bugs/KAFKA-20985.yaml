# KAFKA-20985: A static member's abandoned JoinGroup arrives after the retry, and fences the member.
# 1. A static member gives up waiting for its JoinGroup, and rejoins.
# 2. The first request arrives, and replaces the member as a new process would.
# Fixed: No release has a fix. In the model, the coordinator drops a join that a later request has overtaken.
#
# Violated: KAFKA-20985: A static member's abandoned JoinGroup arrives after the retry, and fences the member.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-20985.yaml

format: quorate-trace/2
property: consumers-fail-for-a-reason
says: "KAFKA-20985: A static member's abandoned JoinGroup arrives after the retry, and fences the member."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, instanceId: s, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerCloses: 0, consumerCrashes: 0, lateRequests: 1 }
found: { by: exhaustive, states: 9, depth: 5, shortest: true }
where: { consumer: a, error: FENCED_INSTANCE_ID }
steps:
  - action: StartConsumer # 1
    choice: { consumer: a }
    changes:
      consumers.a.status: new → running
      consumers.a.topics: "[] → [orders]"
      consumers.a.phase: unjoined → joining
      consumers.a.sentTopics: "[] → [orders]"
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      connections.a.calls: '+ {request: {kind: JoinGroup, memberId: "", instanceId: s, protocolType…'
      budgets.consumerStarts: 1 → 0
  - action: AbandonGroupRequest # 2
    choice: { consumer: a }
    changes:
      connections.a.number: 0 → 1
      connections.a.late: 'none → {kind: JoinGroup, memberId: "", instanceId: s, protocolType: consumer…'
      budgets.lateRequests: 1 → 0
  - action: HandleGroupRequest # 3
    choice: { consumer: a, broker: 0 }
    changes:
      offsetsLog.committed.app: "absent → {group: {type: classic, state: Empty, generation: 0, protocolType: no…"
      connections.a.broker: none → 0
      connections.a.calls.0.response: sent → held
      connections.a.ids: 0 → 1
      groupCoordinators.0.groups.app: "absent → {group: {type: classic, state: PreparingRebalance, generation: 0, pro…"
  - action: HandleLateGroupRequest # 4
    choice: { consumer: a, broker: 0 }
    changes:
      consumers.a.status: running → failed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: joining → unjoined
      consumers.a.sentTopics: "[orders] → []"
      consumers.a.rejoinNeeded: true → false
      consumers.a.isPrepared: true → false
      connections.a.broker: 0 → none
      connections.a.calls: '− {request: {kind: JoinGroup, memberId: "", instanceId: s, protocolType…'
      connections.a.late: '{kind: JoinGroup, memberId: "", instanceId: s, protocolType: consumer… → none'
      connections.a.ids: 1 → 2
      groupCoordinators.0.groups.app.group.members.0.memberId: a.1 → a.2
      groupCoordinators.0.groups.app.group.members.0.awaitingJoin: a.1 → ""
      history.incidents.fatal: "absent → {consumer: a, error: FENCED_INSTANCE_ID}"
      history.orphanedIds: "[] → [a.2]"
