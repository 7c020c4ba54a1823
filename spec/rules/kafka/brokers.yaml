# How a broker joins, leaves and returns, as ZooKeeper and the controller see it.

- id: kafka.cluster-id
  says: >-
    A broker that starts refuses to join if its disks name another cluster than ZooKeeper does.
  details: >-
    ZooKeeper has the id of the cluster in /cluster/id, and each log directory has it in meta.properties. If ZooKeeper
    has none, the broker stores a new one there. So after ZooKeeper has lost its data, no broker starts that has kept
    its own. A broker that runs all the time does not compare them.

    Under `ignored` the broker joins the new cluster. If a topic is created again, the broker uses its old log for it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/KafkaServer.scala
    lines: [234, 259]
  also: [KAFKA-7335]
  choice: kafka.clusterId
  history:
    - { is: ignored, until: 2.4.0, see: KAFKA-7335 }
  status: modelled
  coarse: >-
    A broker without replicas counts as one without data, although it can have the file. A broker that refuses to start
    stays idle until it crashes. It compares the ids in the step in which it connects.
  hides: none found

- id: kafka.broker-registration
  says: >-
    A broker registers with an ephemeral node for its id, and the zxid that created the node becomes its broker
    epoch.
  details: >-
    One transaction creates /brokers/ids/<id> and sets its data. If the node exists, the broker reads who owns it. A node
    of its own previous session is deleted, and the broker registers again. With a node of its current session it is
    already registered, and it takes the epoch from there. With a node of anyone else, the registration fails. If the
    node is gone by then, the broker retries. In an empty ZooKeeper the broker creates the parent nodes first.

    Older versions treated the node of their own previous session differently. Under `refused` the registration failed,
    and a running broker continued without one. Under `awaited` the broker waited until the node was gone. Under
    `counted`, which was never released, it treated any node with the same data as its own.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/zk/KafkaZkClient.scala
    lines: [2159, 2245]
  also: [KAFKA-7165, KAFKA-992, KAFKA-1971, KIP-380]
  reference: Z1
  choice: kafka.formerRegistration
  history:
    - { is: awaited, until: 0.9.0.0, see: KAFKA-1387 }
    - { is: refused, until: 2.2.0, see: KAFKA-7165 }
  unnoticed:
    awaited: >-
      A broker finds a node of its own previous session only if ZooKeeper rejects its authentication, or if
      `zookeeper.sessionEnd` is `removesEphemeralsLater`. In those cases, the properties depend on this choice.
  status: modelled
  coarse: >-
    The data of two nodes are the same if the id is the same. A broker that continues without a registration retries with
    each new connection, not only with each new session.
  hides: none found

- id: kafka.refused-start
  says: >-
    A broker exits if it starts while another session holds its id, and a supervisor starts it again.
  details: >-
    After a crash, the session of the earlier process holds the id until it expires. Under `final` there is no supervisor,
    so the broker stays out of the cluster. This depends on the installation and not on the version.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/KafkaServer.scala
    lines: [408, 678]
  also: [wurstmeister/kafka-docker#389]
  choice: kafka.refusedStart
  unnoticed:
    final: >-
      Random runs seldom hit it. A broker that restarts before its session expires violates `cluster-heals`.
  status: modelled
  coarse: >-
    The broker stays idle instead of exiting. Under `restarted` it registers when the node is gone. Under `final` it
    retries only if a fault ends its connection or its process.
  hides: none found

- id: kafka.unknown-registration
  says: >-
    A running broker fails to register if the node of its id belongs to one of its own sessions whose registration
    was never confirmed.
  details: >-
    The broker remembers the session of its last successful registration, and replaces only a node of that session. If
    the response to a registration is lost and the broker then opens another session, the node belongs to a session
    that it does not remember. The broker treats the node as another broker's. The node goes when its session expires,
    but the broker does not retry before its next session. Until then it runs without a registration.

    Under `awaited`, which no release has, it registers as soon as the node is gone.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/zk/KafkaZkClient.scala
    lines: [2212, 2245]
  also: [KAFKA-14845]
  choice: kafka.unknownRegistration
  unnoticed:
    awaited: >-
      This rule gives a stronger guarantee.
  status: modelled

- id: kafka.vanished-registration
  says: >-
    A running broker fails to register if the node of its id disappears between its attempt to create the node and its read of the owner.
  details: >-
    This is `failed`. Kafka takes the owner from the response before it checks whether the node exists, which throws. The controller
    thread logs the error, and the broker does not retry before its next session. A broker that starts exits instead. Under
    `retried` it creates the node again. So does a broker that never replaces a node (`kafka.formerRegistration`).
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/zk/KafkaZkClient.scala
    lines: [2218, 2245]
  also: [KAFKA-7165]
  choice: kafka.vanishedRegistration
  unnoticed:
    retried: This rule gives a stronger guarantee.
  status: modelled

- id: kafka.exclusive-registration
  says: >-
    A broker whose id is already registered by another broker does not register, and leaves the node of the other
    one alone.
  details: >-
    The id is taken as long as the other broker's session lasts. Under `removed` the rejected broker deletes the
    node of its id when it stops, although it belongs to the other one. `overwrite` is a mutant in which the last
    broker takes over the id.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/zk/KafkaZkClient.scala
    lines: [2212, 2245]
  also: [KAFKA-1971]
  reference: Z1
  choice: kafka.brokerRegistration
  history:
    - { is: removed, from: 0.8.2.0, until: 0.9.0.0, see: KAFKA-1971 }
  status: modelled

- id: kafka.session-expiry
  says: >-
    When ZooKeeper expires the session of a running broker, that broker gives up the controller role, registers
    again and starts an election.
  details: >-
    All ephemeral nodes of the session disappear in one transaction. When the client library notices, it clears the
    queue of controller events and adds an expiry event. The new session can open as soon as the handling of this
    event has begun, even if it has not ended. The event makes the process forget that it is the controller and
    everything that it knew as one. With the new session the broker gets a new broker epoch.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [206, 221]
  reference: Z2
  status: modelled

- id: kafka.authentication-failure
  says: >-
    A broker whose authentication ZooKeeper rejects gives up its session and opens a new one, while ZooKeeper keeps
    the old session until it expires.
  details: >-
    The client library does not close a session after such a failure. So the old session still owns /controller and
    the node of the broker's id. The broker replaces the latter (kafka.broker-registration). If it was the
    controller, it resigns, finds /controller with its own id and does not start an election. No broker acts as the
    controller until the old session has expired.

    Under `resignation` every failure makes the controller resign, even if ZooKeeper accepts the connection without
    authentication. That happens with each new connection if the login configuration has no section for ZooKeeper.
    The session is still good, so /controller stays, and nobody acts until somebody deletes it or restarts the
    broker. Under `noSession` the client library has ended, and nothing replaces it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/zookeeper/ZooKeeperClient.scala
    lines: [422, 443]
  also: [KAFKA-7987, KAFKA-13461, KAFKA-13407]
  choice: kafka.authenticationFailure
  history:
    - { is: noSession, until: 2.8.0, see: KAFKA-7987 }
    - { is: resignation, from: 2.8.0, until: 3.1.0, backports: [3.0.1], see: KAFKA-13461 }
  status: modelled
  coarse: >-
    A broker that finds its own id in /controller responds to requests to the controller as if it were active, but
    knows no partition. In the model it is not the controller.
  hides: none found

- id: kafka.session-renewal
  says: >-
    After its session has expired, a broker opens a new one only when its controller event thread has begun to
    handle the expiry.
  details: >-
    That thread handles one event at a time, and may wait for a ZooKeeper response. The client library responds to
    every request with an error when the session has expired, with one exception. If the request is sent just when
    the library's own thread for responses ends, the response stays in a queue that nobody reads. Then the broker
    never opens a new session. It continues to serve its clients, the cluster treats it as dead, and a controller
    still considers itself active. Only a restart helps.

    Under `certain`, which no release has, nothing blocks the new session.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [206, 221]
  also: [KAFKA-5473, KAFKA-6517, KAFKA-6879, KAFKA-8532]
  choice: kafka.sessionRenewal
  unnoticed:
    certain: >-
      This rule gives a stronger guarantee.
  status: modelled
  coarse: >-
    The moment at which the response is lost is a fault with a budget, whatever the broker has requested. Older
    releases failed for other reasons too, with the same result.
  hides: none found

- id: kafka.bounce-detection
  says: >-
    The controller notices a quick restart of a broker, because the new registration has a higher broker epoch.
  details: >-
    After a change under /brokers/ids the controller reads all ids with their epochs. An id that it did not know is
    new, and a missing one is dead. An id with a higher epoch has restarted, and a lower epoch changes nothing.
    Under `off` it compares only ids and misses a quick restart.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [1609, 1664]
  also: [KIP-380, KAFKA-7235]
  reference: Z3
  since: "2.2"
  choice: kafka.bounceDetection
  history:
    - { is: off, until: 2.2.0, see: KIP-380 }
  status: modelled

- id: kafka.broker-change-order
  says: >-
    A controller that reads several changes of brokers at once handles new brokers first, then the ones that have
    restarted, and last the dead ones.
  details: >-
    A broker counts as live until its own turn. So a dead leader stays the leader while a follower that has restarted
    leaves the ISR, and a dead follower can be elected when the leader has restarted. Either way the partition has no
    leader then until the dead broker is back. Requests to a dead broker are dropped from the start. Under `together`
    the controller removes all that have left at once.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [1630, 1660]
  also: [KIP-380, apache/kafka#5821]
  choice: kafka.brokerChanges
  history:
    - { is: together, until: 2.2.0, see: KIP-380 }
  unnoticed:
    together: >-
      The partition has a leader again once the dead broker is back, which is all that the properties require.
  status: modelled

- id: kafka.broker-startup
  says: >-
    When a broker starts, the controller sends it the metadata of the whole cluster and the current state of its
    replicas.
  details: >-
    First the other brokers get UpdateMetadata without partitions. Then the new broker gets UpdateMetadata with
    every partition that has a leader, except for topics that are queued for deletion. Then it gets LeaderAndIsr for
    each of its replicas. After that the controller tries an election for each New or Offline partition. It then
    continues the reassignments, and last the deletions of the topics that have a replica on this broker. `none` is a mutant in which a
    starting broker gets no metadata.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [571, 604]
  reference: Z10
  choice: kafka.startupMetadata
  status: modelled

- id: kafka.broker-failure
  says: >-
    When a broker dies, the controller elects new leaders for its partitions and removes its replicas from every
    ISR.
  details: >-
    Every partition without a live leader becomes Offline, except for topics that are queued for deletion. A leader that is shutting
    down does not count as live, so an unclean election can replace it while it runs, and it is not told. The
    controller tries an election for all New and Offline partitions. Then each replica on the dead broker becomes
    Offline and leaves its ISR. If no new leader was found, the partition is stored without one. Replicas of topics
    that are being deleted become ineligible for deletion instead. If there was no such replica and no election
    succeeded, all live brokers get UpdateMetadata without partitions.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [634, 690]
  also: [KAFKA-3143]
  reference: Z11
  status: modelled
  coarse: >-
    All brokers that died between two readings leave an ISR in one write, so the leader epoch grows by one in
    total. If the whole ISR is dead, the last of its list stays. With `kafka.removesReplicasOneByOne` they leave one after the
    other, in the order of their ids. Kafka takes the order of a hash table, which is the same for the ids 1 to 4.
    UpdateMetadata with the live brokers always goes out, and before the elections.
  hides: none found

- id: kafka.broker-news
  says: >-
    When brokers come or go, the controller sends the new list of live brokers to all brokers.
  details: >-
    When brokers go, this needs a request of its own only if no partition changes, because every change of a
    partition carries the list too. Under `unlessLeaderless` that request is left out if any partition has no live
    leader, although no change may follow. Under `withStates` only new brokers get the list at once, and the others
    with the next change of a partition. A cluster without partitions once was another special case
    (kafka.empty-metadata).
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [684, 689]
  also: [KAFKA-13225, KAFKA-972, KAFKA-1867]
  reference: Z11
  choice: kafka.brokerNews
  history:
    - { is: withStates, until: 0.9.0.0, see: KAFKA-972 }
    - { is: unlessLeaderless, from: 1.0.0, until: 3.1.0, see: KAFKA-13225 }
  status: modelled
  coarse: >-
    The list always goes out, and before the elections.
  hides: none found

- id: kafka.empty-metadata
  says: >-
    UpdateMetadata reaches its receivers with the list of live brokers even if it has no partition to report.
  details: >-
    The controller records the receivers separately from the partitions. Under `dropped` it recorded them with each
    partition, so the brokers of a cluster without topics never learned of each other.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/ControllerChannelManager.scala
    lines: [466, 489]
  also: [KAFKA-1867]
  reference: Z11
  choice: kafka.emptyMetadata
  history:
    - { is: dropped, until: 0.9.0.0, see: KAFKA-1867 }
  status: modelled

- id: kafka.restart
  says: >-
    A broker that starts has only its logs, its high watermark checkpoint and its leader epochs, and no role until
    the controller sends one.
  details: >-
    It does not know its last leader epoch either. After a clean stop the log is complete. After a crash, any
    records at its end that were not flushed can be missing, even acknowledged ones. Epoch entries at or beyond the
    end of the log are removed. When the replica is first used, its high watermark is the value from the
    checkpoint, or 0 if there is none. It is never above the end or below the start of the log.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/cluster/Partition.scala
    lines: [486, 508]
  also: [KAFKA-10432]
  reference: D16
  status: modelled
  coarse: >-
    After a crash the logs are complete, or each of them lacks its last record, or all are empty. A segment is one
    record, and no record is half written. With KRaft, a broker loads its logs in one step.
  hides:
    - see: KAFKA-15375
      system: kraft
      until: 3.6.0
      backports: [3.5.2] # c252e930fb7
      says: >-
        A broker whose start fails marks its logs as cleanly closed, although it has not recovered them yet.
    - see: KAFKA-5232
      from: 0.10.2.0
      until: 0.11.0
      backports: [0.10.2.2] # 1ca2b1aacc2
      says: >-
        A broker cannot start if it was still deleting a topic with a dot in its name.
    - see: KAFKA-8306
      from: 0.11.0
      until: 2.3.0
      backports: [2.2.1] # f000dab5442
      says: >-
        A broker that has lost segment files can start with a log that ends before its start offset.
    - see: KAFKA-10101
      from: 1.0.0
      until: 2.8.0
      says: >-
        After a second crash, a broker can skip the recovery of segments that it never flushed.

- id: kafka.segment-flush
  says: >-
    A broker that flushes a new segment also flushes the directory that lists it, so flushed records survive a power failure.
  details: >-
    Under `fileOnly` the whole file could be missing afterwards, if the file system did not write the directory with it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/log/LocalLog.scala
    lines: [163, 175]
  choice: kafka.segmentFlush
  history:
    - { is: fileOnly, until: 3.0.0, see: KAFKA-3968 }
  status: modelled

- id: kafka.interrupted-load
  says: >-
    A broker deletes the file that marks a clean shutdown before it loads its logs, so a crash during the load leads to recovery.
  details: >-
    Loading fills the time index of the newest segment up with zeros. Under `trustsIndexes` the file was still there
    after such a crash. The next start read 0 as the last timestamp, and retention deleted the segment as soon as it was
    the oldest. Still older releases kept the file too, but they checked the indexes and rebuilt this one.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/log/LogManager.scala
    lines: [440, 446]
  choice: kafka.interruptedLoad
  history:
    - { is: trustsIndexes, from: 2.3.0, until: 2.8.0, see: KAFKA-10471 }
  status: modelled

- id: kafka.high-watermark-checkpoint
  says: >-
    A broker regularly writes the high watermarks of its replicas to a file, and reads them back after a restart.
  details: >-
    The file gets a new content each time, with all replicas that the broker has used since it started. The broker
    begins after its first LeaderAndIsr, and writes nothing while it uses no replica. A clean stop writes the file too.

    A replica is in use from its first LeaderAndIsr on, with the high watermark from the file, or 0 if there is
    none. This holds even if its leader is not known to be alive and the request has no other effect. Under
    `createsNoLog` such a replica is not in use, and the next checkpoint loses its high watermark.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ReplicaManager.scala
    lines: [2604, 2629]
  also: [KAFKA-851, KAFKA-1647]
  reference: Z22
  choice: kafka.deadLeader
  status: modelled
  coarse: >-
    Each broker has one file, as if it had a single log directory. The log cleaner is in a separate model.
  hides:
    - see: KAFKA-8362
      from: 1.1.0
      until: 2.7.0
      says: >-
        After a replica has moved to another log directory, the old directory still has an offset for it, and the
        log cleaner gets stuck.

- id: kafka.epoch-recovery
  says: >-
    After a crash, a log rebuilds its leader epoch cache from its records.
  details: >-
    The broker reads the log again from the point up to which it is known to be flushed. A batch whose leader epoch
    is above the latest in the list adds that epoch with its own offset. Under `withoutEpochZero` epoch 0 is left
    out. A log without any other epoch then has an empty list, and a follower with such a log truncates to its high
    watermark.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/LogSegment.java
    lines: [472, 512]
  also: [KAFKA-10432]
  reference: D16
  choice: kafka.epochRecovery
  history:
    - { is: withoutEpochZero, from: 2.1.1, until: 2.7.0, backports: [2.6.1], see: KAFKA-10432 }
  status: modelled
  coarse: >-
    A power failure deletes the whole list, and the whole log is read again. Files have no bytes here, so none is half
    written.
  hides:
    - see: KAFKA-16541
      from: 3.7.0
      until: 3.8.0
      says: >-
        A power failure can leave the file of leader epochs damaged.

- id: kafka.stopping-leader
  says: >-
    The controller also sends the new state of a partition to the leader that is shutting down.
  details: >-
    So the old leader stops accepting records. Under `uninformed` it gets only the new metadata, and continues as
    the leader until its process ends.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/Election.scala
    lines: [137, 150]
  also: [KAFKA-7482]
  choice: kafka.stoppingLeader
  history:
    - is: uninformed
      from: 1.1.0
      until: 2.1.0
      see: KAFKA-7482
      bug:
        says: A leader in a controlled shutdown is not told that it was replaced, and goes on accepting records with acks=1.
        harm: client
        needs: [zookeeper]
  unnoticed:
    uninformed: >-
      Only records with acks=1 are lost, and no property covers them. The loss is reported as an allowed outcome.
  status: modelled

- id: kafka.controlled-shutdown
  says: >-
    Before a broker stops, it asks the controller to move its leaderships to other replicas and to remove it from
    the ISRs.
  details: >-
    The controller rejects the request if it names an older broker epoch than it knows. From then on the broker
    counts as shutting down and is not elected any more. Each partition that it leads and that has other replicas
    gets a new leader. This is the first replica in assignment order that is live, in the ISR and not shutting down
    itself. All brokers that are shutting down leave that ISR. Where the broker is a follower, it gets StopReplica
    without deletion and leaves the ISR, and it gets no message about that.

    The response lists the partitions that it still leads. The broker tries up to three times while any are left or
    the controller cannot be reached. Then it stops in any case. Under `skipped` it stops without a request.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [1354, 1405]
  also: [KIP-841]
  reference: Z12
  choice: kafka.shutdownRequest
  status: modelled
  coarse: >-
    The session of a stopped broker ends some time later, not at once.
  hides:
    - see: KAFKA-13315
      from: 3.0.0
      until: 3.1.0
      backports: [3.0.1] # 954c66bdec8
      system: cluster
      says: >-
        Retention can run on closed logs during a shutdown, so the broker stops without flushing the other logs.

- id: kafka.shutdown-timeout
  says: >-
    A broker that shuts down waits for the controller's response until the request times out, and counts that as a failed
    attempt.
  details: >-
    A controller that cannot reach ZooKeeper does not respond. So the broker stops after its last attempt, even if it still
    leads. The controller handles the requests when it has ZooKeeper again.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/KafkaServer.scala
    lines: [880, 932]
  status: modelled
  coarse: >-
    A request times out only while the controller has no ZooKeeper server to connect to. A late response counts as the
    response to the next attempt. If the broker is that controller, its process ends with its last attempt. In Kafka it closes
    its logs and serves nobody, but exits only when its controller thread has ZooKeeper again.
  hides: none found

- id: kafka.shutdown-lookup
  says: >-
    A broker that shuts down finds the controller in its own metadata, so it can stop without ZooKeeper.
  details: >-
    Under `zooKeeper` it reads /controller before each attempt, and waits for a connection without a time limit.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/KafkaServer.scala
    lines: [852, 857]
  choice: kafka.shutdownLookup
  history:
    - { is: zooKeeper, until: 3.0.0, see: KAFKA-9189 }
  unnoticed:
    zooKeeper: >-
      The broker stops once ZooKeeper is back. No property says that it stops earlier.
  status: modelled
  coarse: >-
    Under `zooKeeper` the broker waits for a connection, and then uses the controller of its metadata.
  hides: none found

- id: kafka.replaced-broker
  says: >-
    Once the session of a broker has expired, another process can register with its id, and the old process keeps
    serving the clients that are connected to it.
  details: >-
    Only the ephemeral node protects an id. The old process cannot register again, but it does not stop, and no
    controller sends it a request any more. So it still leads its partitions. It acknowledges records with acks=1,
    and with acks=all if it is alone in its ISR and min.insync.replicas is 1. The new process never gets these
    records. A client finds its connections by broker id, and uses the new address only for a new connection.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/zk/KafkaZkClient.scala
    lines: [2159, 2245]
  also: [KAFKA-14885]
  status: modelled
  coarse: >-
    The new process has empty disks. The old one reaches only its clients: no follower fetches from it, it does not
    act as the controller, and it never gets its id back. Every client that knows the broker counts as connected.
  hides: none found
