# upgrade-overlap: An upgrade to KIP-848 reassigns a partition that a cooperative member is still revoking.
# 1. A cooperative member is in its revoked callback. The stored assignment no longer has that partition.
# 2. A KIP-848 member joins. The converted group treats the partition as unowned, and assigns it.
# Fixed: No release has a fix. In the model, an upgrade keeps the claims of each member as partitions to revoke.
#
# Violated: upgrade-overlap: An upgrade to KIP-848 reassigns a partition that a cooperative member is still revoking.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/upgrade-overlap.yaml

format: quorate-trace/2
property: members-do-not-overlap
says: "upgrade-overlap: An upgrade to KIP-848 reassigns a partition that a cooperative member is still revoking."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: classic, assignors: [ cooperative-sticky ], autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later },
    c: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 2, consumerCloses: 0, consumerCrashes: 0 }
found: { by: exhaustive, states: 13, depth: 4, shortest: true }
where: { partition: orders-1, consumer: a, other: b }
steps:
  - action: StartConsumer # 1
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.generation: 1 → 2
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti… → [{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti…"
      consumers.a.epoch: 1 → 2
      consumers.a.tasks: "+ {does: revoked, partitions: [orders-1]}  + {does: assigned, partitions: []}"
      consumers.a.rejoinNeeded: false → true
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → stable
      consumers.b.memberId: '"" → b.1'
      consumers.b.epoch: -1 → 2
      consumers.b.tasks: "[] → [{does: assigned, partitions: []}]"
      consumers.b.sentTopics: "[] → [orders]"
      connections.b.broker: none → 0
      connections.b.ids: 0 → 1
      groupCoordinators.0.groups.app.group.generation: 1 → 2
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti… → [{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti…"
      budgets.consumerStarts: 2 → 1
      history.holders.orders-0.epoch: 1 → 2
  - action: EndCallback # 2
    choice: { consumer: b }
    changes:
      consumers.b.tasks: "[{does: assigned, partitions: []}] → []"
  - action: StartConsumer # 3
    choice: { consumer: c }
    changes:
      offsetsLog.committed.app.group.type: classic → consumer
      offsetsLog.committed.app.group.state: Stable → absent
      offsetsLog.committed.app.group.generation: 2 → absent
      offsetsLog.committed.app.group.protocolType: consumer → absent
      offsetsLog.committed.app.group.protocolName: cooperative-sticky → absent
      offsetsLog.committed.app.group.leader: a.1 → absent
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 2, state:…"
      offsetsLog.committed.app.group.pendingMembers: "[] → absent"
      offsetsLog.committed.app.group.pendingSync: "[] → absent"
      offsetsLog.committed.app.group.groupEpoch: absent → 3
      offsetsLog.committed.app.group.assignmentEpoch: absent → 3
      offsetsLog.committed.app.group.partitions: absent → [orders-0, orders-1]
      consumers.b.epoch: 2 → 3
      consumers.b.owned: "[] → [orders-1]"
      consumers.b.tasks: "+ {does: assigned, partitions: [orders-1]}"
      consumers.c.status: new → running
      consumers.c.topics: "[] → [orders]"
      consumers.c.phase: unjoined → stable
      consumers.c.memberId: '"" → c.1'
      consumers.c.epoch: -1 → 3
      consumers.c.tasks: "+ {does: assigned, partitions: []}  + {does: acknowledge, partitions: []}"
      consumers.c.sentTopics: "[] → [orders]"
      connections.c.broker: none → 0
      connections.c.ids: 0 → 1
      groupCoordinators.0.groups.app.group.type: classic → consumer
      groupCoordinators.0.groups.app.group.state: Stable → absent
      groupCoordinators.0.groups.app.group.generation: 2 → absent
      groupCoordinators.0.groups.app.group.protocolType: consumer → absent
      groupCoordinators.0.groups.app.group.protocolName: cooperative-sticky → absent
      groupCoordinators.0.groups.app.group.leader: a.1 → absent
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, protocols: [{name: cooperative-sti… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 2, state:…"
      groupCoordinators.0.groups.app.group.pendingMembers: "[] → absent"
      groupCoordinators.0.groups.app.group.pendingSync: "[] → absent"
      groupCoordinators.0.groups.app.group.groupEpoch: absent → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: absent → 3
      groupCoordinators.0.groups.app.group.partitions: absent → [orders-0, orders-1]
      budgets.consumerStarts: 1 → 0
      history.holders.orders-0.type: classic → consumer
      history.holders.orders-1.holder: a.1 → b.1
      history.holders.orders-1.epoch: 1 → 3
      …: and 1 more
