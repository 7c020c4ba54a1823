# How brokers register with a KRaft controller and follow its metadata.

- id: kraft.registration
  says: >-
    A broker process registers with the controller, which gives it a broker epoch and fences it at first.
  details: >-
    The epoch is the offset of the record. The controller rejects the registration while the session of an earlier
    process is alive. When a broker is unregistered, the controller changes the partitions whose ISR or ELR has that broker.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ClusterControlManager.java
    lines: [351, 476]
  reference: CB1-CB3
  status: modelled

- id: kraft.unclean-stop
  says: >-
    If a broker cannot confirm that its last process shut down cleanly, its replicas are no longer eligible leader
    replicas.
  details: >-
    It may have lost the end of its logs. A controlled shutdown forces them to disk, and leaves a file with the broker
    epoch. The next process sends that epoch with each attempt to register, and deletes the file when it loads its logs. Every
    log directory must have the file, so a shutdown with a failed directory does not count as clean.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1481, 1493]
  also: [KAFKA-18635]
  reference: CB2
  choice: kraft.uncleanStop
  status: modelled

- id: kraft.unfencing
  says: >-
    A heartbeat unfences a broker once it has read the metadata up to its registration, and from then on it may lead.
  details: >-
    It accepts requests only after that, so it can be elected before it serves. Under `atLogEnd` it must have read
    everything, and while the log grows it may never have.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/BrokerHeartbeatManager.java
    lines: [402, 479]
  also: [KAFKA-13959]
  reference: CB5, CB9
  choice: kraft.unfencing
  history:
    - { is: atLogEnd, until: 3.3.0, see: KAFKA-13959 }
  status: modelled
  coarse: >-
    A broker serves once it has read that it is unfenced.
  hides: none found

- id: kraft.fencing
  says: >-
    The controller fences a broker that it has had no heartbeat from for too long, and does not notify the broker, which continues leading.
  details: >-
    It leaves all ISRs, and other replicas lead in its place. Its next heartbeat unfences it.
    If several sessions have ended, each broker is fenced after the effects of the last. Under `together` the
    fencing of one can make another of them the leader.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1398, 1409]
  also: [KAFKA-13173]
  reference: CB8, BM13
  choice: kraft.expiredSessions
  history:
    - { is: together, until: 3.0.0, see: KAFKA-13173 }
  status: modelled
  hides:
    - see: KAFKA-15019
      until: 3.5.0
      says: >-
        An overloaded controller drops heartbeats that waited too long, and then fences brokers that are alive.
    - see: KAFKA-17793
      until: 4.0.0
      says: >-
        A controller whose main thread is blocked for seconds counts no heartbeats, and can fence brokers that are
        alive.

- id: kraft.controlled-shutdown
  says: >-
    A broker that shuts down gives up its leaderships and leaves all ISRs, and may stop once all other brokers have read that.
  details: >-
    A broker that leads nothing is fenced and stops at once. Nobody waits for a broker that is fenced or shutting down too.
    If it cannot reach the controller, or the controller has no majority, it stops after a time. Under `moved` each of its
    heartbeats adds what has been written since to what the others must read.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1463, 1472]
  also: [KAFKA-14292]
  reference: CB5, CB6
  choice: kraft.shutdownOffset
  history:
    - { is: moved, until: 3.4.0, backports: [3.3.2], see: KAFKA-14292 }
  status: modelled
  coarse: >-
    It stops in the same step in which the controller allows it.
  hides: none found

- id: kraft.stopping-follower
  says: >-
    A broker that shuts down stops fetching a partition when it reads that it is outside the ISR, or that nobody leads.
  details: >-
    It fetches again only in a new leader epoch in which it is an ISR member.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ReplicaManager.scala
    lines: [3013, 3021]
  also: [KAFKA-13858]
  status: modelled

- id: kraft.metadata-delta
  says: >-
    A broker compares the metadata that it had with the metadata that it has read, and sees nothing of what was
    in between.
  details: >-
    So it can skip a leader epoch. Under `created`, a topic that was created and deleted in between is listed
    forever.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/image/loader/MetadataLoader.java
    lines: [396, 445]
  also: [KAFKA-19497]
  reference: BM1-BM4
  choice: kraft.createdAndDeleted
  history:
    - { is: created, until: 4.2.0, see: KAFKA-19497 }
  status: modelled
  coarse: >-
    A broker reads either one batch or all of them.
  hides: none found

- id: kraft.removed-replica
  says: >-
    A broker deletes its replica of a partition that is no longer assigned to it.
  details: >-
    Under `kept` it continues with the replica, and may still act as its leader.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/server/metadata/BrokerMetadataPublisher.scala
    lines: [129, 190]
  also: [KAFKA-13198]
  reference: BM4
  choice: kraft.removedReplicas
  history:
    - { is: kept, until: 3.0.0, see: KAFKA-13198 }
  status: modelled

- id: kraft.partition-change
  says: >-
    A broker applies a change of a partition unless it knows a later partition epoch, and changes its role only with a new leader epoch.
  details: >-
    A leader learns of its own ISR changes twice: from the response to AlterPartition, and from the metadata log. If
    it has requested the next change in between, the log makes it forget that (`dropsPending`), though the controller
    can still grant it. Under `keepsPending` it still waits for the members that it has requested.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/cluster/Partition.scala
    lines: [599, 675]
  also: [KAFKA-13790]
  reference: BM5, BM6
  choice: kraft.knownChange
  unnoticed:
    keepsPending: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.older-change
  says: >-
    A leader skips a change in the metadata log that is older than the controller's last response about its ISR.
  details: >-
    Under `applied` it goes back to the ISR from before. If its newest member is missing there, the leader commits
    records without that one.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/cluster/Partition.scala
    lines: [722, 738]
  also: [KAFKA-13790]
  reference: BM5
  choice: kraft.olderChange
  history:
    - { is: applied, until: 3.3.0, see: KAFKA-13790 }
  status: modelled

- id: kraft.isr-answer
  says: >-
    A leader uses the controller's response about its ISR as soon as the response arrives.
  details: >-
    So it can have another `min.insync.replicas` than the controller. Then it acknowledges records that eligible
    leader replicas lack. Under `afterMetadata` it first reads the metadata before that change.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/cluster/Partition.scala
    lines: [599, 675]
  also: [KIP-966, KAFKA-16540]
  reference: BM12
  choice: kraft.isrAnswers
  unnoticed:
    afterMetadata: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.raised-min-isr
  says: >-
    A broker applies the partition changes that it has read before the topic settings that it has read with them.
  details: >-
    So a leader that reads a higher `min.insync.replicas` together with a smaller ISR computes its high watermark with the
    old value. It acknowledges records that eligible leader replicas lack. Under `beforePartitions` the higher of the two
    values counts.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/metadata/BrokerMetadataPublisher.scala
    lines: [133, 197]
  also: [KIP-966, KAFKA-16540]
  choice: kraft.raisedMinIsr
  unnoticed:
    beforePartitions: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.snapshot-load
  says: >-
    A broker that is far behind loads a snapshot of the metadata, and forgets what is not in it.
  details: >-
    The records that it would read next are no longer in the log. It applies every partition again, even an unchanged one,
    so a leader forgets its pending ISR change. Under `merges` it keeps the topics that were
    deleted in between.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: metadata/src/main/java/org/apache/kafka/image/loader/MetadataLoader.java
    lines: [379, 440]
  also: [KIP-630, KAFKA-14894]
  reference: BM1, RS4
  choice: kraft.snapshotLoad
  history:
    - { is: merges, from: 3.4.0, until: 3.5.0, backports: [3.4.1], see: KAFKA-14894 }
  status: modelled
  coarse: >-
    The snapshot has all that is committed. Of what is gone, only topics are kept. A batch has one offset here, so
    no snapshot can end inside it.
  hides:
    - see: KAFKA-17713
      from: 3.6.0
      until: 4.0.0
      says: >-
        A snapshot can end in the middle of a batch, and other controllers cannot continue from there.

- id: kraft.removal-in-snapshot
  says: >-
    A running broker that loads a snapshot keeps the replicas that were reassigned to other brokers in between.
  details: >-
    A broker deletes a replica if the previous state of the partition has it and the new state does not. In a snapshot every
    partition looks new. So the replica keeps its log and its role until the broker restarts, even if the topic is deleted.
    Under `noticed` the broker deletes it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: metadata/src/main/java/org/apache/kafka/image/TopicDelta.java
    lines: [147, 151]
  choice: kraft.removalInSnapshot
  unnoticed:
    noticed: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    A new topic of the same name replaces such a replica. In Kafka the broker fails to create the new one.
  hides: none found

- id: kraft.cleared-topics
  says: >-
    When min.insync.replicas of a topic is written, brokers clear the eligible replicas of the topic that has that
    name now.
  details: >-
    The record names the topic and not its id. Under `alsoDeleted` a broker takes the topic that it knew by that name,
    even if it reads of its deletion at the same time, and then that topic is there again.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/image/TopicsDelta.java
    lines: [99, 131]
  also: [KAFKA-19383]
  reference: CP8
  choice: kraft.clearedTopics
  history:
    - { is: alsoDeleted, from: 4.0.0, until: 4.1.0, backports: [4.0.1], see: KAFKA-19383 }
  status: modelled

- id: kraft.stray-replicas
  says: >-
    When a broker starts, it deletes the replicas that it should not have before it creates those that it lacks.
  details: >-
    Under `deletedLast` a replica of a deleted topic is in the way of a new topic of the same name, which gets none.
    `inverted` is a mutant in which the broker deletes the replicas that it should have.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/metadata/BrokerMetadataPublisher.scala
    lines: [287, 302]
  also: [KAFKA-13127, KAFKA-14616]
  reference: BM3
  choice: kraft.strayReplicas
  history:
    - { is: deletedLast, until: 3.7.0, see: KAFKA-14616 }
  status: modelled
  hides:
    - see: KAFKA-16814
      from: 3.0.0
      until: 3.8.0
      backports: [3.7.1] # 9aad16e55df
      says: >-
        A broker cannot start if it crashed before it had stored the topic id of a new replica.

- id: kraft.return-before-fencing
  says: >-
    If the session of a broker has ended and it registers before the controller has fenced it, it leaves all ISRs, and
    others lead in its place.
  details: >-
    The controller looks for ended sessions from time to time. Under `ignored`, only fencing has these effects. So a
    leader that has restarted keeps leading in the same epoch.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1481, 1493]
  also: [KAFKA-18106]
  reference: CB2
  choice: kraft.returnBeforeFencing
  history:
    - { is: ignored, until: 4.0.0, see: KAFKA-18106 }
  status: modelled

- id: kraft.repeated-registration
  says: >-
    A running broker that registers again keeps its broker epoch and its state.
  details: >-
    It does that after an upgrade, to report what an earlier version had no place for. If it is fenced later, it must have
    read the new registration to be unfenced. The controller forgets how far it had come in a controlled shutdown. Under `newEpoch` it gets an
    epoch as if it had restarted, and under `fenced` it is fenced, too.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/controller/ClusterControlManager.java
    lines: [437, 476]
  also: [KAFKA-16757, KAFKA-16952]
  reference: CB3
  choice: kraft.registeredAgain
  history:
    - { is: fenced, from: 3.7.0, until: 3.8.0, backports: [3.7.1], see: KAFKA-16757 }
    - { is: newEpoch, until: 3.9.0, see: KAFKA-16952 }
  status: modelled

- id: kraft.failed-directory
  says: >-
    A broker reports a failed log directory in its heartbeats, and the controller removes the replicas in it from their ISRs.
  details: >-
    They cannot lead until the broker registers again. The broker ignores changes of their partitions, except for a new
    topic of the same name. Under `createsAgain` it lost the topic id with the log, so every change looked like a new
    topic. Under `stopsBroker` KRaft supported only one log directory, and a broker stopped without it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1401, 1426]
  also: [KIP-858]
  choice: kraft.failedDirectory
  history:
    - { is: stopsBroker, until: 3.7.0, see: KIP-858 }
    - { is: createsAgain, from: 3.7.0, until: 3.8.0, backports: [3.7.1], see: KAFKA-16234 }
  unnoticed:
    stopsBroker: >-
      This is a crash of the broker, which violates no property.
  status: modelled
  coarse: >-
    Each replica has a disk of its own, which works again after a restart. A broker that cannot report the failure
    continues running. A new replica replaces the one on the failed disk. A rejected AssignReplicasToDirs changes nothing,
    so no property notices that it is repeated.
  hides:
    - see: KAFKA-16886
      from: 3.7.0
      until: 3.8.0
      backports: [3.7.1] # cf67774d8cd
      says: >-
        A broker reports the directory of a replica repeatedly, although the replica has moved away.
    - see: KAFKA-17190
      from: 3.7.0
      until: 3.9.0
      backports: [3.7.2, 3.8.1] # 431c00d8024, 0afab4b3931
      says: >-
        A broker reports the directory of a replica repeatedly, although the topic is deleted.

- id: kraft.unfencing-report
  says: >-
    The controller handles the unfencing and the failed log directories of one heartbeat from the same state.
  details: >-
    So the unfencing elects the broker for partitions without a leader, even those on the failed disk. The failed directory
    then changes none of them, because the broker led none before. Under `reportFirst` such a heartbeat does not unfence.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [1533, 1562]
  also: [KIP-858]
  choice: kraft.unfencingReport
  unnoticed:
    reportFirst: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    A heartbeat that begins or ends a controlled shutdown reports no failed directory.
  hides: none found

- id: kraft.directory-assignment
  says: >-
    A new replica on a broker with several log directories has no directory in the metadata until that broker reports one.
  details: >-
    Such a replica can lead, and no failed directory takes it out of the ISR. The report is a change of the partition, so it
    bumps the partition epoch. If the reported directory has failed by then, the replica leaves the ISR. These steps exist
    under `reported`. Under `atOnce` the controller knows the directory as soon as the broker would report it, without a
    record. A broker with one directory needs no report either.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java
    lines: [2151, 2224]
  also: [KIP-858]
  choice: kraft.directoryAssignment
  unnoticed:
    reported: It only adds the steps in which brokers report directories.
  status: modelled

- id: kraft.added-replica-directory
  says: >-
    A broker does not report the log directory of a replica that a reassignment adds to a partition that it already knows.
  details: >-
    It compares the replica's directory with the previous one, which does not exist, and drops the exception. It catches up
    after a restart or a snapshot, or when a later record has the partition's directories. That is so when the replicas
    change again or change places, or when another broker reports its directory. A reassignment that only adds replicas ends without such a
    record. Under `reported` the broker reports the directory like that of any new replica.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: metadata/src/main/java/org/apache/kafka/image/TopicDelta.java
    lines: [174, 188]
  also: [KIP-858]
  choice: kraft.addedReplica
  unnoticed:
    reported: This is the safer rule, and no release has it.
  status: modelled

- id: kraft.replaced-broker
  says: >-
    Once the session of a broker has ended, the controller registers another process with its id, and the old process
    keeps serving the clients that are connected to it.
  details: >-
    The controller rejects another incarnation only while the session is valid. A broker that is isolated does not
    read that it was fenced, so it still leads its partitions, as in kafka.replaced-broker.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: metadata/src/main/java/org/apache/kafka/controller/ClusterControlManager.java
    lines: [353, 365]
  status: modelled
  coarse: >-
    The new process has empty disks, and gives up if it is rejected. The old one reaches only its clients, and reads
    no more metadata.
  hides: none found
