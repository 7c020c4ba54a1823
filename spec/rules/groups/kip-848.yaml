# Groups in which the coordinator assigns the partitions (KIP-848), and the migration between the two protocols.

- id: groups.target
  says: >-
    The group epoch rises when members, subscriptions or partitions change.
  details: >-
    A heartbeat then computes a new target, unless the last one is too recent.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.maybeUpdateTargetAssignment }
  status: modelled

- id: groups.member-epoch
  says: >-
    A heartbeat needs the member's epoch or 0.
  details: >-
    The previous epoch is enough if it lists only assigned partitions.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.throwIfConsumerGroupMemberEpochIsInvalid }
  status: modelled

- id: groups.held-partitions
  says: >-
    A member first gives up what is outside its target.
  details: >-
    Then it enters the new epoch, and gets the partitions that nobody else holds.
  source: { document: Apache Kafka 4.4.0, section: CurrentAssignmentBuilder.computeNextAssignment }
  choice: group.heldPartitions
  status: modelled

- id: groups.unsubscribed-topics
  says: >-
    A member loses the partitions of a topic as soon as it unsubscribes, in every state.
  details: >-
    Under `stayAssigned`, it keeps them until it has finished an earlier revocation.
  source: { document: Apache Kafka 4.4.0, section: CurrentAssignmentBuilder.updateCurrentAssignment }
  choice: group.unsubscribedTopics
  history:
    - { is: stayAssigned, from: 4.0.0, until: 4.2.0, see: KAFKA-19431 }
  status: modelled

- id: groups.repeated-static-join
  says: >-
    Nobody can join with an instance id until its holder has left, not even that holder.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.getOrMaybeSubscribeStaticConsumerGroupMember }
  choice: group.repeatedStaticJoin
  status: modelled

- id: groups.mixed-group
  says: >-
    In a group of the consumer protocol, a classic member's JoinGroup acts as a heartbeat.
  details: >-
    Its Heartbeat tells it when to join again.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.classicGroupJoinToConsumerGroup }
  status: modelled

- id: groups.removed-claimant
  says: >-
    A group of the consumer protocol admits a dynamic classic member with any member id, also one that it has removed.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.classicGroupJoinToConsumerGroup }
  choice: group.removedClaimant
  status: modelled

- id: groups.early-upgrade
  says: >-
    An upgrade reads each member's metadata for the chosen assignor, and throws if none is chosen yet.
  source: { document: Apache Kafka 4.4.0, section: ConsumerGroup.fromClassicGroup }
  choice: group.earlyUpgrade
  status: modelled

- id: groups.upgrade-claims
  says: >-
    After an upgrade, each classic member holds its stored assignment, whatever it has claimed.
  source: { document: Apache Kafka 4.4.0, section: ConsumerGroup.fromClassicGroup }
  choice: group.upgradeClaims
  status: modelled

- id: groups.upgrade-target
  says: >-
    After an upgrade, the stored assignment counts as the current target, also if a rebalance was under way.
  source: { document: Apache Kafka 4.4.0, section: ConsumerGroup.fromClassicGroup }
  choice: group.upgradeTarget
  status: modelled

- id: groups.rebalance-at-downgrade
  says: >-
    A group becomes classic when a classic static member replaces its last member of the consumer protocol.
  details: >-
    It rebalances only if its target is out of date. Under `never`, it does not rebalance.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.classicGroupJoinToConsumerGroup }
  choice: group.rebalanceAtDowngrade
  history:
    - { is: never, from: 4.0.0, until: 4.2.0, see: KAFKA-19546 }
  status: modelled

- id: groups.unrevoked-at-downgrade
  says: >-
    A downgrade does not ask whether the other members have given up what is outside their targets.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.classicGroupJoinToConsumerGroup }
  choice: group.unrevokedAtDowngrade
  status: modelled

- id: groups.downgrade-epochs
  says: >-
    After a downgrade, the group epoch is everybody's generation, and the target is the assignment.
  source: { document: Apache Kafka 4.4.0, section: ClassicGroup.fromConsumerGroup }
  choice: group.downgradeEpochs
  status: modelled

- id: groups.downgrade-record
  says: >-
    A downgrade writes a stable group.
  details: >-
    Its rebalance begins only in memory.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.convertToClassicGroup }
  choice: group.downgradeRecord
  status: modelled

- id: groups.heartbeat-after-downgrade
  says: >-
    A classic group answers a heartbeat of the consumer protocol with GROUP_ID_NOT_FOUND, unless that heartbeat joins.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.getOrMaybeCreateConsumerGroup }
  choice: group.heartbeatAfterDowngrade
  status: modelled

- id: groups.late-heartbeat
  says: >-
    A heartbeat's list of partitions has no number, so a late one counts as the member's present list.
  source: { document: Apache Kafka 4.4.0, section: CurrentAssignmentBuilder.ownsRevokedPartitions }
  choice: group.lateHeartbeat
  status: modelled
