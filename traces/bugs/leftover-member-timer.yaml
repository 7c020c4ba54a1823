# leftover-member-timer: If a group is downgraded and soon upgraded to KIP-848 again, an old timer removes a healthy classic member.
# 1. A KIP-848 group asks a classic member to rejoin, and starts a timer. The last KIP-848 member leaves, and the downgrade leaves that timer running.
# 2. The member rejoins the classic group, which knows nothing of the timer. A KIP-848 member then upgrades the group again.
# 3. The timer expires before the member next joins, and removes it. If a static member has caused the upgrade, no join is even due.
# Fixed: No release has a fix. In the model, a downgrade cancels the timers of the classic members.
#
# Violated: leftover-member-timer: If a group is downgraded and soon upgraded to KIP-848 again, an old timer removes a healthy classic member.
# The trace has 7 steps.
# See it happen: quorate replay traces/bugs/leftover-member-timer.yaml

format: quorate-trace/2
property: members-are-kept
says: "leftover-member-timer: If a group is downgraded and soon upgraded to KIP-848 again, an old timer removes a healthy classic member."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 2, consumerCrashes: 0 }
found: { by: exhaustive, states: 90, depth: 8, shortest: true }
where: { consumer: a, what: "loses orders-0, orders-1" }
steps:
  - action: StartConsumer # 1
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.type: classic → consumer
      offsetsLog.committed.app.group.state: Stable → absent
      offsetsLog.committed.app.group.generation: 1 → absent
      offsetsLog.committed.app.group.protocolType: consumer → absent
      offsetsLog.committed.app.group.protocolName: range → absent
      offsetsLog.committed.app.group.leader: a.1 → absent
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state:…"
      offsetsLog.committed.app.group.pendingMembers: "[] → absent"
      offsetsLog.committed.app.group.pendingSync: "[] → absent"
      offsetsLog.committed.app.group.groupEpoch: absent → 2
      offsetsLog.committed.app.group.assignmentEpoch: absent → 2
      offsetsLog.committed.app.group.partitions: absent → [orders-0, orders-1]
      consumers.a.tasks: "+ {does: revoked, partitions: [orders-0, orders-1]}  + {does: join}"
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → stable
      consumers.b.memberId: '"" → b.1'
      consumers.b.epoch: -1 → 2
      consumers.b.tasks: "+ {does: assigned, partitions: []}  + {does: acknowledge, partitions: []}"
      consumers.b.sentTopics: "[] → [orders]"
      connections.b.broker: none → 0
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.type: classic → consumer
      groupCoordinators.0.groups.app.group.state: Stable → absent
      groupCoordinators.0.groups.app.group.generation: 1 → absent
      groupCoordinators.0.groups.app.group.protocolType: consumer → absent
      groupCoordinators.0.groups.app.group.protocolName: range → absent
      groupCoordinators.0.groups.app.group.leader: a.1 → absent
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state:…"
      groupCoordinators.0.groups.app.group.pendingMembers: "[] → absent"
      groupCoordinators.0.groups.app.group.pendingSync: "[] → absent"
      groupCoordinators.0.groups.app.group.groupEpoch: absent → 2
      groupCoordinators.0.groups.app.group.assignmentEpoch: absent → 2
      groupCoordinators.0.groups.app.group.partitions: absent → [orders-0, orders-1]
      groupCoordinators.0.groups.app.timers: "absent → [{kind: Timeout, timer: memberJoin, memberIds: [a.1]}]"
      budgets.consumerStarts: 2 → 1
      history.holders.orders-0.type: classic → consumer
      history.holders.orders-1.type: classic → consumer
  - action: EndCallback # 2
    choice: { consumer: b }
    changes:
      consumers.b.tasks: "− {does: assigned, partitions: []}  − {does: acknowledge, partitions: []}"
      consumers.b.applied: none → []
  - action: CloseConsumer # 3
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.type: consumer → classic
      offsetsLog.committed.app.group.groupEpoch: 2 → absent
      offsetsLog.committed.app.group.assignmentEpoch: 2 → absent
      offsetsLog.committed.app.group.partitions: "[orders-0, orders-1] → absent"
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state:… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      offsetsLog.committed.app.group.state: absent → Stable
      offsetsLog.committed.app.group.generation: absent → 2
      offsetsLog.committed.app.group.protocolType: absent → consumer
      offsetsLog.committed.app.group.protocolName: absent → range
      offsetsLog.committed.app.group.leader: absent → a.1
      offsetsLog.committed.app.group.pendingMembers: absent → []
      offsetsLog.committed.app.group.pendingSync: absent → []
      consumers.{a,b}.phase: stable → unjoined
      consumers.a.epoch: 1 → -1
      consumers.a.isPrepared: true → false
      consumers.b.status: running → closed
      consumers.b.topics: "[orders] → []"
      consumers.b.memberId: b.1 → ""
      consumers.b.epoch: 2 → -1
      consumers.b.applied: "[] → none"
      consumers.b.sentTopics: "[orders] → []"
      groupCoordinators.0.groups.app.group.type: consumer → classic
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → absent
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → absent
      groupCoordinators.0.groups.app.group.partitions: "[orders-0, orders-1] → absent"
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 1, previousEpoch: 1, state:… → [{memberId: a.1, instanceId: none, protocols: [{name: range, metadata…"
      groupCoordinators.0.groups.app.group.state: absent → PreparingRebalance
      groupCoordinators.0.groups.app.group.generation: absent → 2
      groupCoordinators.0.groups.app.group.protocolType: absent → consumer
      groupCoordinators.0.groups.app.group.protocolName: absent → range
      groupCoordinators.0.groups.app.group.leader: absent → a.1
      groupCoordinators.0.groups.app.group.pendingMembers: absent → []
      groupCoordinators.0.groups.app.group.pendingSync: absent → []
      budgets.consumerCloses: 1 → 0
      history.holders.orders-0.epoch: 1 → 2
      history.holders.orders-0.type: consumer → classic
      history.holders.orders-1: "{holder: a.1, epoch: 1, type: consumer} → absent"
  - action: EndCallback # 4
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.generation: 2 → 3
      offsetsLog.committed.app.group.members.0.assignment: orders-0 → orders-0,orders-1
      consumers.a.phase: unjoined → stable
      consumers.a.epoch: -1 → 3
      consumers.a.tasks: "[{does: revoked, partitions: [orders-0, orders-1]}, {does: join}] → [{does: assigned, partitions: [orders-0, orders-1]}]"
      consumers.a.rejoinNeeded: true → false
      groupCoordinators.0.groups.app.group.state: PreparingRebalance → Stable
      groupCoordinators.0.groups.app.group.generation: 2 → 3
      groupCoordinators.0.groups.app.group.members.0.assignment: orders-0 → orders-0,orders-1
      groupCoordinators.0.groups.app.timers.0.isLeftover: absent → true
      history.holders.orders-0.epoch: 2 → 3
      history.holders.orders-1: "absent → {holder: a.1, epoch: 3, type: classic}"
  - action: StartConsumer # 5
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.type: classic → consumer
      offsetsLog.committed.app.group.state: Stable → absent
      offsetsLog.committed.app.group.generation: 3 → absent
      offsetsLog.committed.app.group.protocolType: consumer → absent
      offsetsLog.committed.app.group.protocolName: range → absent
      offsetsLog.committed.app.group.leader: a.1 → absent
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, epoch: 3, previousEpoch: 3, state:…"
      offsetsLog.committed.app.group.pendingMembers: "[] → absent"
      offsetsLog.committed.app.group.pendingSync: "[] → absent"
      offsetsLog.committed.app.group.groupEpoch: absent → 4
      offsetsLog.committed.app.group.assignmentEpoch: absent → 4
      offsetsLog.committed.app.group.partitions: absent → [orders-0, orders-1]
      consumers.a.rejoinNeeded: false → true
      consumers.b.status: closed → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → stable
      consumers.b.memberId: '"" → b.2'
      consumers.b.epoch: -1 → 4
      consumers.b.tasks: "+ {does: assigned, partitions: []}  + {does: acknowledge, partitions: []}"
      consumers.b.sentTopics: "[] → [orders]"
      connections.b.ids: 1 → 2
      groupCoordinators.0.groups.app.group.type: classic → consumer
      groupCoordinators.0.groups.app.group.state: Stable → absent
      groupCoordinators.0.groups.app.group.generation: 3 → absent
      groupCoordinators.0.groups.app.group.protocolType: consumer → absent
      groupCoordinators.0.groups.app.group.protocolName: range → absent
      groupCoordinators.0.groups.app.group.leader: a.1 → absent
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: range, metadata… → [{memberId: a.1, instanceId: none, epoch: 3, previousEpoch: 3, state:…"
      groupCoordinators.0.groups.app.group.pendingMembers: "[] → absent"
      groupCoordinators.0.groups.app.group.pendingSync: "[] → absent"
      groupCoordinators.0.groups.app.group.groupEpoch: absent → 4
      groupCoordinators.0.groups.app.group.assignmentEpoch: absent → 4
      groupCoordinators.0.groups.app.group.partitions: absent → [orders-0, orders-1]
      budgets.consumerStarts: 1 → 0
      history.holders.orders-0.type: classic → consumer
      history.holders.orders-1.type: classic → consumer
  - action: ExpireMemberTimer # 6
    choice: { consumer: a, timer: memberJoin, broker: 0 }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 4 → 5
      offsetsLog.committed.app.group.assignmentEpoch: 4 → 5
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 3, previousEpoch: 3, state:… → [{memberId: b.2, instanceId: none, epoch: 5, previousEpoch: 4, state:…"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 3 → -1
      consumers.b.epoch: 4 → 5
      consumers.b.received: none → [orders-0, orders-1]
      groupCoordinators.0.groups.app.group.groupEpoch: 4 → 5
      groupCoordinators.0.groups.app.group.assignmentEpoch: 4 → 5
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 3, previousEpoch: 3, state:… → [{memberId: b.2, instanceId: none, epoch: 5, previousEpoch: 4, state:…"
      groupCoordinators.0.groups.app.timers: "[{kind: Timeout, timer: memberJoin, memberIds: [a.1], isLeftover: tru… → absent"
      history.incidents: "{} → {timeout: {timer: join}}"
      history.evicted: "[] → [a]"
      history.holders.orders-0.holder: a.1 → b.2
      history.holders.orders-0.epoch: 3 → 5
      history.holders.orders-1.holder: a.1 → b.2
      history.holders.orders-1.epoch: 3 → 5
  - action: EndCallback # 7
    choice: { consumer: a }
    changes:
      consumers.a.tasks: "[{does: assigned, partitions: [orders-0, orders-1]}] → [{does: lost, partitions: [orders-0, orders-1]}, {does: join}]"
      consumers.a.isPrepared: false → true
      history.incidents.dropped: 'absent → {consumer: a, what: "loses orders-0, orders-1"}'
