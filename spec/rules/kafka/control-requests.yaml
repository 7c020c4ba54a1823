# What a broker checks in the controller's requests, and how it handles them.

- id: kafka.broker-epoch-check
  says: >-
    A broker rejects a control request that was meant for an earlier registration of it.
  details: >-
    LeaderAndIsr, StopReplica and UpdateMetadata name the broker epoch of their receiver. If it is below the
    broker's own, the response is STALE_BROKER_EPOCH. A larger epoch is accepted, because the controller can learn
    of a registration before the broker does. A request without an epoch is accepted too. Under `exact` a larger
    epoch is also rejected. Under `off` brokers handle requests for earlier registrations.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ZkBrokerEpochManager.scala
    lines: [37, 51]
  also: [KIP-380, KAFKA-7235, KAFKA-9839]
  reference: Z20
  since: "2.2"
  choice: kafka.brokerEpochInControlRequests
  history:
    - { is: off, until: 2.2.0, see: KIP-380 }
    - { is: exact, until: 2.6.0, backports: [2.5.1], see: KAFKA-9839 }
  status: modelled

- id: kafka.controller-epoch-check
  says: >-
    A broker rejects a control request from an older controller than the latest one whose request it has handled.
  details: >-
    It compares controller epochs, after the check of the broker epoch, and returns STALE_CONTROLLER_EPOCH. It
    forgets the latest epoch when it restarts. Under `off`, which was never released, requests do not say which
    controller sent them, and brokers handle all of them.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ReplicaManager.scala
    lines: [2049, 2064]
  also: [KAFKA-532]
  reference: Z21
  choice: kafka.controllerEpochCheck
  status: modelled

- id: kafka.leader-and-isr
  says: >-
    A broker acts on LeaderAndIsr for a partition only if the leader epoch in the request is higher than the one
    that it knows.
  details: >-
    For an equal or lower epoch it returns STALE_CONTROLLER_EPOCH. It also checks the topic id
    (kafka.topic-id-check). If it is not in the replica list, it returns UNKNOWN_TOPIC_OR_PARTITION. A replica that
    it has never seen has epoch -1.

    If the request names the broker itself as the leader, it becomes the leader. If it names another broker that is
    in its metadata cache, it becomes a follower. If that leader is not in the cache, or is -1, the broker creates
    the log if there is none and changes nothing else. Role, leader epoch and fetcher stay, so a leader remains one.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ReplicaManager.scala
    lines: [2125, 2212]
  also: [KAFKA-1647]
  reference: Z22
  status: modelled
  coarse: >-
    The response is left out, because a controller acts only on its disk errors, which it learns of in a step of their
    own (kafka.disk-errors). Without topic ids a broker uses the log of an earlier topic with the same name.
  hides: none found

- id: kafka.failed-log-creation
  says: >-
    A broker that cannot read the settings for a new log from ZooKeeper skips that partition of a LeaderAndIsr request.
  details: >-
    The read fails if the session expires. Under `abortsRequest` the error ends the whole request. A broker first makes
    its leaders, then gives each follower its leader epoch, and then starts the fetchers. So the followers before the
    failed one have the new epoch and no fetcher. They ignore the next request if it has the same epoch.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/cluster/Partition.scala
    lines: [871, 878]
  also: [KAFKA-9769]
  choice: kafka.failedLogCreation
  history:
    - is: abortsRequest
      from: 1.1.0
      until: 2.7.0
      see: KAFKA-9769
      bug:
        says: A log that cannot be created ends the whole LeaderAndIsr request, so its other partitions stay as they were.
        harm: outage
        needs: [zookeeper]
  status: modelled
  coarse: >-
    The failure has a budget, and only a follower without a log can have it. Older brokers also read the settings of
    existing logs after a restart. The skipped partition stays unchanged, although newer brokers store its leader epoch
    first. Under `abortsRequest` a fetcher of an earlier epoch stops at once.
  hides: none found

- id: kafka.topic-id-check
  says: >-
    A broker rejects LeaderAndIsr for a partition if its local log has a different topic id.
  details: >-
    The response is INCONSISTENT_TOPIC_ID. If either side has no id, the check passes. With an equal leader epoch
    the log then takes the id of the request. Under `off` a topic that was deleted and recreated under the same name
    reuses the old log.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ReplicaManager.scala
    lines: [2291, 2296]
  also: [KIP-516]
  reference: Z22
  since: "2.8"
  choice: kafka.topicIds
  history:
    - is: off
      until: 2.8.0
      see: KIP-516
      bug:
        says: Topics have no ids, so a topic that is deleted and created again can reuse the old log.
        harm: divergence
        needs: [zookeeper]
  status: modelled

- id: kafka.stop-replica
  says: >-
    A broker stops a replica on request, unless the request has a lower leader epoch than the replica.
  details: >-
    A lower epoch gets FENCED_LEADER_EPOCH. There are two special values. With -2 the topic is being deleted, and
    with -1 the request has no epoch. Both are accepted. The broker stops the fetcher and responds to waiting
    requests. With deletion it removes the replica and its log. Without deletion the replica keeps its role. For a
    replica that it does not have, it reports success, and with deletion it still removes a log that is left on
    disk.

    Under `above` an equal epoch is rejected as well. Under `none` the broker does not check the epoch.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ReplicaManager.scala
    lines: [536, 620]
  also: [KIP-570, KAFKA-9539, KAFKA-13972]
  reference: Z23
  choice: kafka.stopReplicaEpoch
  history:
    - { is: none, until: 2.6.0, see: KIP-570 }
    - { is: above, until: 3.5.0, backports: [3.4.1], see: KAFKA-13972 }
  status: modelled
  coarse: >-
    For a topic that is being deleted, only the request with deletion is sent.
  hides:
    - see: KAFKA-7313
      from: 1.1.0
      until: 2.1.0
      says: >-
        A broker with a failed log directory reports an error when it deletes a replica in a good one.

- id: kafka.stray-replicas
  says: >-
    A broker keeps a removed replica if it misses the request to delete it.
  details: >-
    The controller counts the replica as deleted once it has queued the request. The request is lost if the broker has
    no session, or if the controller resigns first. Only a KRaft controller names all replicas of a broker, also during
    a migration. Under `deleted` a controller with ZooKeeper does so too.

    A cancellation stores the remaining replicas first. If the controller resigns then, the others can also stay in the
    ISR, or lead. Under `deleted` the next controller takes them out.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/controller/KafkaController.scala
    lines: [1072, 1082]
  choice: kafka.strayReplicas
  unnoticed:
    deleted: This is the safer rule, and no release has it.
  status: modelled

- id: kafka.waiting-at-stopped-replica
  says: >-
    A leader whose replica is deleted rejects the produce requests that wait there.
  details: >-
    A leader that a reassignment removes may get no LeaderAndIsr that would end the wait. Under `unanswered` the
    requests time out.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ReplicaManager.scala
    lines: [659, 661]
  also: [KAFKA-9198]
  choice: kafka.waitingAtStoppedReplica
  history:
    - { is: unanswered, until: 2.4.0, see: KAFKA-9198 }
  unnoticed:
    unanswered: >-
      The producer continues after its timeout. No property says how soon a response comes.
  status: modelled

- id: kafka.stopped-log
  says: >-
    A broker that deletes a replica removes its log before another replica with the same name can exist there.
  details: >-
    The log is gone from memory at once, and from disk before the name is used again. `keepsLog` is a mutant in
    which the broker responds but keeps the log.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ReplicaManager.scala
    lines: [632, 672]
  reference: Z23
  choice: kafka.stopReplica
  status: modelled

- id: kafka.missed-deletion
  says: >-
    A broker lists a deleted topic until it restarts, if it has missed the UpdateMetadata that removes the topic.
  details: >-
    That happens if the broker has no session at that moment, or if the controller fails before the request arrives.
    Later requests name only topics that exist. Under `dropped` they name all topics, and the broker drops the others.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/metadata/ZkMetadataCache.scala
    lines: [556, 595]
  choice: kafka.missedDeletion
  unnoticed:
    dropped: This is the safer rule, and no release has it.
  status: modelled

- id: kafka.update-metadata
  says: >-
    UpdateMetadata replaces a broker's list of live brokers and overwrites the partitions that it names, whatever
    leader epoch they had.
  details: >-
    The other partitions stay. Leader -2 removes a partition. A broker responds to clients only from this cache.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/metadata/ZkMetadataCache.scala
    lines: [517, 595]
  reference: Z24
  status: modelled
  coarse: >-
    The cache has the leader and the leader epoch of a partition, but not its ISR and replicas. So the request after an
    ISR change, which would repeat the rest, is left out. Clients choose no broker by the ISR, so a wrong one in a
    response changes no request.
  hides:
    - see: KAFKA-8442
      until: 2.4.0
      says: >-
        While a partition has no leader, brokers tell clients that its ISR is empty.
    - see: KAFKA-5329
      until: 0.11.0
      says: >-
        Brokers tell clients the replicas of a partition in another order than that of the assignment.
