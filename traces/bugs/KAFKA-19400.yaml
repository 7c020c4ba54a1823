# KAFKA-19400: A controller cannot join the voters: it does not fetch until its request completes, and that request waits for its next fetch.
# 1. A quorum has one voter, and a second controller joins. This controller waits for the response to its request.
# 2. The record that adds it needs both voters. The leader receives no fetch from the new voter, and resigns.
# Fixed: The leader responds to a controller that adds itself as soon as the record is appended (KIP-1186). Before, it waited until the record was committed.
#
# Violated: KAFKA-19400: A controller cannot join the voters: it does not fetch until its request completes, and that request waits for its next fetch.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/KAFKA-19400.yaml

format: quorate-trace/2
property: quorum-leaders-stay
says: "KAFKA-19400: A controller cannot join the voters: it does not fetch until its request completes, and that request waits for its next fetch."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, controllers: 1, addVoterAnswer: atCommit }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 3, depth: 3, shortest: true }
where: { controller: 1, epoch: 1, reaches: [ 1, 2 ] }
steps:
  - action: AddVoter # 1
    choice: { voter: 2 }
    changes:
      budgets.voterChanges: 1 → 0
      quorum.2.joining: none → 4
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: ResignWithoutMajority # 2
    choice: { voter: 1 }
    changes:
      quorum.1.role: leader → resigned
      quorum.1.ends: "{2: 3} → {}"
      quorum.1.onDisk: 1 → none
      quorum.1.log: "+ {offset: 1, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…  + {offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, …"
      quorum.1.catchUpAt: "{2: 0} → absent"
      controller.voter: 1 → none
      controller.isActive: true → false
