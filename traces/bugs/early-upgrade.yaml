# early-upgrade: A KIP-848 consumer fails if it joins during the initial delay of a classic group.
# 1. A classic consumer joins an empty group, which has chosen no assignor yet.
# 2. A KIP-848 consumer joins. The conversion throws, and UNKNOWN_SERVER_ERROR is fatal for that consumer.
# Fixed: No release has a fix. In the model, an upgrade reads a member's first assignor if none is chosen.
#
# Violated: early-upgrade: A KIP-848 consumer fails if it joins during the initial delay of a classic group.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/early-upgrade.yaml

format: quorate-trace/2
property: consumers-fail-for-a-reason
says: "early-upgrade: A KIP-848 consumer fails if it joins during the initial delay of a classic group."
model: consumer-groups
baseline: defaults-2026
config:
  kafka: { topics: { orders: { partitions: 2 } } }
  group: { upgradeTimers: kept, downgradeTimers: kept, refusedConversion: dropsGroup, memberErrors: afterReplication }
  consumers: {
    a: { client: java, protocol: classic, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later },
    b: { client: java, protocol: consumer, autoCommit: true, commitOnRevoke: false, offsetReset: latest, handler: quick, starts: later } }
  prompt: [ log, requests, answers, callbacks, polls, heartbeats ]
  budgets: { records: 0, consumerStarts: 2, consumerCloses: 0, consumerCrashes: 0 }
found: { by: exhaustive, states: 5, depth: 3, shortest: true }
where: { consumer: b, error: UNKNOWN_SERVER_ERROR }
steps:
  - action: StartConsumer # 1
    choice: { consumer: a }
    changes:
      offsetsLog.committed.app: "absent → {group: {type: classic, state: Empty, generation: 0, protocolType: no…"
      consumers.a.status: new → running
      consumers.a.topics: "[] → [orders]"
      consumers.a.phase: unjoined → joining
      consumers.a.memberId: '"" → a.1'
      consumers.a.sentTopics: "[] → [orders]"
      consumers.a.rejoinNeeded: false → true
      consumers.a.isPrepared: false → true
      connections.a.broker: none → 0
      connections.a.calls: "+ {request: {kind: JoinGroup, memberId: a.1, instanceId: none, protocol…"
      connections.a.ids: 0 → 1
      groupCoordinators.0.groups.app: "absent → {group: {type: classic, state: PreparingRebalance, generation: 0, pro…"
      budgets.consumerStarts: 2 → 1
  - action: StartConsumer # 2
    choice: { consumer: b }
    changes:
      consumers.b.status: new → failed
      connections.b.ids: 0 → 1
      budgets.consumerStarts: 1 → 0
      history.incidents.fatal: "absent → {consumer: b, error: UNKNOWN_SERVER_ERROR}"
