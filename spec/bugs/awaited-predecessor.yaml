id: awaited-predecessor
number: CANDIDATE-78
system: kafka
says: >-
  A healthy group rebalances minutes after a static member has repeated its JoinGroup.
choice: {}
mended:
  group.replacedSync: forgotten
rules: [groups.replaced-sync]
model: consumer-groups
config:
  consumers: { a: {}, b: { instanceId: s, starts: later } }
  prompt: [log, requests, callbacks, polls, heartbeats]
  budgets: { records: 0, consumerStarts: 1, consumerCloses: 0, consumerCrashes: 0, disconnects: 1 }
property: no-needless-wait
length: 5
affected: from 3.0.0
fixed: not yet
fix: >-
  No release has a fix. In the model, the group no longer waits for the old id of a replaced member.
harm: delay
takes: A static member retries its JoinGroup
symptoms:
  - unexpected rebalance
  - Removing member on pending sync request expiration
story:
  - >-
    A static member loses the response to its first join. The others finish the rebalance, and its retry gets a new id.
  - >-
    The group still waits for a SyncGroup from the old id, so the rebalance timeout triggers another rebalance.
source: { document: Apache Kafka 4.4.0, section: ClassicGroup.replaceStaticMember }
sure: medium
because: >-
  It is based on the model and on the code of 4.4.0. The first release listed is the one that introduced the feature.
real:
  is: cannot be staged
  because: Only traces of the models kraft and cluster can run on real servers. This one is for consumer-groups.
classes: { is: reproduced, release: kafka-4.4.0, by: npm run compare -- traces/bugs/awaited-predecessor.yaml }
