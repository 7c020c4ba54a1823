# What producers and consumers know, request and can conclude.

- id: kafka.bootstrap
  says: >-
    A client asks any broker that it can reach for metadata, and from then on uses the brokers that the response
    names.
  details: >-
    At first a client knows only addresses. The response replaces everything that it knew, including these
    addresses.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/NetworkClient.java
    lines: [1139, 1167]
  reference: C1
  status: modelled
  coarse: >-
    A client knows brokers by id, not by address, and it requests all topics. It asks when a response has shown that
    its metadata is out of date. It also asks when a broker knows a newer leader while its own leader is unknown or
    out of reach. The periodic refresh is left out, because with it the model would never become idle.
  hides:
    - see: KAFKA-7890
      from: 2.1.0
      until: 2.2.0
      backports: [2.1.1] # 85766679579
      says: >-
        A client keeps connecting to the old address of a broker that has returned under another host name.

- id: kafka.metadata-recovery
  says: >-
    A client that reaches none of the brokers that it knows returns to its bootstrap addresses.
  details: >-
    This is `rebootstrap`, the default of metadata.recovery.strategy. Under `none` the client keeps trying the brokers of
    its last response, until somebody restarts it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/NetworkClient.java
    lines: [1139, 1167]
  also: [KAFKA-8206, KIP-899, KIP-1102, littlehorse-enterprises/littlehorse#1122]
  choice: kafka.metadataRecovery
  history:
    - { is: none, until: 4.0.0, see: KIP-1102 }
  status: modelled

- id: kafka.metadata-epoch
  says: >-
    A client ignores metadata about a partition whose leader epoch is below the last one that the client has seen.
  details: >-
    It then keeps what it knew. If the topic has another id than before, it accepts the metadata in any case. Under
    `ignored` it accepts every response.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/Metadata.java
    lines: [557, 603]
  also: [KIP-320, KIP-516, KAFKA-7738]
  reference: C2
  since: 2.2.0
  choice: kafka.metadataEpoch
  history:
    - { is: ignored, until: 2.2.0, see: KAFKA-7738 }
  status: modelled

- id: kafka.last-seen-epoch
  says: >-
    A client remembers the last leader epoch of a partition even if later metadata does not mention the partition.
  details: >-
    If topics have ids, it accepts the next metadata about the partition in any case. Without ids it compares the epochs, and
    can ignore a new topic with the name of a deleted one forever. Under `always` it does so with ids too, because it no
    longer knows the id of the old topic. Under `forgotten`, which no version had, it does not remember the epoch.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/Metadata.java
    lines: [557, 603]
  also: [KAFKA-12257]
  choice: kafka.lastSeenEpoch
  history:
    - { is: always, until: 3.1.0, backports: [2.8.2, 3.0.1], see: KAFKA-13488 }
  unnoticed:
    forgotten: >-
      A client that forgets more accepts more responses, and recovers sooner.
  status: modelled

- id: kafka.client-topic-ids
  says: >-
    A client accepts metadata with an earlier leader epoch if the topic has another id.
  details: >-
    Under `ignored` brokers have topic ids, but clients compare only leader epochs. These start at 0 again when a topic is
    deleted and recreated.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/Metadata.java
    lines: [557, 603]
  choice: kafka.clientTopicIds
  history:
    - is: ignored
      from: 2.8.0
      until: 3.0.0
      backports: [2.8.2]
      see: KAFKA-12257
      bug:
        says: Clients ignore topic ids, so they refuse the metadata of a topic that was deleted and created again.
        harm: unread
  unnoticed:
    ignored: >-
      Only `clients-recover` detects it, and that property is checked only on request.
  status: modelled

- id: kafka.unavailable-leader
  says: >-
    A broker that knows that the leader of a partition is dead tells clients that the partition has no leader.
  details: >-
    The error is LEADER_NOT_AVAILABLE, and the response still has the leader epoch. Producers and consumers wait until
    a broker names a leader. Under `named`, which no version had, the broker names the dead leader.

    With KRaft, a broker checks only that the leader is registered, because a fenced broker loses its leaderships anyway.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/metadata/ZkMetadataCache.scala
    lines: [207, 242]
  choice: kafka.unavailableLeader
  unnoticed:
    named: >-
      A record that a client sends to a dead leader is not acknowledged, so no property covers it.
  status: modelled
  hides:
    - see: KAFKA-6648
      until: 2.1.0
      backports: [2.0.1] # 13a06a9b98d
      says: >-
        A consumer that requests the partitions of a topic can miss those without a leader.
    - see: KAFKA-10312
      from: 2.0.0
      until: 2.7.0
      says: >-
        A broker reports a partition with a dead leader as LISTENER_NOT_FOUND instead of LEADER_NOT_AVAILABLE.

- id: kafka.stale-metadata
  says: >-
    A client requests new metadata and retries when a broker responds that it does not lead, or that the client's
    leader epoch is too old.
  details: >-
    These errors are NOT_LEADER_OR_FOLLOWER and FENCED_LEADER_EPOCH. After UNKNOWN_LEADER_EPOCH the client retries
    without new metadata, because it knows more than the broker. The new metadata is the cache of one broker, and
    may be older than what the client knows.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/producer/internals/Sender.java
    lines: [705, 727]
  reference: C3
  status: modelled
  coarse: >-
    Here a client requests metadata after UNKNOWN_LEADER_EPOCH too. Newer responses also name the current leader, which
    the model does not use. Whether a producer retries is a choice of the workload (kafka.produce-retry).
  hides:
    - see: KAFKA-6796
      until: 2.0.0
      says: >-
        A broker without a replica of a partition tells producers and consumers that the partition is unknown.
    - see: KAFKA-10223
      from: 2.4.0
      until: 2.6.0
      says: >-
        After a reassignment, a former replica responds to a fetch with REPLICA_NOT_AVAILABLE, which some clients do
        not retry.

- id: kafka.unlisted-leader
  says: >-
    A client continues if outdated metadata lacks the broker that the client knows as the leader of a later epoch.
  details: >-
    The client keeps its entry for the partition, but takes the broker list from the response. Under `throws` it
    requires every leader to be in that list. It fails with a NullPointerException and keeps its old metadata.
  source:
    repo: apache/kafka
    commit: 77a89fcf8d7fa01831683327727f11f4bed97319
    path: clients/src/main/java/org/apache/kafka/clients/Metadata.java
    lines: [295, 343]
  also:
    - { repo: apache/kafka, commit: 18a913733fb71c0178e80cc4805251d1600e7fac, path: clients/src/main/java/org/apache/kafka/common/Cluster.java, lines: [131, 136] }
  choice: kafka.unlistedLeader
  history:
    - is: throws
      from: 2.3.1
      until: 2.4.0
      see: KAFKA-9261
      bug:
        says: A client throws a NullPointerException if outdated metadata lacks the leader that it knows.
        harm: client
  unnoticed:
    throws: >-
      Only `clients-do-not-fail` detects it, and that property is checked only on request.
  status: modelled
  coarse: >-
    The client can still send to that leader. A real client waits until metadata lists the broker again.
  hides: none found

- id: kafka.fenced-lookup
  says: >-
    A consumer requests new metadata if a leader rejects its lookup of an offset because the leader epoch is too old.
  details: >-
    Under `repeats` it sends the same epoch again, until something else refreshes its metadata. An offset reset always
    refreshes it.
  source:
    repo: apache/kafka
    commit: 863b534f83aad50528828a30857e1ff56ac93f27
    path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/Fetcher.java
    lines: [535, 556]
  choice: kafka.fencedLookup
  history:
    - is: repeats
      from: 2.3.0
      until: 2.5.0
      backports: [2.4.1]
      see: KAFKA-9535
      bug:
        says: A consumer repeats a lookup of an offset with an old leader epoch, until something else refreshes its metadata.
        harm: unread
  unnoticed:
    repeats: >-
      No property says that a lookup succeeds.
  status: modelled

- id: kafka.produce-timeout
  says: >-
    After a timeout or a lost connection, a producer cannot know whether its records are in the log.
  details: >-
    The same holds after REQUEST_TIMED_OUT and NOT_ENOUGH_REPLICAS_AFTER_APPEND. The records may be in the log, now
    or later. They may be there twice after a retry, or be lost. Nobody may treat this as a rejection.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/producer/internals/Sender.java
    lines: [584, 598]
  reference: C4
  status: modelled
  coarse: >-
    There is no clock. A client gives up on a request when the request or its response is lost or cannot get through, or
    when the high watermark that it waits for cannot move. With `pipelining`, all requests of a connection fail together.
  hides:
    - see: KAFKA-19012
      from: 2.8.0
      until: 4.2.0
      backports: [3.9.2, 4.0.2, 4.1.2]
      says: >-
        If a batch expires while it is being sent, the producer can write other records in its place, even those of
        another topic.
    - see: KAFKA-7709
      from: 2.1.0
      until: 2.2.0
      backports: [2.1.1] # a4d92df36c8
      says: >-
        A producer gets a ConcurrentModificationException when sent batches of several partitions expire.

- id: kafka.produce-retry
  says: >-
    A producer that can retry resends the same batch, to the leader that it knows by then, until the batch is
    acknowledged.
  details: >-
    It does this after a timeout, after a lost connection, when the broker no longer leads, and when there are too few
    in-sync replicas. Without idempotence (`retries`) a leader that already has the batch appends it again. With
    idempotence (`idempotent`) the batch keeps its producer epoch and its sequence number, so the leader recognises it. A
    producer that `givesUp` never sends a record again.

    With `pipelining`, several batches of a partition can be in flight. Without idempotence, a batch that has failed goes
    to the front of the queue, so a retry can change the order. An idempotent producer repeats only its oldest batch, and
    sends no new one while another waits for its retry.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/producer/internals/Sender.java
    lines: [664, 731]
  also:
    - KIP-98
    - KIP-679
    - KAFKA-13598
    - { repo: apache/kafka, commit: 1eb7644349cb07139d6a3c1ad1986979647cac99, path: clients/src/main/java/org/apache/kafka/clients/producer/internals/RecordAccumulator.java, lines: [832, 867] }
  reference: [C4, D4]
  choice: kafka.producer
  status: modelled
  coarse: >-
    A batch has one record. There is no delivery timeout. A batch fails permanently when its partition is gone from the
    metadata, when its producer epoch is too old, or when it is rejected and a later sequence number was acknowledged.
    With `pipelining`, a broker handles one produce request of a client at a time, even if the client has connected again.
    After a timeout the connection is closed, so the response reaches nobody, but the request may still arrive. A retry is
    not sent if the leader could only reject it for too few in-sync replicas.
  hides: none found

- id: kafka.snapshot-batches
  says: >-
    A producer snapshot has only the last batch of each producer, so a replica that loads one forgets the batches before it.
  details: >-
    A replica loads one at every restart, and after a truncation that removes records. The retry of an earlier batch then gets
    OUT_OF_ORDER_SEQUENCE_NUMBER instead of its offset. Under `all` a snapshot has the last five batches.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerStateManager.java
    lines: [662, 680]
  also: [KAFKA-5494]
  choice: kafka.snapshotBatches
  unnoticed:
    all: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    A segment is one record, so there is a snapshot wherever a truncation ends. With larger segments Kafka loads an earlier one,
    and reads the batches after it. A served cluster remembers all five batches.
  hides: none found

- id: kafka.producer-snapshot
  says: >-
    A follower that starts an empty log at the leader's log start offset has no producer state for the deleted records.
  details: >-
    Neither has a log that is empty after a restart or after a truncation, because snapshots up to the log start are
    deleted then. Under `copied`, the leader sends that state along with its log start offset, and an empty log keeps it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/log/UnifiedLog.scala
    lines: [1870, 1884]
  choice: kafka.producerSnapshot
  unnoticed:
    copied: This is the safer rule, and no release has it.
  status: modelled
  coarse: >-
    A log with records always has a snapshot at its end. In Kafka, a crash can leave it without one.
  hides: none found

- id: kafka.first-batch
  says: >-
    The first batch of a log may have any sequence number.
  details: >-
    Under `fromZero`, a log that never had a record rejects every number except 0. That does not help a new producer
    in a log that has records of others.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerAppendInfo.java
    lines: [88, 147]
  also: [KAFKA-15591]
  choice: kafka.firstBatch
  unnoticed:
    fromZero: This is the safer rule, and no release has it.
  status: modelled

- id: kafka.sequence-gap
  says: >-
    A leader rejects a batch that skips sequence numbers of a producer that it knows.
  details: >-
    So no batch overtakes an earlier one, and a producer learns that a batch is missing. Under `accepted` the leader appends it.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerAppendInfo.java
    lines: [88, 147]
  also: [KIP-98]
  choice: kafka.sequenceGap
  status: modelled

- id: kafka.producer-sequence
  says: >-
    A leader appends the batches of an idempotent producer only in sequence, and does not append a batch again that
    it already has.
  details: >-
    It recognises the last five batches of a producer by producer epoch and sequence number. It acknowledges such a
    batch with the offset that it already has, once the high watermark is past it. An older producer epoch gets
    INVALID_PRODUCER_EPOCH. With a newer epoch the numbers must begin at 0, and with the same epoch they must
    continue. If they do not, the response is OUT_OF_ORDER_SEQUENCE_NUMBER. A producer that the broker does not know
    may continue at any number. So with `pipelining` its second batch can overtake the first, which the leader then
    rejects. If the acknowledgement of the second is lost too, the producer bumps its epoch and sends both again. This
    violates `idempotent-records-appear-once`.

    Leaders and followers know of a producer only what their log has said, so truncation removes that too. Under
    `outOfOrder`, which no version of Apache Kafka had, a leader responds to a batch that it already has with
    OUT_OF_ORDER_SEQUENCE_NUMBER.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerAppendInfo.java
    lines: [88, 147]
  also:
    - KIP-98
    - KAFKA-5494
    - KAFKA-15591
    - { repo: apache/kafka, commit: 1eb7644349cb07139d6a3c1ad1986979647cac99, path: core/src/main/scala/kafka/log/UnifiedLog.scala, lines: [1026, 1083] }
  reference: D4
  choice: kafka.duplicateSequence
  status: modelled
  coarse: >-
    Sequence numbers do not wrap around, and producer ids do not expire. The client itself
    serves as the producer id, so the assignment of ids is left out. A sequence number wraps only after 2^31 records,
    which no run reaches.
  hides:
    - see: KAFKA-7692
      from: 0.11.0.0
      until: 2.2.0
      backports: [2.1.1] # a0d47311cf0
      says: >-
        When the sequence numbers of a producer start at 0 again, brokers can treat them as invalid.
    - see: KAFKA-8483
      from: 1.0.0
      until: 2.3.0
      says: >-
        After UNKNOWN_PRODUCER_ID, a producer can renumber its batches in the wrong order.
    - see: KAFKA-8484
      from: 1.0.0
      until: 2.3.0
      says: >-
        A producer that takes a new id while requests are in flight can hit an internal error when they fail.

- id: kafka.producer-state
  says: >-
    A broker still knows the last batches of an idempotent producer after retention has deleted them.
  details: >-
    It forgets them when the producer's id expires, and when it deletes its whole log to start at a later offset. Under
    `refused`, a broker forgets a producer with its last record. The next batch then gets UNKNOWN_PRODUCER_ID, unless its
    number is 0, and the producer sends it again under a new epoch. So a batch whose acknowledgement was lost can be stored
    twice. Under `forgotten`, which no version had, a broker forgets the producer too and accepts any number.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerStateManager.java
    lines: [490, 496]
  also: [KAFKA-6817, KIP-360]
  choice: kafka.producerState
  history:
    - { is: refused, until: 2.4.0, see: KAFKA-7190 }
  unnoticed:
    refused: >-
      Only the model `compaction` checks producer state. Elsewhere, the first copy of a record is deleted
      before the second is stored, so no log ever has both.
    forgotten: >-
      Only the model `compaction` checks producer state. Elsewhere, the first copy of a record is deleted
      before the second is stored, so no log ever has both.
  status: modelled
  coarse: >-
    Producer ids expire only in the model `compaction`. The first release line that kept producers still rejected an
    unknown one that did not begin at 0. Here it accepts any number, as later releases do.
  hides:
    - see: KAFKA-14990
      from: 3.4.0
      until: 3.6.0
      system: cluster
      says: >-
        After a restart, a broker ignores a dynamic setting for when producer ids expire.

- id: kafka.unknown-producer
  says: >-
    After UNKNOWN_PRODUCER_ID, an idempotent producer bumps its epoch and resends the batch with number 0.
  details: >-
    Under `fails`, as in aiokafka, it passes the error to the application and keeps counting. So the leader rejects
    all its later batches too. The client library decides this, not the version of Kafka.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/producer/internals/TransactionManager.java
    lines: [913, 958]
  also:
    - aio-libs/aiokafka#510
    - { repo: aio-libs/aiokafka, commit: 2f20350c80fa3184f55b03a3322c8380861604c6, path: aiokafka/producer/sender.py, lines: [754, 810] }
  choice: kafka.unknownProducer
  unnoticed:
    fails: >-
      It needs `kafka.producerState=refused`. Only `clients-do-not-fail` detects it, and that property is checked
      only on request.
  status: modelled
  coarse: >-
    Older Java producers numbered from 0 again in the same epoch. Here they bump the epoch.
  hides: none found

- id: kafka.producer-epoch-bump
  says: >-
    An idempotent producer that finds a gap in its sequence bumps its epoch and numbers its unacknowledged batches
    from 0 again.
  details: >-
    It has found a gap when the batch that comes next gets OUT_OF_ORDER_SEQUENCE_NUMBER. It renumbers the batches of
    that partition and sends them again. A batch that it renumbered before is only sent again. Other partitions keep
    the old epoch until none of their batches is in flight, and then begin at 0 too. The producer also bumps its
    epoch when it gives up a batch without knowing its outcome. Under `allPartitions`, as in librdkafka, every batch
    that it sends again gets a number of the new epoch. The leader may have that batch already.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/producer/internals/TransactionManager.java
    lines: [502, 570]
  also:
    - KIP-360
    - KAFKA-12152
    - repo: apache/kafka
      commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
      path: clients/src/main/java/org/apache/kafka/clients/producer/internals/TransactionManager.java
      lines: [913, 980]
    - confluentinc/librdkafka#4953
  reference: D4
  since: 2.5.0
  choice: kafka.epochBump
  status: modelled
  hides:
    - see: apache/kafka#7389
      from: 0.11.0
      until: 2.5.0
      says: >-
        A producer outside transactions that finds a gap in its sequence fails the batch and takes a new producer id.
    - see: KAFKA-13794
      from: 2.5.0
      until: 3.2.0
      backports: [3.0.2, 3.1.1] # e1630da0c4b, b068124aef2
      says: >-
        A producer can mix up two batches with the same sequence number and lose track of the one that is in flight.

- id: kafka.consumer-read
  says: >-
    A consumer reads from the leader, and receives only records below the high watermark.
  details: >-
    Its fetch names the leader epoch that it knows, and the leader checks it like the fetch of a follower. `logEnd`
    is a mutant in which consumers read up to the log end.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/cluster/Partition.scala
    lines: [1428, 1484]
  also: [KIP-320]
  reference: D17
  choice: kafka.consumerReads
  status: modelled
  coarse: >-
    A consumer reads one record at a time. It sends no fetch that would only wait. The records of transactions have
    consumers of their own (`transactions.read-committed`).
  hides:
    - see: KAFKA-9838
      from: 2.4.0
      until: 2.6.0
      backports: [2.5.1] # 3b17fecc9b6
      says: >-
        A read can fail with an internal error if the log is truncated at the same time.

- id: kafka.offset-reset
  says: >-
    A consumer that has no position in a partition starts at its end, and skips the records that are there already.
  details: >-
    This is `latest`, the default of auto.offset.reset. The consumer asks the leader for its latest offset. It does so
    in a partition that was added or created after the consumer started, and after its position was out of range. A
    producer can write to a new partition before the consumer learns of it. Under `earliest` the consumer starts at
    the first record.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/consumer/ConsumerConfig.java
    lines: [512, 517]
  also: [KAFKA-12261, KAFKA-12478, KAFKA-20539, KIP-842, KIP-1327, IBM/sarama#1739]
  choice: kafka.offsetReset
  unnoticed:
    earliest: >-
      This choice describes what clients do and protects nothing. With `latest`, the property
      `consumers-skip-nothing` is violated. It is checked only on request.
  status: modelled
  coarse: >-
    A consumer has read the partitions that exist at the start before, so it has a position there. It keeps its position
    when a topic is deleted and recreated, as a real one does that misses the time without the topic. The policies `none` and `by_duration` are left out.
  hides:
    - see: KAFKA-6397
      until: 1.1.0
      says: >-
        A consumer reads no partition while it cannot look up its first position in one of them.
    - see: KAFKA-7703
      from: 1.1.0
      until: 2.3.0
      says: >-
        A late response to an earlier offset reset can put a consumer at the start after it has requested the end.

- id: kafka.consumer-out-of-range
  says: >-
    A consumer whose offset is outside the leader's log starts again where auto.offset.reset says.
  details: >-
    The leader returns OFFSET_OUT_OF_RANGE. If a follower returns this error, the consumer only goes back to the
    leader. Without a reset policy the application gets the error.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/FetchCollector.java
    lines: [347, 372]
  reference: C5
  status: modelled
  coarse: >-
    Under `earliest`, the rejection says where the log starts, so the consumer does not have to request it.
  hides: none found

- id: kafka.latest-offset
  says: >-
    A leader does not tell consumers the latest offset until its high watermark has reached the start of its leader
    epoch.
  details: >-
    The latest offset is the high watermark. Before that point the leader returns OFFSET_NOT_AVAILABLE and the
    consumer asks again, because an earlier leader may have named a higher offset. Under `anyTime` the leader always
    responds with its high watermark.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/cluster/Partition.scala
    lines: [1583, 1632]
  also: [KIP-207, KAFKA-2334]
  reference: D17
  since: 2.2.0
  choice: kafka.latestOffset
  history:
    - { is: anyTime, until: 2.2.0, see: KIP-207 }
  status: modelled
  coarse: >-
    A consumer asks only for information and continues to read where it was. When it asks again, that is another
    request, within a budget.
  hides: none found

- id: kafka.consumer-validation
  says: >-
    When the leader or its epoch changes, a consumer first checks that the new leader still has the records that it
    has read.
  details: >-
    It asks the leader where the epoch of its last record ends. If that is before its position, records that it has
    read were truncated, and it goes back to that offset. If the leader does not know, it resets its offset. Without
    a reset policy it reports the truncation to the application in both cases. Under `none` it keeps reading without
    a check.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/SubscriptionState.java
    lines: [490, 535]
  also:
    - KIP-320
    - KAFKA-7747
    - repo: apache/kafka
      commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
      path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/SubscriptionState.java
      lines: [983, 998]
  reference: C5
  since: 2.3.0
  choice: kafka.consumerValidation
  history:
    - { is: none, until: 2.3.0, see: KAFKA-7747 }
  status: modelled
  coarse: >-
    There is a reset policy. A consumer does not ask if the response would change nothing. Within one epoch a leader
    only appends, so the consumer could just as well have asked earlier.
  hides:
    - see: KAFKA-9583
      from: 2.3.0
      until: 2.6.0
      backports: [2.5.1] # 3ee844c91f0
      says: >-
        A consumer that validates its positions also asks each leader about the partitions of other leaders.
    - see: KAFKA-10113
      from: 2.3.0
      until: 2.6.0
      says: >-
        A consumer without a reset policy reports a truncation with the wrong fetch offsets.

- id: kafka.older-epoch-end
  says: >-
    A consumer that validates its position compares only the end offset in the response, and not the epoch.
  details: >-
    A leader that lacks the requested epoch responds with the end of an older one. If that is at or after the consumer's position,
    the consumer keeps reading, although the leader cannot have its last record. Under `resets` it resets its offset.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/SubscriptionState.java
    lines: [490, 535]
  also: [KIP-320]
  choice: kafka.olderEpochEnd
  unnoticed:
    resets: This is the safer rule, and no release has it.
  status: modelled

- id: kafka.undefined-epoch-end
  says: >-
    A consumer resets its offset if the leader does not know where the epoch of the consumer's last record ends.
  details: >-
    The leader responds with the offset -1. Under `seeks` the consumer takes this as its position. A commit of that
    position throws an exception. The next fetch is out of range, and only then the consumer resets its offset.
  source:
    repo: apache/kafka
    commit: 910f3179960067135ec8ad4ab83d4582ff3847b5
    path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/Fetcher.java
    lines: [815, 847]
  choice: kafka.undefinedEpochEnd
  history:
    - is: seeks
      from: 2.3.0
      until: 2.6.0
      see: KAFKA-9840
      bug:
        says: After a leader change, a consumer seeks to -1 instead of resetting its offset if the leader does not know where its last epoch ends.
        harm: client
  unnoticed:
    seeks: >-
      Only `clients-do-not-fail` detects it, and that property is checked only on request.
  status: modelled

- id: kafka.follower-read
  says: >-
    A leader with a replica selector can send a consumer to an in-sync follower, and the consumer then reads there.
  details: >-
    This is `follower`. Without a selector consumers read from the leader. The follower must have the offset of the
    fetch. The consumer fetches from it with the leader epoch that it knows, and receives records below the
    follower's high watermark. It goes back to the leader after OFFSET_OUT_OF_RANGE, after a failed fetch, when the
    follower is gone from its metadata, and when the leader changes.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ReplicaManager.scala
    lines: [1985, 2040]
  also:
    - KIP-392
    - KAFKA-14372
    - repo: apache/kafka
      commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
      path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/AbstractFetch.java
      lines: [356, 374]
  reference: S16
  since: 2.4.0
  choice: kafka.consumerReplica
  unnoticed:
    follower: >-
      This choice describes what clients do and protects nothing. The properties hold for reads from followers too.
  status: modelled
  coarse: >-
    All followers, and only they, are in the consumer's rack. A consumer keeps its preferred follower without a time
    limit. If it cannot reach the follower, it asks the leader. It does not repeat this while the leader names the same
    follower. There is no clock, so a delay that ends with a timeout cannot be told from any other delay.
  hides:
    - see: KAFKA-14334
      from: 2.4.0
      until: 3.4.0
      backports: [3.3.2] # a310cc8e774
      says: >-
        A consumer that waits at a follower learns of new records only when its request times out.
    - see: KAFKA-13778
      from: 2.6.0
      until: 3.3.0
      says: >-
        A follower that once led can send a consumer on to another follower.

- id: kafka.preferred-followers
  says: >-
    A leader sends consumers only to followers that are in the ISR.
  details: >-
    Under `any` it is enough that the log of the follower reaches the offset of the fetch. A consumer can then wait at a
    follower that replicates nothing.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ReplicaManager.scala
    lines: [2000, 2016]
  choice: kafka.preferredFollowers
  history:
    - is: any
      from: 2.4.0
      until: 3.4.0
      backports: [3.3.2]
      see: KAFKA-14372
      bug:
        says: A leader sends consumers to a follower outside the ISR, which may replicate nothing.
        harm: unread
  unnoticed:
    any: >-
      It needs `kafka.consumerReplica=follower`. Only `clients-recover` detects it, and that property is checked
      only on request.
  status: modelled

- id: kafka.fenced-follower
  says: >-
    With KRaft, a leader does not send consumers to a fenced follower.
  details: >-
    Under `named` it does. Metadata for clients lacks fenced brokers, so the consumer asks the leader again and gets the
    same response without records. A fenced follower leaves the ISR, so this lasts only if the leader also names
    followers outside the ISR (kafka.preferred-followers).
  source:
    repo: apache/kafka
    commit: 5c9db5e7353372234c967e27fc6467fb49a48bab
    path: core/src/main/scala/kafka/server/metadata/KRaftMetadataCache.scala
    lines: [279, 294]
  choice: kraft.fencedFollower
  history:
    - is: named
      until: 3.7.0
      see: KAFKA-15390
      bug:
        says: A leader sends consumers to a fenced follower, which their metadata does not list.
        harm: unread
  unnoticed:
    named: >-
      It needs `kafka.consumerReplica=follower` and `kafka.preferredFollowers=any`. Only `clients-recover` detects it,
      and that property is checked only on request.
  status: modelled

- id: kafka.unknown-follower
  says: >-
    A consumer requests new metadata if the leader sends it to a follower that it does not know.
  details: >-
    Under `waits` it asks the leader again, which sends it to the same follower and returns no records.
  source:
    repo: apache/kafka
    commit: 43f39c2e602bc718609ba34ad15087810f76d382
    path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/Fetcher.java
    lines: [1155, 1161]
  choice: kafka.unknownFollower
  history:
    - is: waits
      from: 2.4.0
      until: 3.4.0
      backports: [3.3.2]
      see: KAFKA-14379
      bug:
        says: A consumer that is sent to an unknown follower asks the leader again, and gets no records.
        harm: unread
  unnoticed:
    waits: >-
      It needs `kafka.consumerReplica=follower`. Only `clients-recover` detects it, and that property is checked
      only on request.
  status: modelled
  coarse: >-
    There is no clock, so no periodic refresh of the metadata ends the wait after five minutes. Under both values a
    consumer keeps a follower that has rejected it, until it learns of a new leader epoch.
  hides: none found

- id: kafka.share-groups
  says: >-
    The consumers of a share group read the same partition together, and its leader tracks the records that are
    in flight.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/java/kafka/server/share/SharePartition.java
    lines: [70, 75]
  status: out of scope
  reason: >-
    Each consumer reads all records in order here, and brokers keep no state for it.

- id: kafka.quotas
  says: >-
    A broker delays its responses to clients that send or read more than their quota.
  details: >-
    Replicas that are moved have quotas of their own.
  source:
    repo: apache/kafka
    commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
    path: core/src/main/scala/kafka/server/ClientQuotaManager.scala
    lines: [208, 215]
  status: out of scope
  reason: >-
    A delay is nothing special here, because any message can be late.
  hides:
    - see: KAFKA-16083
      until: 3.8.0
      says: >-
        A client gives up requests that a quota only delays, and closes the connection.
