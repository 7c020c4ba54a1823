# The controller in ZooKeeper mode: its election, the protection against old controllers, and its start.

- id: kafka.controller-election
  says: >-
    A broker that finds no /controller node becomes the controller by creating it and raising /controller_epoch in
    one ZooKeeper transaction.
  details: >-
    Before that it reads /controller_epoch with its version, and creates it with epoch 0 if it does not exist. The
    transaction creates the ephemeral node /controller with the broker's id, and sets /controller_epoch to the next
    number at the version that was read.

    If the transaction fails because a node exists or a version differs, the broker reads both nodes. It has won
    after all if /controller has its own id and the epoch is the one that it tried to write. This happens when it
    repeated the transaction after a lost connection. In every other case it has lost.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/zk/KafkaZkClient.scala
    lines: [117, 166]
  also: [KAFKA-6082]
  reference: Z4
  status: modelled
  coarse: >-
    The node /controller_epoch exists from the start. A broker recognises its own /controller by the session and
    not by id and epoch. The epoch cannot have grown while the node exists.
  hides: none found

- id: kafka.candidacy
  says: >-
    A broker stands for election as controller after it has registered, and when its watch reports that /controller was deleted.
  details: >-
    This is `onDeletion`. After any other event for the node, and after a lost election, the broker only reads the node and sets
    the watch again. It does not stand, even if the node is gone by then. A watch fires once, so no event reports a deletion
    that comes before this read. The winner of an election reads the node only after its failover.

    Under `whenAbsent` the broker stands whenever it finds no node.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [2574, 2586]
  also: [KAFKA-5642]
  choice: kafka.candidacy
  history:
    - { is: whenAbsent, until: 1.1.0, see: KAFKA-5642 }
  unnoticed:
    whenAbsent: This rule gives a stronger guarantee.
  status: modelled

- id: kafka.controller-resignation
  says: >-
    A controller resigns when it finds that /controller no longer names it, after the event that it is handling.
  details: >-
    It reads /controller again when that node changes or disappears, and when ZooKeeper rejects a write because a
    later controller was elected. To resign, it removes its watches, stops its state machines, closes its
    connections to the brokers and forgets everything that it has cached, including reassignments and deletions. If
    /controller is gone, it may then start an election (kafka.candidacy). When its session expires, it resigns without reading. If
    something unexpected goes wrong while it becomes active, it resigns and deletes /controller, unless a later
    controller was elected.

    Under `deleted` it resigns only if it finds no /controller. If it finds the node of another broker, it continues
    as a controller. When that node disappears later, it only starts an election. There was once another problem
    with brokers that had resigned (kafka.later-reigns).
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [1520, 1544]
  also: [KAFKA-2437, KAFKA-928]
  reference: Z5
  choice: kafka.controllerResignation
  history:
    - { is: deleted, until: 0.9.0.0, see: KAFKA-2437 }
  status: modelled
  coarse: >-
    Nothing unexpected goes wrong while a controller becomes active, so it never resigns on its own. A controller whose session
    has expired ends its event at once.
  hides: none found

- id: kafka.interrupted-resignation
  says: >-
    A controller that resigns first stops the threads that send its requests, and then closes their connections.
  details: >-
    Under `barsBroker` it closed them first. Over TLS, that could fail if a thread was sending just then, and parts of
    the connection stayed. When the same process was elected again, it found them, failed to become active and deleted
    /controller. So if every broker had such a connection, the election never ended, and no broker received metadata
    updates.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/ControllerChannelManager.scala
    lines: [192, 208]
  also: [KAFKA-4959]
  choice: kafka.interruptedResignation
  history:
    - { is: barsBroker, from: 0.9.0.0, until: 0.11.0, backports: [0.10.2.1], see: KAFKA-4959 }
  status: modelled
  coarse: >-
    A broker that cannot become active does not start an election, instead of being elected in vain. It fails to
    close a connection only when its session expires, and not when another controller replaces it.
  hides: none found

- id: kafka.later-reigns
  says: >-
    A broker that becomes the controller again watches brokers, topics, deletions and notifications as it did the
    first time.
  details: >-
    Under `areDeaf`, which was never released, it no longer notices changes of brokers and topics, because a flag
    says forever that it was stopped.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [284, 294]
  also: [KAFKA-928]
  reference: Z5
  choice: kafka.laterReigns
  status: modelled

- id: kafka.controller-context
  says: >-
    A controller that resigns forgets everything that it has cached, and begins its next term with what it reads
    from ZooKeeper.
  details: >-
    Under `keepsReassignments` it keeps the reassignments that it knew of, and continues them when it is elected
    again.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [508, 540]
  also: [KAFKA-5310, KAFKA-2300]
  reference: Z5
  choice: kafka.resignation
  history:
    - { is: keepsReassignments, until: 0.11.0, see: KAFKA-5310 }
  status: modelled

- id: kafka.controller-epoch
  says: >-
    A controller uses the controller epoch of its own election until it resigns.
  details: >-
    The epoch goes into its requests and into partition states. The version of /controller_epoch from the same
    election protects its writes (kafka.controller-write-fencing). Under `watched` every broker watches
    /controller_epoch and adopts what it finds there. So a controller that has been replaced continues under the
    epoch of its successor.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [1558, 1567]
  also: [KAFKA-1096]
  reference: Z4
  choice: kafka.controllerEpoch
  history:
    - { is: watched, until: 0.8.2.0, see: KAFKA-1096 }
  status: modelled
  coarse: >-
    A broker that is not the controller remembers no epoch for its next election. It reads the epoch when it checks
    whether there is a controller.
  hides: none found

- id: kafka.controller-write-fencing
  says: >-
    ZooKeeper rejects the writes of a controller once another controller has been elected.
  details: >-
    Each write is a transaction. It first checks that /controller_epoch still has the version from the controller's
    own election. This protects partition states, reassigned and restored assignments, and the removal of topics,
    delete markers and notifications. Each node has its own transaction. A controller whose check fails resigns. In AlterPartition and in
    a controlled shutdown it responds with an error instead, and resigns when it handles the change of /controller.

    Topics, configs, delete markers and the partitions that a client adds are created without this check. Under
    `off` nothing is checked, so a controller that has been replaced can still write.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/zk/KafkaZkClient.scala
    lines: [1963, 1973]
  also: [KAFKA-6082]
  reference: Z6
  choice: kafka.controllerWriteFencing
  history:
    - { is: off, until: 2.1.0, see: KAFKA-6082 }
  status: modelled

- id: kafka.partition-state-version
  says: >-
    The controller changes a partition's state only if the node still has the version that the controller has read.
  details: >-
    If the node names a larger controller epoch than its own, it gives up this change. If not, it computes the new
    state from what it read. After a version conflict, because the leader has written in between, it reads and
    computes again. It stops when it succeeds or fails for another reason.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/PartitionStateMachine.scala
    lines: [366, 455]
  reference: Z7
  status: modelled
  coarse: >-
    The controller computes from what it read last, and reads again only after a conflict. The outcome is the same,
    because every write depends on the version.
  hides: none found

- id: kafka.controller-failover
  says: >-
    A new controller reads the state of the cluster from ZooKeeper, and sends the list of live brokers to all
    brokers before it assigns leaders and followers.
  details: >-
    It sets its watches on brokers, topics, deletions and notifications, and deletes old notifications about ISR
    changes. It reads the brokers with their epochs, the topics with their ids and assignments, the partition
    states and the delete markers. Then it sends UpdateMetadata to all brokers, with the live brokers and no
    partitions.

    Next it starts the replica state machine. Every live replica gets LeaderAndIsr, and every dead one leaves its
    ISR. Then it starts the partition state machine. A partition is Online if its leader lives, Offline if not, and
    New if it has no state node. New and Offline partitions get an election. After that it continues reassignments,
    tries deletions and runs the preferred elections that were requested. Last it deletes the node of those requests, whether or not
    it exists.

    Under `leaderAndIsrFirst` it sends UpdateMetadata last.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [284, 328]
  also: [KAFKA-4443, KAFKA-3143]
  reference: Z8
  choice: kafka.failoverRequests
  history:
    - { is: leaderAndIsrFirst, from: 0.9.0.0, until: 0.10.2.0, see: KAFKA-4443 }
  status: modelled
  coarse: >-
    The controller reads everything in one batch, which gets a single response. It does not delete old notifications.
    Preferred elections that were requested earlier are forgotten, and the last write needs `kafka.makesRedundantWrites`. Under `leaderAndIsrFirst` the list of live brokers goes
    out with the changes that the elections make, if there are any. There is no clock, so a slow read is only a late
    response, and no property limits the wait.
  hides:
    - see: linkedin/kafka#362
      says: >-
        With very many partitions a new controller needs a minute to read them, and elects no leaders meanwhile.

- id: kafka.failover-offline-replicas
  says: >-
    A new controller removes dead brokers from every ISR and from leadership, as if it had seen them die.
  details: >-
    Replicas on live brokers go Online and all others go Offline. Under `kept` only the live ones go Online, and
    partitions without a live leader get an election. If nobody can be elected, such a partition keeps its dead
    leader and its ISR.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/ReplicaStateMachine.scala
    lines: [37, 46]
  also: [KAFKA-3143, KAFKA-3096]
  reference: Z8
  since: "2.3"
  choice: kafka.failoverReplicas
  history:
    - { is: kept, until: 2.3.0, see: KAFKA-3143 }
  status: modelled
  coarse: >-
    Kafka first removes each dead replica from the ISR, and then elects. Each of these writes bumps the leader epoch, also
    if the replica stays as the last member. The model does that with `kafka.removesReplicasOneByOne`. Otherwise one write
    leads to the same leader, with a smaller leader epoch.
  hides: none found

- id: kafka.leader-after-loss
  says: >-
    A new controller keeps a registered leader in its leader epoch, even if that broker has restarted and lost records.
  details: >-
    Only a controller that knew the earlier registration notices a restart. Under `bounced`, a broker that starts with
    an empty disk or after a power failure says so in all its later registrations. A new controller treats such a leader
    as restarted.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/PartitionStateMachine.scala
    lines: [85, 100]
  choice: kafka.leaderAfterLoss
  unnoticed:
    bounced: This is the safer rule, and no release has it.
  status: modelled

- id: kafka.controller-event-loop
  says: >-
    The controller handles one event at a time from a single queue.
  details: >-
    A watch event carries no data. When its turn comes, its handler reads ZooKeeper and sets the watch again. A
    handler does nothing if the broker is no longer the controller by then, unless the event is about the controller
    role itself.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/ControllerEventManager.scala
    lines: [121, 150]
  also: [KAFKA-5502, KAFKA-5879, KAFKA-5028]
  reference: Z9
  status: modelled
  coarse: >-
    The reads of an event are one request to ZooKeeper, and its writes are another. ZooKeeper serves each of the two as a
    whole, and anything can happen between them. The control requests that follow from a response are sent in the same
    step. Kafka reads a partition's state again before it writes it, and the model uses its cache. So a deposed controller tries a write
    that Kafka would leave out, and a write whose response was lost does not raise the leader epoch a second time. Several
    reassignments in one event continue in the order of their names. After every event the controller checks all partitions, not only those of the event. So it may notice earlier
    that a leader or a member of an ISR is dead. Events of one kind that wait in the queue count as one. An event fails
    only as `kafka.failed-event`, `kafka.failed-reassignment` and `kafka.unsent-requests` say. Early releases had no queue.
    Threads took turns under one lock, so they too changed the state one at a time. But some released the lock between two
    partitions. The model has no threads inside a controller, and leaves out these orders.
  hides:
    - see: KAFKA-5028
      until: 0.11.0.0
      says: >-
        Several threads of the controller take turns under one lock, so other changes can come between two partitions of a
        controlled shutdown.
    - see: KAFKA-10193
      from: 2.4.0
      until: 2.7.0
      says: >-
        A controller that stops or loses its session never responds to the reassignment requests in its queue.

- id: kafka.failed-event
  says: >-
    If an event fails with an unexpected error, the controller logs the error and handles the next event.
  details: >-
    Nobody repeats the rest of the event. A dead broker can stay the leader, and a deletion can wait for a broker that is
    back. This lasts until a later event or another controller does the same work. `budgets.failedEvents` allows such
    errors. It is 0 by default, because they need a cause outside the model, such as a node that the controller cannot
    read.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [2657, 2665]
  choice: kafka.failedEvent
  unnoticed:
    repeated: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    An event fails when it reads the brokers, the topics or the deletions, or before it resumes the reassignments and
    deletions of a broker that has started. A reassignment fails only as `kafka.failed-reassignment` says. After an
    IllegalStateException in sending requests the controller deletes /controller, which `budgets.controllerMoves` covers.
  hides: none found

- id: kafka.unsent-requests
  says: >-
    A controller that learns from a write that it has been replaced drops what it was about to send.
  details: >-
    This is `cleared`. Under `kept` the requests stay if the write was to take replicas out of ISRs. When this broker is the controller again, each change of replicas fails, because requests are left over.
    It elects leaders and creates partitions. But it sends no state to brokers that start, takes no dead follower out
    of an ISR, and deletes no replica. This lasts until the broker restarts or another controller is elected.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/ReplicaStateMachine.scala
    lines: [107, 124]
  also: [KAFKA-12315, linkedin/kafka#117]
  choice: kafka.unsentRequests
  history:
    - is: kept
      from: 2.1.0
      see: KAFKA-12315
      bug:
        says: A controller keeps unsent requests when it is replaced. If it is elected again, each change of replicas fails.
        harm: redundancy
        needs: [zookeeper]
  status: modelled

- id: kafka.control-channel
  says: >-
    The controller sends its requests to a broker one after another, and repeats each of them until the broker
    responds.
  details: >-
    There is a queue for each live broker. For each change the controller adds LeaderAndIsr, then UpdateMetadata,
    then StopReplica. Each request carries the controller epoch, and the broker epoch that the controller knows for
    the receiver. The queue is dropped when the broker is no longer live. Nothing orders the requests of two
    controllers, so a request of the old one can arrive after those of the new one. Under `never` a request that is
    lost with its connection is not sent again.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/ControllerChannelManager.scala
    lines: [237, 293]
  also: [KAFKA-1187]
  reference: Z25
  choice: kafka.controlRetry
  history:
    - { is: never, until: 0.8.1, see: KAFKA-1187 }
  status: modelled
  coarse: >-
    Only the response to a StopReplica request for a deleted topic travels back. The other responses are assumed to
    arrive. When a queue is dropped, its first request may already be in flight, and it stays there.

    A request can be repeated while its first copy waits at the broker, and that copy is then handled after later
    requests. This happens only to StopReplica requests of reassignments, within a budget, because nothing protects
    a broker from a late UpdateMetadata or a late deletion of a topic.

    Under `never` everything on a link is lost when a network partition begins, and requests that are sent during it
    arrive later.
  hides: none found

- id: kafka.repeated-creation
  says: >-
    If the controller creates a partition's state but misses the response, it treats the rejection of its retry as a
    failure.
  details: >-
    This is `refused`. The controller repeats requests that had no response when the connection was lost. It tells no
    broker about a partition whose creation has failed, and each later try fails in the same way, until another controller
    reads the state. Under `recognised`, which no release does, the controller reads the state and continues.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/PartitionStateMachine.scala
    lines: [293, 318]
  also: [confluentinc/ksql#9643, confluentinc/ksql#9613]
  choice: kafka.repeatedCreation
  status: modelled

- id: kafka.controller-batches
  says: >-
    While the controller handles one event, it sends many separate requests to ZooKeeper, and other clients can
    write in between.
  details: >-
    Each request can succeed, fail or be interrupted on its own.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/zk/KafkaZkClient.scala
    lines: [2105, 2133]
  status: out of scope
  reason: >-
    The reads of an event are one request here, and its writes are another. Where a write depends on a version or
    on the controller epoch, that check is modelled, and it makes interleaving safe. It does not protect the
    creation of a partition's state, which has a rule of its own: kafka.repeated-creation.

- id: kafka.kraft-migration
  says: >-
    During a migration, a KRaft controller can take over /controller while brokers still use ZooKeeper, and it
    writes to both.
  details: >-
    The node /migration protects these writes.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/zk/KafkaZkClient.scala
    lines: [168, 250]
  also: [KIP-866, KAFKA-16171]
  reference: Z26
  status: out of scope
  reason: >-
    Only clusters that keep their metadata in ZooKeeper are modelled.
