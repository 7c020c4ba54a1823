# What a KRaft controller decides about topics and partitions.

- id: kraft.alter-partition
  says: >-
    The controller rejects a new ISR if the leader knows another epoch of the partition, or if a member may not lead.
  details: >-
    A member may not be fenced or shutting down, and must have the broker epoch that the leader knows from its
    last fetch. Under `unchecked`, members can be fenced or shutting down.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1251, 1387]
  also: [KIP-841, KAFKA-13916]
  reference: CP10
  choice: kraft.isrEligibility
  history:
    - { is: unchecked, until: 3.3.0, see: KIP-841 }
  status: modelled

- id: kraft.isr-member-epochs
  says: >-
    A leader sends the controller the broker epoch that it knows of each member, and the controller rejects a member
    that has another one.
  details: >-
    A follower sends its broker epoch when it fetches. So a follower that has restarted since, perhaps without its
    records, does not join. The leader itself proposes a follower only if its metadata has that epoch too. It keeps the
    epochs of its followers for as long as it leads. Under `ignored` no epochs are sent or compared.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1251, 1387]
  also: [KIP-903, KAFKA-14617]
  reference: BM9, BM10, CP10
  choice: kraft.isrMemberEpochs
  history:
    - { is: ignored, until: 3.5.0, see: KIP-903 }
  status: modelled

- id: kraft.follower-readings
  says: >-
    A leader decides by one and the same fetch whether a follower joins the ISR, and which broker epoch the controller gets.
  details: >-
    Under `twice` the follower can restart in between, without its records. Its first fetch then replaces the broker
    epoch, and the controller treats the new process as the one that had caught up. In Kafka that time is short. Here it
    lasts until the controller handles the request.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/cluster/Partition.scala
    lines: [920, 941]
  also: [KIP-903, KAFKA-15221]
  reference: BM10
  choice: kraft.followerReadings
  history:
    - { is: twice, from: 3.5.0, until: 3.7.0, see: KAFKA-15221 }
  status: modelled

- id: kraft.election
  says: >-
    The leader stays if it can lead, and otherwise the controller elects the first assigned replica that is in the ISR
    and can lead.
  details: >-
    A preferred election begins with the first replica. If unclean elections are allowed, any replica can lead
    where no other can.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/PartitionChangeBuilder.java
    lines: [227, 316]
  reference: CP4-CP6
  status: modelled

- id: kraft.unclean-election-setting
  says: >-
    The controller makes a replica outside the ISR the leader on its own only if unclean.leader.election.enable allows it.
  details: >-
    Under `ignored` it does so only on the request of an administrator, whatever the setting says.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: metadata/src/main/java/org/apache/kafka/controller/ConfigurationControlManager.java
    lines: [511, 518]
  also: [KAFKA-12670]
  reference: CP6
  choice: kraft.uncleanElectionSetting
  history:
    - { is: ignored, until: 3.9.0, see: KAFKA-12670 }
  unnoticed:
    ignored: >-
      The partition waits for a replica that lacks no record. That violates no property.
  status: modelled

- id: kraft.requested-election
  says: >-
    A requested election succeeds if it changes the partition at all, even if another replica leads than the preferred one.
  details: >-
    The controller returns ELECTION_NOT_NEEDED if the preferred replica leads already or, for an unclean election, if any
    replica leads.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1619, 1666]
  status: modelled

- id: kraft.periodic-election
  says: >-
    Every five minutes the controller tries to elect a leader for each partition that has none.
  details: >-
    That ends an outage which no other event ends, as after a broker has reported a new disk. The election is unclean if the
    topic allows that. Like any change of a partition it computes the ELR again, even if it elects nobody.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1784, 1873]
  status: modelled
  coarse: >-
    Two timers are one step, and auto.leader.rebalance.enable is always true for it. The step leaves out partitions that have a
    leader, which are the subject of kraft.leader-rebalance.
  hides: none found

- id: kraft.leader-rebalance
  says: >-
    Every five minutes the controller holds a preferred election for each partition that its first replica does not lead.
  details: >-
    It needs auto.leader.rebalance.enable, which is `kafka.autoLeaderRebalance` here. The first replica leads if it is active and in
    the ISR. Unlike the controller with ZooKeeper, this one ignores leader.imbalance.per.broker.percentage.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1784, 1873]
  also: [KAFKA-13682]
  status: modelled
  coarse: >-
    One step moves one partition, and can come at any time. So a cluster that settles has always waited for the timer.
  hides: none found

- id: kraft.replica-directories
  says: >-
    A replica can lead only if the controller has it in a log directory that its broker has registered.
  details: >-
    A new disk has a new directory id. Its broker reports each replica with AssignReplicasToDirs, which does not elect that broker.
    So if the broker is unfenced first, the partition waits for the next election. A broker that is not a replica yet has no
    directory, and a request that would elect it fails with UNKNOWN_SERVER_ERROR. Under `untracked` both brokers lead at once.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [2528, 2551]
  also: [KIP-858, KAFKA-15426]
  choice: kraft.replicaDirectories
  history:
    - { is: untracked, until: 3.7.0, see: KIP-858 }
  unnoticed:
    untracked: >-
      The same broker leads, only sooner. That violates no property that holds with the later election.
  status: modelled

- id: kraft.elr-on-new-disk
  says: >-
    The eligible replicas of a partition stay eligible when another replica reports a new disk.
  details: >-
    Under `cleared` the controller builds that change as if the cluster had no eligible replicas, which empties their list.
    If the partition has no leader, only its last known leader can lead it after that.
  source: { document: Apache Kafka 4.4.0, section: ReplicationControlManager.handleAssignReplicasToDirs }
  choice: kraft.elrOnNewDisk
  history:
    - { is: cleared, from: 4.0.0, until: 4.3.0, see: apache/kafka#20716 }
  status: modelled

- id: kraft.isr-shrink-epoch
  says: >-
    A smaller ISR does not bump the leader epoch.
  details: >-
    A leader change or the removal of a replica bumps it. Under `raised`, so does a smaller ISR. A cluster does that
    as long as its metadata.version is old, even if its brokers are new.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/PartitionChangeBuilder.java
    lines: [364, 403]
  also: [KAFKA-15021]
  reference: CP9
  choice: kraft.isrShrinkEpoch
  history:
    - { is: raised, until: 3.6.0, see: KAFKA-15021 }
  unnoticed:
    raised: >-
      A higher leader epoch costs a restart of the fetchers. It violates no property.
  status: modelled

- id: kraft.eligible-replicas
  says: >-
    While the ISR is smaller than min.insync.replicas, replicas that have left it stay eligible, and can lead if nobody in the ISR can.
  details: >-
    Nothing is acknowledged without them, so they have all acknowledged records. The ISR can be empty then. A replica that is
    elected in this way is alone in the ISR. Under `off`, only ISR members can lead. A cluster that was created without this
    feature stays so until somebody switches it on. The controller caps min.insync.replicas at the number of replicas of
    partition 0, for all partitions of the topic.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/PartitionChangeBuilder.java
    lines: [532, 563]
  also: [KIP-966]
  reference: CP7
  choice: kraft.eligibleLeaderReplicas
  history:
    - { is: off, until: 4.1.0, see: KIP-966 }
  unnoticed:
    off: >-
      Without eligible replicas, the last member stays in the ISR, and the partition has no leader until it
      returns.
  status: modelled

- id: kraft.eligible-replicas-removed
  says: >-
    A replica that a reassignment removes stays among the eligible replicas.
  details: >-
    If the partition is given back to that broker, it can lead before it has replicated anything. Under
    `onlyReplicas` it is no longer eligible.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/PartitionChangeBuilder.java
    lines: [532, 563]
  also: [KIP-966]
  reference: CP7
  choice: kraft.elrAfterReassignment
  unnoticed:
    onlyReplicas: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.last-known-leader
  says: >-
    If no replica is in sync or eligible, the last leader is elected once it may lead.
  details: >-
    Records can be lost then, if its disk has lost some, even if another replica has them. The properties about
    records count it as an ISR member. Under `always` it is elected even while it is fenced.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/PartitionChangeBuilder.java
    lines: [269, 316]
  also: [KAFKA-19522]
  reference: CP6
  choice: kraft.lastKnownLeader
  history:
    - { is: always, from: 4.0.0, until: 4.1.0, see: KAFKA-19522 }
  status: modelled

- id: kraft.last-leader-noted
  says: >-
    The controller notes the last known leader when a partition loses its leader.
  details: >-
    Under `atEmptyIsr` it notes the leader only when the ISR becomes empty. If the partition has no leader by then, as after
    a cancelled reassignment, no last leader is known.
  source: { document: Apache Kafka 4.4.0, section: PartitionChangeBuilder.maybeUpdateLastKnownLeader }
  choice: kraft.lastLeaderNoted
  history:
    - { is: atEmptyIsr, from: 4.0.0, until: 4.2.0, backports: [4.1.1], see: apache/kafka#20629 }
  unnoticed:
    atEmptyIsr: >-
      A cancellation leaves an ISR without a leader only if the topic allows unclean elections. Those need no last leader,
      and no action forbids them later, as `erased-last-leader` needs.
  status: modelled

- id: kraft.min-isr-change
  says: >-
    When min.insync.replicas of a topic changes, none of its replicas stays eligible.
  details: >-
    Replicas that were eligible under the old value may lack records that were acknowledged under the new one.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [577, 625]
  also: [KAFKA-16540]
  reference: CP8
  choice: kraft.elrOnMinIsrChange
  status: modelled

- id: kraft.elr-index
  says: >-
    When a change of min.insync.replicas clears the eligible replicas, the controller's index from brokers to partitions keeps them.
  details: >-
    When such a broker registers after a crash, the controller visits the partition once for each entry. That can clear the
    eligible replicas or elect a leader, and each visit raises the epochs. If the topic was deleted, the controller throws. Then
    the broker can neither register nor be unregistered. Under `updated` the index forgets the entries. An entry turns into one
    of partition 0 when the controller removes a second entry of the same partition.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [556, 625]
  also: [KIP-966]
  choice: kraft.elrIndex
  unnoticed:
    updated: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    The controller does not resign when it throws. No controller builds its index from a snapshot, which would drop the entries.
  hides: none found

- id: kraft.offline-isr-member
  says: >-
    The controller lets a replica join the ISR even if it knows that the disk of that replica has failed.
  details: >-
    It checks the registration of each member, and not its log directory. Only an election does that. A failed disk changes no
    partition whose ISR lacks the broker, so a request from before the failure still has the right partition epoch. Under
    `refused` the controller returns INELIGIBLE_REPLICA.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1251, 1387]
  also: [KIP-858]
  choice: kraft.offlineIsrMember
  unnoticed:
    refused: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.removed-last-leader
  says: >-
    A last known leader stays in that role when a reassignment removes its replica, and the controller throws if it tries to elect it.
  details: >-
    It tries if that broker is active, and no replica is in sync or eligible. The registration or the unfencing that has
    led to this election fails. Under `skipped` the election leaves that broker out.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/PartitionChangeBuilder.java
    lines: [286, 316]
  also: [KIP-966]
  choice: kraft.removedLastLeader
  unnoticed:
    skipped: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    The controller does not resign when it throws.
  hides: none found

- id: kraft.last-leader-cleared
  says: >-
    When min.insync.replicas of a topic changes, the controller also forgets the last known leader of each partition.
  details: >-
    A partition without a leader has an empty ISR, so no replica can lead it after that. It needs an unclean election, even if
    all its brokers return. Under `kept` the last leader is elected once it is back.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [609, 625]
  also: [KIP-966]
  choice: kraft.lastLeaderOnMinIsrChange
  unnoticed:
    kept: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.topic-creation
  says: >-
    In a new partition, the first replica that may lead is the leader, and all that may lead are in the ISR.
  details: >-
    A replica can be on a fenced broker, if there are not enough others. Under `assigned` it is in the ISR anyway.
    An added partition gets as many replicas as partition 0 has, including those of a reassignment.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [713, 858]
  also: [KAFKA-13083]
  reference: CP2
  choice: kraft.newIsr
  history:
    - { is: assigned, until: 3.0.0, see: KAFKA-13083 }
  status: modelled
  hides:
    - see: KAFKA-14612
      until: 3.4.0
      says: >-
        The controller can store the settings of a topic that it refuses to create.

- id: kraft.topic-deletion
  says: >-
    A topic is deleted with one record, which frees its name at once, and brokers delete their replicas when they read it.
  details: >-
    Nothing waits for brokers that are down. Requests between replicas name the topic by its id.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1025, 1043]
  reference: CP3, CL3
  status: modelled
  hides:
    - see: KAFKA-14337
      from: 3.3.0
      until: 3.4.0
      backports: [3.3.2] # 026f98f8c47
      says: >-
        A deleted topic with a dot in its name cannot be created again.

- id: kraft.reassignment
  says: >-
    A reassignment is complete with the change of the partition that brings the last new replica into the ISR.
  details: >-
    If more replicas leave than come, all that stay must be in the ISR. Under `allInSync` that is always so, even if
    one of them is down. Under `addedInSync` it never is, and the ISR can get smaller.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/PartitionReassignmentReplicas.java
    lines: [97, 138]
  also: [KAFKA-15665]
  reference: CP12-CP14
  choice: kraft.reassignmentEnds
  history:
    - { is: addedInSync, until: 3.8.0, see: KAFKA-15665 }
    - { is: allInSync, until: 4.3.0, see: KAFKA-19975 }
  status: modelled

- id: kraft.reassignment-target
  says: >-
    A reassignment can name any registered brokers, also fenced ones, and never causes an unclean election.
  details: >-
    The controller returns INVALID_REPLICA_ASSIGNMENT if the list is empty, or has a broker twice or one that is not registered.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [2264, 2299]
  status: modelled

- id: kraft.cancellation
  says: >-
    A cancelled reassignment removes the new replicas, unless that leaves no ISR and the topic allows no unclean election.
  details: >-
    If the topic allows one, the first replica that is left becomes the ISR, even if its broker is dead.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [2200, 2233]
  status: modelled

- id: kraft.end-at-election
  says: >-
    The controller checks whether a reassignment is complete before it elects a leader, and not again after that.
  details: >-
    A leader from outside the ISR becomes its only member. If the reassignment has waited only for that, it now waits
    for the next change of the partition. Under `noticed` the election completes it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: metadata/src/main/java/org/apache/kafka/controller/PartitionChangeBuilder.java
    lines: [431, 440]
  reference: CP4
  choice: kraft.endAtElection
  unnoticed:
    noticed: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.second-reassignment
  says: >-
    A reassignment that adds no replicas keeps the list of added replicas of an earlier one that is not complete.
  details: >-
    If the partition is given back, those replicas are to be added and removed at the same time, and current releases
    wait for that forever. An administrator can cancel the reassignment. Under `replaces` nothing of the earlier
    reassignment stays.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [2264, 2299]
  reference: CP12, CP13
  choice: kraft.secondReassignment
  unnoticed:
    replaces: This is the safer rule, and no release has it.
  status: modelled
