# Committed offsets, the group coordinator, and an application that reads an input partition in a consumer group.

- id: offsets.coordinator
  says: >-
    The leader of a partition of __consumer_offsets is the group coordinator, and responds once all that it has written
    is committed.
  details: >-
    It changes its memory together with its log. A new coordinator replays its log to the end, and not only to the high
    watermark. A rejection is returned at once. A timeout undoes nothing, so a commit that has failed can still take
    effect.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: coordinator-common/src/main/java/org/apache/kafka/coordinator/common/runtime/CoordinatorRuntime.java
    lines: [880, 1050]
  status: modelled
  coarse: >-
    There is one group, and loading takes no time. Every version has the coordinator of the current release. The older one
    changed its memory only after the commit, and applied markers in a task of its own.
  hides:
    - see: KAFKA-17507
      until: 4.0.0
      backports: [3.9.1]
      says: >-
        A marker is acknowledged before it is applied in memory, and then acts on the offsets of the next
        transaction.
    - see: KAFKA-10614
      until: 3.0.0
      backports: [2.8.1] # e59215a006e
      says: >-
        A broker resigns and is elected again. It unloads its groups last, and so is a leader but no coordinator.

- id: offsets.deposed-coordinator
  says: >-
    If the broker of a group coordinator becomes a follower, the commits that still wait fail, and their clients send them
    again.
  details: >-
    Under `answeredAsFollower`, the coordinator follows the high watermark until it is unloaded. By then the follower may have
    replaced the waiting record with one of the new leader.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/group/CoordinatorPartitionWriter.scala
    lines: [47, 71]
  choice: transactions.waitingCommits
  history:
    - { is: answeredAsFollower, from: 4.0.0, until: 4.4.0, backports: [4.2.2, 4.3.1], see: KAFKA-20634 }
  status: modelled

- id: offsets.commit
  says: >-
    The coordinator appends an offset only for a member of the current generation, and the last record counts, whatever its
    offset.
  details: >-
    So a late duplicate of a commit can lower the committed offset. The coordinator checks the member first, and
    then the generation.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: group-coordinator/src/main/java/org/apache/kafka/coordinator/group/classic/ClassicGroup.java
    lines: [831, 873]
  status: modelled
  coarse: >-
    Only the owner of the input partition counts as a member. A real coordinator does not check who owns a partition.
    Nobody commits without being a member, as tools do.
  hides: none found

- id: offsets.in-transaction
  says: >-
    An offset in a transaction is a record of that transaction in the group coordinator's log, and is pending until its
    marker.
  details: >-
    The partition joins the transaction like any other, and the offset is verified like a record. It has no sequence
    number, so a second copy is appended too. A commit marker applies the offset, unless a later record is in force. An
    abort marker drops it. If the group rejects the offset, the producer aborts. Every other error is fatal.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: group-coordinator/src/main/java/org/apache/kafka/coordinator/group/OffsetMetadataManager.java
    lines: [1251, 1311]
  also: [KIP-98, KAFKA-15449]
  status: modelled

- id: offsets.member-check
  says: >-
    TxnOffsetCommit names the consumer and its generation, and the coordinator checks both as for any commit.
  details: >-
    The check is not repeated when the transaction ends. Under `anonymous`, the request names no member. Only a shared
    transactional id then fences the former owner of a partition.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: group-coordinator/src/main/java/org/apache/kafka/coordinator/group/OffsetMetadataManager.java
    lines: [511, 550]
  also: [KIP-447]
  choice: transactions.txnOffsetCommit
  history:
    - { is: anonymous, until: 2.5.0, see: KAFKA-9365 }
  status: modelled

- id: offsets.group-metadata
  says: >-
    A transaction commits its offsets with the last member id and generation that its consumer has had, even if the consumer has
    lost its membership since.
  details: >-
    A classic consumer updates them in the poll that applies an assignment. A `KIP-848` consumer updates them in the background, with
    each new member epoch.
  source: { document: Apache Kafka 4.4.0, section: ConsumerCoordinator.onJoinComplete and AsyncKafkaConsumer.updateGroupMetadata }
  also: [KIP-447]
  status: modelled

- id: offsets.fenced-rejoin
  says: >-
    A fenced `KIP-848` consumer without a rebalance listener drops its partitions and rejoins in its background thread.
  details: >-
    With a listener, it first runs onPartitionsLost in the next poll. Under `inPoll`, which no release has, it always waits for that poll.
  source: { document: Apache Kafka 4.4.0, section: ConsumerMembershipManager.invokeOnPartitionsLostCallback }
  choice: group.fencedRejoin
  status: modelled
  coarse: >-
    Only the model exactly-once has consumers without a listener. They revoke partitions as those with a listener do, in every release.
  hides: none found

- id: offsets.stable-fetch
  says: >-
    The coordinator rejects a consumer's OffsetFetch while the partition has a pending offset, and the consumer retries.
  details: >-
    The error is UNSTABLE_OFFSET_COMMIT. Under `ignored`, the consumer gets the offset from before the open transaction.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: group-coordinator/src/main/java/org/apache/kafka/coordinator/group/OffsetMetadataManager.java
    lines: [896, 966]
  also: [KIP-447]
  choice: transactions.pendingOffsets
  history:
    - { is: ignored, until: 2.5.0, see: KAFKA-9346 }
  status: modelled

- id: offsets.any-coordinator
  says: >-
    A consumer accepts its committed offset from any broker that considers itself the coordinator.
  details: >-
    OffsetFetch writes nothing, so a deposed coordinator can respond to it. A classic group does not check the member. Under
    `noOlderCoordinator`, which no release has, the consumer rejects a coordinator with a lower leader epoch than it or its
    producer has seen.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: group-coordinator/src/main/java/org/apache/kafka/coordinator/group/GroupCoordinatorService.java
    lines: [2247, 2301]
  choice: transactions.offsetFetch
  status: modelled

- id: offsets.start
  says: >-
    A consumer that gets a partition starts at the committed offset, or without one where auto.offset.reset says.
  details: >-
    So it reads again all that the former owner has processed but not committed. With `latest` it skips the inputs that are
    there already.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/ClassicKafkaConsumer.java
    lines: [1220, 1248]
  choice: transactions.offsetReset
  status: modelled

- id: offsets.auto-commit
  says: >-
    With enable.auto.commit, a poll commits the position after the records that earlier polls have returned.
  details: >-
    The consumer does not wait for the response. Under `anyTime`, a background thread also commits the position after
    records that the application is still processing.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/ConsumerCoordinator.java
    lines: [1202, 1256]
  also: [KAFKA-18641]
  choice: transactions.autoCommit
  status: modelled
  coarse: >-
    There is no clock, so any poll can commit. Only one commit is in flight, and it is sent again after a change of coordinator.
  hides: none found

- id: offsets.application
  says: >-
    The application polls for an input, processes it, and commits the offset after it.
  details: >-
    With `exactly-once`, one transaction writes the output and commits the offset. The application polls only between
    transactions. An instance whose producer fails ends.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: examples/src/main/java/kafka/examples/ExactlyOnceMessageProcessor.java
    lines: [108, 180]
  choice: transactions.application
  status: modelled
  coarse: >-
    There is one input partition. Its records are committed from the start, and no broker stores them. A poll returns one.
  hides: none found

- id: offsets.rewind
  says: >-
    An abort does not move a consumer back, so the application seeks to the committed offset.
  details: >-
    Under `readsOn` it does not. Its next commit then skips the inputs of the aborted transaction.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: examples/src/main/java/kafka/examples/ExactlyOnceMessageProcessor.java
    lines: [233, 258]
  also: [KAFKA-17582]
  choice: transactions.afterAbort
  status: modelled

- id: offsets.membership
  says: >-
    A rebalance raises the generation of the group, and the members get their partitions once that is committed in the
    coordinator's log.
  details: >-
    The coordinator can remove a member that is only slow. It always replaces an owner that has ended.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: group-coordinator/src/main/java/org/apache/kafka/coordinator/group/GroupMetadataManager.java
    lines: [8273, 8360]
  status: modelled
  coarse: >-
    A whole rebalance is one step. It removes the former owner, which gets no chance to commit first.
  hides:
    - see: KAFKA-14196
      from: 3.2.1
      until: 3.3.0
      backports: [3.2.3] # 56baf6448f0
      says: >-
        A consumer continues fetching during its last commit, so the next owner reads those records again.

- id: offsets.lost-partition
  says: >-
    A removed member keeps reading until a response of the coordinator tells it so, and then drops its partitions and rejoins.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/AbstractCoordinator.java
    lines: [1238, 1290]
  status: modelled
  coarse: >-
    A consumer also learns it at once when the offset in its producer's transaction is rejected. A real one learns it from
    its next heartbeat, and its transactions are rejected until then.
  hides: none found

- id: offsets.classic-rebalance
  says: >-
    The members of a classic group join it, one of them assigns the partitions, and the coordinator hands out that assignment.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: group-coordinator/src/main/java/org/apache/kafka/coordinator/group/GroupMetadataManager.java
    lines: [6975, 7141]
  also: [KIP-345, KIP-429]
  status: out of scope
  reason: >-
    With `transactions.application`, one step stands for a whole rebalance. The model consumer-groups has the protocol, but
    not the old rules of the bugs below.
  hides:
    - see: KAFKA-10284
      system: consumer-groups
      from: 2.3.0
      until: 2.7.0
      backports: [2.6.1] # 535efa4c2cb
      says: >-
        The new id of a static member is not written, so the next coordinator fences the only running process.
    - see: KAFKA-12890
      system: consumer-groups
      until: 3.0.0
      backports: [2.8.1] # 49d2d13ef0a
      says: >-
        A group never settles if its leader sends heartbeats but no assignment.
    - see: KAFKA-12983
      system: consumer-groups
      until: 3.0.0
      backports: [2.7.2, 2.8.1] # 455884591a2, f814b70eb9e
      says: >-
        A member that is removed while it joins still claims partitions that another member has by then.
    - see: KAFKA-14639
      system: consumer-groups
      from: 2.4.0
      until: 3.5.0
      backports: [3.4.1] # ae722570288
      says: >-
        A member that misses a round keeps reading, while its partition goes to another member.

- id: offsets.consumer-rebalance
  says: >-
    In a group of `KIP-848`, the coordinator assigns the partitions, and moves each member to its target with the responses to
    its heartbeats.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: group-coordinator/src/main/java/org/apache/kafka/coordinator/group/GroupMetadataManager.java
    lines: [2544, 2700]
  also: [KIP-848]
  status: out of scope
  reason: >-
    With `transactions.application`, members have no epochs of their own. The model consumer-groups has the protocol, but
    not the old rules of the bugs below.
  hides:
    - see: KAFKA-16147
      system: consumer-groups
      from: 3.7.0
      until: 3.8.0
      says: >-
        A partition that a member was to revoke, and then keeps, counts as free. Two members get it.

- id: offsets.expiry
  says: >-
    The coordinator deletes the offsets of an empty group, or of a topic without subscribers, after seven days.
  details: >-
    The time is offsets.retention.minutes. No offset expires while a classic group rebalances. Under `sinceCommit`, an offset
    expires that long after its commit, even if its consumer still runs.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: group-coordinator/src/main/java/org/apache/kafka/coordinator/group/OffsetMetadataManager.java
    lines: [1074, 1130]
  also: [KIP-211, KIP-496]
  choice: group.offsetExpiry
  history:
    - is: sinceCommit
      until: 2.1.0
      see: KAFKA-4682
      bug:
        says: A committed offset expires while its consumer still runs.
        harm: duplicates
  status: modelled
  coarse: >-
    Only the model consumer-groups has it. A budget replaces the clock, and offsets expire one by one at the latest coordinator.
    The empty group itself is not deleted. Releases that expire only the offsets of empty groups have the current rule here.
  hides:
    - see: KAFKA-8069
      from: 2.1.0
      until: 2.2.0
      says: >-
        Committed offsets expire too early, and consumers start somewhere else.
    - see: KAFKA-13636
      until: 3.2.0
      backports: [2.8.2, 3.0.1, 3.1.1] # 7fde1ef7633, a54f4313733, b294119baf9
      says: >-
        The old offset of an idle partition is deleted during a rebalance, and its next owner starts somewhere else.
