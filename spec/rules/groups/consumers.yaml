# What the consumers of a group do: they poll, run callbacks, and commit offsets.

- id: groups.poll
  says: >-
    A poll returns records of owned partitions, and moves their positions before the application has processed them.
  source: { document: Apache Kafka 4.4.0, section: FetchCollector.fetchRecords }
  status: modelled

- id: groups.callbacks
  says: >-
    Callbacks run on the application's thread.
  details: >-
    An eager member revokes everything before it joins, and a cooperative one only what it must, afterwards.
  source: { document: Apache Kafka 4.4.0, section: ConsumerCoordinator.onJoinComplete }
  status: modelled

- id: groups.lifecycle
  says: >-
    A consumer that closes commits, revokes its partitions and leaves.
  details: >-
    A static one keeps its place until its session ends.
  source: { document: Apache Kafka 4.4.0, section: AbstractCoordinator.maybeLeaveGroup }
  status: modelled

- id: groups.fenced-leave
  says: >-
    A fenced consumer-protocol client sends no leave heartbeat, although FENCED_MEMBER_EPOCH does not remove a member.
  source: { document: Apache Kafka 4.4.0, section: AbstractMembershipManager.transitionToFenced }
  choice: group.fencedLeave
  status: modelled

- id: groups.poll-interval
  says: >-
    After max.poll.interval.ms without a poll, a background thread leaves the group.
  details: >-
    The handler continues, and its commit fails.
  source: { document: Apache Kafka 4.4.0, section: AbstractCoordinator.handlePollTimeoutExpiry }
  status: modelled

- id: groups.rejoin
  says: >-
    A classic member rejoins if its subscription changes.
  details: >-
    Only the leader does so for new partitions. With kafkajs, every member does.
  source: { document: Apache Kafka 4.4.0, section: ConsumerCoordinator.rejoinNeededOrPending }
  status: modelled

- id: groups.connection
  says: >-
    When the connection to the coordinator breaks, all its requests fail.
  details: >-
    The consumer keeps its id, generation and partitions.
  source: { document: Apache Kafka 4.4.0, section: AbstractCoordinator.markCoordinatorUnknown }
  status: modelled

- id: groups.request-timeout
  says: >-
    A consumer whose JoinGroup or SyncGroup gets no response times out, and joins again.
  details: >-
    That happens when an abandoned request arrives after its retry, because the coordinator responds only to the last one.
    The held SyncGroup of a member that is removed gets no response either.
  source: { document: Apache Kafka 4.4.0, section: NetworkClient.handleTimedOutRequests }
  status: modelled

- id: groups.late-join
  says: >-
    The coordinator cannot tell an abandoned JoinGroup from that of a new process.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.classicGroupJoinNewStaticMember }
  choice: group.lateJoin
  status: modelled

- id: groups.rejoin-ends
  says: >-
    A classic consumer tries to join until a SyncGroup succeeds.
  details: >-
    Under `atJoin`, it stops trying at the response to its JoinGroup.
  source: { document: Apache Kafka 4.4.0, section: AbstractCoordinator.SyncGroupResponseHandler }
  choice: group.rejoinEnds
  history:
    - { is: atJoin, until: 0.11.0, see: KAFKA-5154 }
  status: modelled

- id: groups.refused-sync
  says: >-
    After REBALANCE_IN_PROGRESS for its SyncGroup, a consumer rejoins with its generation and partitions.
  details: >-
    Under `resets`, it forgets its generation, and so loses its partitions.
  source: { document: Apache Kafka 4.4.0, section: AbstractCoordinator.SyncGroupResponseHandler }
  choice: group.refusedSync
  history:
    - { is: resets, from: 3.3.0, until: 3.4.0, backports: [3.3.2], see: KAFKA-13891 }
  status: modelled

- id: groups.refused-commit
  says: >-
    After REBALANCE_IN_PROGRESS for a commit, a consumer rejoins with its id.
  details: >-
    Under `resets`, it forgets its generation, and so loses its partitions.
  source: { document: Apache Kafka 4.4.0, section: ConsumerCoordinator.OffsetCommitResponseHandler }
  choice: group.refusedCommit
  history:
    - { is: resets, until: 2.4.0, see: KAFKA-8487 }
  status: modelled

- id: groups.old-errors
  says: >-
    A consumer ignores the error of a heartbeat if its generation has changed since that heartbeat left.
  details: >-
    Under `obeyed`, it forgets its new generation.
  source: { document: Apache Kafka 4.4.0, section: AbstractCoordinator.HeartbeatResponseHandler }
  choice: group.oldErrors
  history:
    - { is: obeyed, from: 2.4.0, until: 2.6.0, see: KAFKA-9823 }
  status: modelled

- id: groups.rival-claims
  says: >-
    If two members claim a partition, a sticky assignor accepts the claim from the later generation.
  details: >-
    Under `bothKept`, both members keep the partition.
  source: { document: Apache Kafka 4.4.0, section: AbstractStickyAssignor.allSubscriptionsEqual }
  choice: group.rivalClaims
  history:
    - { is: bothKept, until: 2.3.0, see: KAFKA-7026 }
  status: modelled

- id: groups.old-claims
  says: >-
    A cooperative leader first leaves a partition that must move unassigned.
  details: >-
    Its owner revokes it, and the next round assigns it. Under `fatal`, the leader throws if the owner's claim is from an earlier
    generation.
  source: { document: Apache Kafka 4.4.0, section: CooperativeStickyAssignor.adjustAssignment }
  choice: group.oldClaims
  history:
    - { is: fatal, from: 2.4.0, until: 3.1.0, backports: [2.8.2, 3.0.1], see: KAFKA-13406 }
  status: modelled

- id: groups.member-id
  says: >-
    A consumer-protocol client generates its own member id, and never changes it.
  source: { document: Apache Kafka 4.4.0, section: AbstractMembershipManager.memberId }
  choice: group.memberId
  status: modelled

- id: groups.reported-partitions
  says: >-
    A consumer-protocol client finishes one assignment at a time.
  details: >-
    Its heartbeat lists the last one that it has finished.
  source: { document: Apache Kafka 4.4.0, section: AbstractMembershipManager.revokeAndAssign }
  choice: group.reportedPartitions
  status: modelled

- id: groups.revocation
  says: >-
    A consumer-protocol client begins to revoke only inside a poll.
  details: >-
    Without auto commit, it can begin to add partitions in the background. Under `inBackground`, it can also revoke while a poll holds
    records.
  source: { document: Apache Kafka 4.4.0, section: AbstractMembershipManager.maybeReconcile }
  choice: group.revocation
  history:
    - { is: inBackground, from: 4.0.0, until: 4.3.0, backports: [4.2.1], see: KAFKA-20332 }
  status: modelled

- id: groups.auto-commit
  says: >-
    During a poll, the Java consumer commits the records that earlier polls returned.
  details: >-
    librdkafka commits on a timer what it has handed out, and kafkajs commits after the handler.
  source: { document: Apache Kafka 4.4.0, section: ConsumerCoordinator.maybeAutoCommitOffsetsAsync }
  status: modelled

- id: groups.commit-before-revoking
  says: >-
    With auto commit, a consumer commits before it takes part in a rebalance.
  details: >-
    A failure of that commit does not stop it.
  source: { document: Apache Kafka 4.4.0, section: ConsumerCoordinator.onJoinPrepare }
  choice: group.commitBeforeRevoking
  status: modelled

- id: groups.failed-offset-fetch
  says: >-
    A new owner requests the committed offset until it gets a response.
  details: >-
    auto.offset.reset applies only if there is none.
  source: { document: Apache Kafka 4.4.0, section: OffsetsRequestManager.updateFetchPositions }
  choice: group.failedOffsetFetch
  status: modelled

- id: groups.commit-check
  says: >-
    The coordinator accepts a commit from any member of the current generation, for any partition, except while the leader assigns.
  source: { document: Apache Kafka 4.4.0, section: ClassicGroup.validateOffsetCommit }
  choice: group.commitCheck
  status: modelled

- id: groups.commit-epoch
  says: >-
    With the consumer protocol, an older member epoch is enough for partitions that the member has held since that epoch.
  details: >-
    Under `exact`, a commit needs the current epoch.
  source: { document: Apache Kafka 4.4.0, section: ConsumerGroup.validateOffsetCommit }
  choice: group.commitEpoch
  history:
    - { is: exact, from: 4.0.0, until: 4.3.0, see: KAFKA-20066 }
  status: modelled

- id: groups.commit-answer
  says: >-
    The coordinator responds once all records that it has appended so far are committed.
  source: { document: Apache Kafka 4.4.0, section: CoordinatorRuntime.scheduleWriteOperation }
  choice: group.commitAnswer
  status: modelled

- id: groups.member-errors
  says: >-
    REBALANCE_IN_PROGRESS for a Heartbeat, and a member's error for a LeaveGroup, wait until all earlier records are committed.
  details: >-
    Other errors do not wait. Under `atOnce`, none does.
  source: { document: Apache Kafka 4.4.0, section: GroupMetadataManager.classicGroupHeartbeatToClassicGroup }
  choice: group.memberErrors
  history:
    - { is: atOnce, until: 4.0.0, see: KIP-848 }
  unnoticed:
    atOnce: >-
      A member learns of a rebalance a little sooner.
  status: modelled
