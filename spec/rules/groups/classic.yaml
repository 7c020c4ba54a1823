# The classic protocol of consumer groups: members join, one of them assigns the partitions, and the coordinator hands them out.

- id: groups.join
  says: >-
    A new member, new metadata, or a join of the leader triggers a rebalance.
  details: >-
    The coordinator holds all joins until every member has sent one.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.classicGroupJoinExistingMember }
  status: modelled

- id: groups.newcomer
  says: >-
    A dynamic new member first gets its member id, and becomes a member only when it joins with that id.
  details: >-
    Under `admitted`, the first join makes it a member.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.classicGroupJoinNewDynamicMember }
  choice: group.newcomer
  history:
    - { is: admitted, until: 2.2.0, see: KIP-394 }
  status: modelled

- id: groups.last-pending-id
  says: >-
    The join phase ends as soon as all members have joined and no id is pending.
  details: >-
    In an empty group it lasts for the initial delay.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.addMemberThenRebalanceOrCompleteJoin }
  choice: group.lastPendingId
  status: modelled

- id: groups.generation
  says: >-
    When the join phase ends, absent dynamic members are removed, the generation rises, and the leader gets everybody's metadata.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.completeClassicGroupJoin }
  choice: group.generation
  status: modelled

- id: groups.vote
  says: >-
    Each member votes for its first assignor among those that all members support, and the most votes win.
  details: >-
    The hash codes of the names decide a tie, so range wins against roundrobin.
  source: { document: Apache Kafka 4.4.0, section: ClassicGroup.selectProtocol }
  status: modelled

- id: groups.sync
  says: >-
    The leader's SyncGroup carries the assignment.
  details: >-
    Once that is committed in the log, the group is stable and each member gets its share.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.classicGroupSyncToClassicGroup }
  status: modelled

- id: groups.predecessor
  says: >-
    A join with a known instance id takes over that member under a new id, and fences the old process.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin }
  choice: group.predecessor
  status: modelled

- id: groups.return-while-completing
  says: >-
    A static member that returns while the leader assigns triggers another rebalance.
  details: >-
    Under `answered`, it gets the current generation, and the leader assigns to its old id.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin }
  choice: group.returnWhileCompleting
  history:
    - { is: answered, from: 2.3.0, until: 2.5.0, see: KAFKA-9801 }
  status: modelled

- id: groups.returning-leader
  says: >-
    A static leader that returns to a stable group learns that it is the leader and can skip the assignment.
  details: >-
    If a rebalance begins before its record is committed, its join waits for that rebalance. Under `untold`, it considers
    itself a follower.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin }
  choice: group.returningLeader
  history:
    - { is: untold, from: 2.3.0, until: 3.2.0, see: KAFKA-13435 }
  status: modelled

- id: groups.static-subscription
  says: >-
    A stable group rebalances for a returning static member only if the chosen assignor changes.
  details: >-
    It does not compare subscriptions.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin }
  choice: group.staticSubscription
  status: modelled

- id: groups.partitions-while-away
  says: >-
    A returning static leader detects only partition changes that happen after its return.
  source: { document: Apache Kafka 4.4.0, section: ConsumerCoordinator.rejoinNeededOrPending }
  choice: group.partitionsWhileAway
  status: modelled

- id: groups.second-assignment
  says: >-
    If the leader sends two assignments in one generation, the members get the first, and the leader gets no error.
  details: >-
    The second is written to the log too if the first is not committed yet. Under `rebalances` the group then
    rebalances, as it does if the second differs from a committed one.
  source: { document: Apache Kafka 4.1.0, section: GroupMetadataManager.classicGroupSyncToClassicGroup }
  choice: group.secondAssignment
  status: modelled

- id: groups.replaced-sync
  says: >-
    The group still waits for a SyncGroup from the old id of a replaced static member.
  details: >-
    Under `untimed` a coordinator has no timer for SyncGroup, so nothing waits for the old id.
  source: { document: Apache Kafka 4.4.0, section: ClassicGroup.replaceStaticMember }
  choice: group.replacedSync
  history:
    - { is: untimed, until: 3.0.0, see: KAFKA-12890 }
  unnoticed:
    untimed: This is the safer rule.
  status: modelled

- id: groups.absent-member
  says: >-
    A static member that misses a rebalance stays in the group, and can join again with its id and its old partitions.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.completeClassicGroupJoin }
  choice: group.absentMember
  status: modelled

- id: groups.timeouts
  says: >-
    The coordinator removes a member that sends nothing within its session timeout, or that does not join or sync within the rebalance timeout.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.expireClassicGroupMemberHeartbeat }
  status: modelled

- id: groups.load
  says: >-
    A new coordinator loads a classic group from the group's last record.
  details: >-
    It forgets the rebalance in progress, and later joins and removals.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.replay }
  status: modelled

- id: groups.unwritten-successor
  says: >-
    A static member that returns during a rebalance gets its new id before any record has that id.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin }
  choice: group.unwrittenSuccessor
  status: modelled

- id: groups.stored-assignors
  says: >-
    The record of a classic group has each member's metadata for the chosen assignor only.
  source: { document: Apache Kafka 4.4.0, section: GroupCoordinatorRecordHelpers.newGroupMetadataRecord }
  choice: group.storedAssignors
  status: modelled

- id: groups.grain
  says: >-
    The leader of a partition of __consumer_offsets coordinates its groups, and keeps them in that log.
  source: { document: Apache Kafka 4.4.0, section: CoordinatorRuntime }
  choice: group.grain
  status: modelled
