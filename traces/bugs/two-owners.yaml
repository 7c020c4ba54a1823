# two-owners: With KIP-848 and without any fault, two members own one partition.
# 1. A member gets a partition while it still works on an earlier assignment. A new member joins, and the target moves that partition.
# 2. The member reports the earlier assignment, which lacks the partition. The coordinator treats that as a revocation.
# 3. Both members add the partition.
# Fixed: No release has a fix. In the model, a heartbeat also lists the partitions that the consumer has yet to add.
#
# Violated: two-owners: With KIP-848 and without any fault, two members own one partition.
# The trace has 11 steps.
# See it happen: quorate replay traces/bugs/two-owners.yaml

format: quorate-trace/2
property: members-do-not-overlap
says: "two-owners: With KIP-848 and without any fault, two members own one partition."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: consumer, autoCommit: false, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: first },
    b: { client: java, protocol: consumer, autoCommit: false, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, polls ]
  budgets: { records: 0, consumerStarts: 2, consumerCrashes: 0 }
found: { by: exhaustive, states: 361, depth: 12, shortest: true }
where: { partition: orders-1, consumer: a, other: b }
steps:
  - action: CloseConsumer # 1
    choice: { consumer: a }
    changes:
      consumers.a.tasks: "+ {does: revoked, partitions: [orders-0, orders-1]}  + {does: leave}"
      budgets.consumerCloses: 1 → 0
  - action: StartConsumer # 2
    choice: { consumer: b }
    changes:
      consumers.b.status: new → running
      consumers.b.topics: "[] → [orders]"
      consumers.b.phase: unjoined → joining
      consumers.b.memberId: '"" → b.1'
      consumers.b.epoch: -1 → 0
      consumers.b.owes: nothing → everything
      connections.b.ids: 0 → 1
      budgets.consumerStarts: 2 → 1
  - action: SendGroupHeartbeat # 3
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 2 → 3
      offsetsLog.committed.app.group.assignmentEpoch: 2 → 3
      offsetsLog.committed.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:…"
      consumers.b.phase: joining → stable
      consumers.b.epoch: 0 → 3
      consumers.b.tasks: "+ {does: assigned, partitions: []}  + {does: acknowledge, partitions: []}"
      consumers.b.sentTopics: "[] → [orders]"
      consumers.b.owes: everything → nothing
      connections.b.broker: none → 0
      groupCoordinators.0.groups.app.group.groupEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.assignmentEpoch: 2 → 3
      groupCoordinators.0.groups.app.group.members: "[{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:… → [{memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state:…"
  - action: EndCallback # 4
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 3 → 4
      offsetsLog.committed.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state: …"
      consumers.a.status: running → closed
      consumers.a.topics: "[orders] → []"
      consumers.a.phase: stable → unjoined
      consumers.a.memberId: a.1 → ""
      consumers.a.epoch: 2 → -1
      consumers.a.owned: "[orders-0, orders-1] → []"
      consumers.a.tasks: "− {does: revoked, partitions: [orders-0, orders-1]}  − {does: leave}"
      consumers.a.applied: "[orders-0, orders-1] → none"
      consumers.a.sentTopics: "[orders] → []"
      groupCoordinators.0.groups.app.group.groupEpoch: 3 → 4
      groupCoordinators.0.groups.app.group.members: "− {memberId: a.1, instanceId: none, epoch: 2, previousEpoch: 0, state: …"
  - action: SendGroupHeartbeat # 5
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.assignmentEpoch: 3 → 4
      offsetsLog.committed.app.group.members.0.epoch: 3 → 4
      offsetsLog.committed.app.group.members.0.previousEpoch: 0 → 3
      offsetsLog.committed.app.group.members.0.state: UNRELEASED_PARTITIONS → STABLE
      offsetsLog.committed.app.group.members.0.target: "[orders-1] → [orders-0, orders-1]"
      offsetsLog.committed.app.group.members.0.assigned: "{} → {orders-0: 4, orders-1: 4}"
      consumers.b.epoch: 3 → 4
      consumers.b.received: none → [orders-0, orders-1]
      groupCoordinators.0.groups.app.group.assignmentEpoch: 3 → 4
      groupCoordinators.0.groups.app.group.members.0.epoch: 3 → 4
      groupCoordinators.0.groups.app.group.members.0.previousEpoch: 0 → 3
      groupCoordinators.0.groups.app.group.members.0.state: UNRELEASED_PARTITIONS → STABLE
      groupCoordinators.0.groups.app.group.members.0.target: "[orders-1] → [orders-0, orders-1]"
      groupCoordinators.0.groups.app.group.members.0.assigned: "{} → {orders-0: 4, orders-1: 4}"
      history.holders.orders-0.holder: a.1 → b.1
      history.holders.orders-0.epoch: 2 → 4
      history.holders.orders-1.holder: a.1 → b.1
      history.holders.orders-1.epoch: 2 → 4
  - action: EndCallback # 6
    choice: { consumer: b }
    changes:
      consumers.b.owned: "[] → [orders-0, orders-1]"
      consumers.b.tasks.0.partitions: "[] → [orders-0, orders-1]"
      consumers.b.tasks.1.partitions: "[] → [orders-0, orders-1]"
      consumers.b.received: "[orders-0, orders-1] → none"
      consumers.b.applied: none → []
      consumers.b.owes: nothing → partitions
  - action: StartConsumer # 7
    choice: { consumer: a }
    changes:
      consumers.a.status: closed → running
      consumers.a.topics: "[] → [orders]"
      consumers.a.phase: unjoined → joining
      consumers.a.memberId: '"" → a.2'
      consumers.a.epoch: -1 → 0
      consumers.a.owes: nothing → everything
      connections.a.ids: 1 → 2
      budgets.consumerStarts: 1 → 0
  - action: SendGroupHeartbeat # 8
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.groupEpoch: 4 → 5
      offsetsLog.committed.app.group.assignmentEpoch: 4 → 5
      offsetsLog.committed.app.group.members: "[{memberId: b.1, instanceId: none, epoch: 4, previousEpoch: 3, state:… → [{memberId: b.1, instanceId: none, epoch: 4, previousEpoch: 3, state:…"
      consumers.a.phase: joining → stable
      consumers.a.epoch: 0 → 5
      consumers.a.tasks: "+ {does: assigned, partitions: []}  + {does: acknowledge, partitions: []}"
      consumers.a.sentTopics: "[] → [orders]"
      consumers.a.owes: everything → nothing
      groupCoordinators.0.groups.app.group.groupEpoch: 4 → 5
      groupCoordinators.0.groups.app.group.assignmentEpoch: 4 → 5
      groupCoordinators.0.groups.app.group.members: "[{memberId: b.1, instanceId: none, epoch: 4, previousEpoch: 3, state:… → [{memberId: b.1, instanceId: none, epoch: 4, previousEpoch: 3, state:…"
  - action: EndCallback # 9
    choice: { consumer: a }
    changes:
      consumers.a.tasks: "− {does: assigned, partitions: []}  − {does: acknowledge, partitions: []}"
      consumers.a.applied: none → []
      consumers.a.owes: nothing → partitions
  - action: SendGroupHeartbeat # 10
    choice: { consumer: b }
    changes:
      offsetsLog.committed.app.group.members.0.epoch: 4 → 5
      offsetsLog.committed.app.group.members.0.previousEpoch: 3 → 4
      offsetsLog.committed.app.group.members.0.assigned: "{orders-0: 4, orders-1: 4} → {orders-0: 4}"
      consumers.b.epoch: 4 → 5
      consumers.b.received: none → [orders-0]
      consumers.b.owes: partitions → nothing
      groupCoordinators.0.groups.app.group.members.0.epoch: 4 → 5
      groupCoordinators.0.groups.app.group.members.0.previousEpoch: 3 → 4
      groupCoordinators.0.groups.app.group.members.0.assigned: "{orders-0: 4, orders-1: 4} → {orders-0: 4}"
      history.holders.orders-0.epoch: 4 → 5
  - action: SendGroupHeartbeat # 11
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app.group.members.1.previousEpoch: 0 → 5
      offsetsLog.committed.app.group.members.1.state: UNRELEASED_PARTITIONS → STABLE
      offsetsLog.committed.app.group.members.1.assigned: "{} → {orders-1: 5}"
      consumers.a.owned: "[] → [orders-1]"
      consumers.a.tasks: "+ {does: assigned, partitions: [orders-1]}  + {does: acknowledge, partitions: [orders-1]}"
      consumers.a.owes: partitions → nothing
      groupCoordinators.0.groups.app.group.members.1.previousEpoch: 0 → 5
      groupCoordinators.0.groups.app.group.members.1.state: UNRELEASED_PARTITIONS → STABLE
      groupCoordinators.0.groups.app.group.members.1.assigned: "{} → {orders-1: 5}"
      history.holders.orders-1.holder: b.1 → a.2
      history.holders.orders-1.epoch: 4 → 5
