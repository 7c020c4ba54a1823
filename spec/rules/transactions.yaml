# The transaction coordinator: its log, the requests of producers, markers and timeouts.

- id: transactions.coordinator
  says: >-
    The leader of a partition of __transaction_state coordinates the transactional ids of that partition, and its
    leader epoch is the coordinator epoch.
  details: >-
    A broker that stops leading drops its memory of those ids and the markers that it has not sent. It also drops work
    that it began in another epoch. A deposed leader that does not know of its successor still responds to requests
    that need no write.

    By default the topic has three replicas and a min.insync.replicas of 2. It allows no unclean elections.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [478, 506]
  also: [KIP-98]
  since: 0.11.0
  status: modelled
  coarse: >-
    A broker resigns in the same step in which its leadership ends. Clients keep no metadata, so a request can arrive
    at any broker that acts as the coordinator.
  hides:
    - see: KAFKA-9307
      until: 2.5.0
      backports: [2.4.1] # 30f4fbf51a7
      says: >-
        A broker without a ZooKeeper session fails to resign. When it is the coordinator again, its load never ends.
    - see: KAFKA-9235
      until: 2.5.0
      backports: [2.4.1] # 65f27964ad6
      says: >-
        A coordinator whose replica is moved away keeps its memory.
    - see: KAFKA-18137
      until: 4.0.0
      says: >-
        A load ends after the broker has resigned, and leaves old states in its memory.

- id: transactions.load
  says: >-
    A new coordinator reads its log to the end, including records that are not committed, and at once sends the
    markers of every prepared transaction.
  details: >-
    It rejects requests until it has read the log. It writes nothing first, and does not wait for the high watermark.
    So it can act on a decision or on a list of partitions that the next coordinator lacks.

    With `committed`, it starts only when the high watermark has reached the end of its log.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionStateManager.scala
    lines: [441, 597]
  choice: transactions.load
  status: modelled
  coarse: >-
    Loading is one step, and reading the log never fails.
  hides:
    - see: KAFKA-9065
      until: 2.5.0
      backports: [2.4.1] # d92b5ee80f8
      says: >-
        A load never ends if compaction has removed the last records of the log.

- id: transactions.answers-from-memory
  says: >-
    A coordinator responds to a request that changes nothing from its memory, even if it has loaded that from a record
    that is not committed.
  details: >-
    So it confirms a partition that the next coordinator may not list. With `awaited`, such a response waits until
    the high watermark has reached the end of its log.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [362, 470]
  choice: transactions.loadedState
  status: modelled

- id: transactions.state-writes
  says: >-
    The coordinator appends each change of a transactional id to its log with acks=all, and applies it to its memory
    and responds only once it is committed.
  details: >-
    The change is pending until then. Other requests that would change the id get CONCURRENT_TRANSACTIONS, and their
    senders retry.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionStateManager.scala
    lines: [648, 814]
  status: modelled
  coarse: >-
    A request that would only get CONCURRENT_TRANSACTIONS stays in flight. So does a request whose write the log
    would reject for lack of replicas.
  hides: none found

- id: transactions.failed-state-write
  says: >-
    If a write to its log fails, the coordinator drops the pending change and keeps its memory, although the record
    may stay in the log.
  details: >-
    The sender of the request retries. The next coordinator applies such a record, unless a later one has replaced
    it. A write of CompleteCommit or CompleteAbort stays pending, and the coordinator repeats it.

    With `keepsExpiry`, the failed deletion of an expired id stays pending. With `staysPending`, no failed change is
    ever dropped.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionStateManager.scala
    lines: [734, 769]
  also: [KAFKA-5351]
  choice: transactions.failedStateWrite
  history:
    - { is: keepsExpiry, until: 2.1.0, backports: [2.0.1], see: KAFKA-7519 }
  status: modelled

- id: transactions.stored-state
  says: >-
    A record of the coordinator's log holds an id's producer id, epoch, status, partitions and protocol, and its
    previous and next producer id.
  details: >-
    The last two matter when the epochs run out. The epoch that a retry of InitProducerId would name is in memory
    only. So a new coordinator rejects that retry with PRODUCER_FENCED.

    A record of transaction.version 0 has no protocol, and only the current producer id.

    With `present`, the previous and the next producer id are in memory only too.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: transaction-coordinator/src/main/java/org/apache/kafka/coordinator/transaction/TransactionLog.java
    lines: [60, 95]
  also: [KAFKA-20357]
  choice: transactions.storedProducerIds
  history:
    - { is: present, until: 4.3.0, see: KAFKA-20310 }
  status: modelled

- id: transactions.version
  says: >-
    A cluster with transaction.version 2 bumps the producer epoch at the end of each transaction of a client that
    knows this protocol, and in each of its own aborts.
  details: >-
    This is `KIP-890`. Each EndTxn names its protocol by its version, so older clients use `KIP-98` on such a cluster
    too.

    With `KIP-98` the cluster has transaction.version 0 or 1, and every producer keeps its epoch from one transaction
    to the next.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [759, 770]
  also: [KIP-890]
  since: 4.0.0
  choice: transactions.version
  history:
    - { is: KIP-98, until: 4.0.0, see: KIP-890 }
  status: modelled

- id: transactions.version-change
  says: >-
    An administrator can raise and lower transaction.version while transactions are open, and a coordinator follows as
    soon as its broker's metadata has the new level.
  details: >-
    The level decides only the protocol of the coordinator's own aborts, and the format of its records. Leaders and
    coordinators accept requests of both protocols at every level. Under `absent` the cluster has no such feature.
  source: { document: Apache Kafka 4.4.0, section: TransactionStateManager.transactionVersionLevel }
  also: [KIP-890]
  choice: transactions.versionFeature
  history:
    - { is: absent, until: 4.0.0, see: KIP-890 }
  unnoticed:
    absent: >-
      It only takes a request of an administrator away.
  status: modelled
  coarse: >-
    The change is one step beside the metadata log, and needs no active controller. A coordinator that loads its log
    knows the newest level. A cluster whose `version` is `KIP-98` starts at level 1.
  hides: none found

- id: transactions.record-at-version-zero
  says: >-
    At transaction.version 0, a coordinator throws an exception instead of writing the state of an id whose last
    transaction has used `KIP-890`.
  details: >-
    A record of version 0 has no field for the protocol. The request gets UNSUPPORTED_VERSION, which is fatal to a
    producer. The change stays pending until the next load, so the id gets CONCURRENT_TRANSACTIONS and does not time out.
    InitProducerId keeps the protocol of the id, and so fails too. Under `flexible`, which no release has, such a state
    gets a record of version 1.
  source: { document: Apache Kafka 4.4.0, section: TransactionLog.valueToBytes }
  since: 4.0.0
  choice: transactions.recordAtVersionZero
  status: modelled
  coarse: >-
    The exception affects only its own id. In Kafka it can also end the load of other ids, or the thread that sends markers.
  hides: none found

- id: transactions.protocol-switch
  says: >-
    A producer hears of a new transaction.version when it connects to a broker, and changes its protocol when its
    application next calls commit or abort.
  details: >-
    That EndTxn still has the old protocol. After a change to `KIP-890`, the producer also requests its next epoch.
    A new producer takes its protocol at the end of initTransactions.

    Records that are unsent at a commit go out with the new protocol. If one is rejected, the abort has the new protocol
    too. Under `afterRecords`, which no release has, the producer changes only once they have their responses.
  source: { document: Apache Kafka 4.4.0, section: TransactionManager.maybeUpdateTransactionV2Enabled }
  also: [KIP-890, KAFKA-18227]
  since: 4.0.0
  choice: transactions.protocolSwitch
  status: modelled

- id: transactions.init-producer-id
  says: >-
    InitProducerId gives a new producer the next epoch of its transactional id, after the coordinator has aborted any
    open transaction of that id.
  details: >-
    An unknown id gets a new producer id with epoch 0. The abort of an open transaction bumps the epoch, and the
    request gets CONCURRENT_TRANSACTIONS. Its retry bumps the epoch again. Without an open transaction, no partition
    learns of the new epoch.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [152, 297]
  also: [KIP-98]
  status: modelled

- id: transactions.own-epoch
  says: >-
    A producer that names its producer id and epoch in InitProducerId gets the next epoch, unless another producer has
    replaced it.
  details: >-
    The coordinator keeps the epoch that it has left in this way, in memory only. A request with that epoch is a
    retry, and gets the current epoch. Any other epoch gets PRODUCER_FENCED.

    While a transaction is open, the coordinator checks only the producer id. It aborts the transaction, even if that
    belongs to a successor. With `checked`, it first rejects a request with an older epoch.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [235, 288]
  also: [KIP-360]
  since: 2.5.0
  choice: transactions.ownRaise
  status: modelled

- id: transactions.last-epoch
  says: >-
    When the epochs of a producer id have run out, InitProducerId takes a new producer id with epoch 0.
  details: >-
    Producers never get the maximum epoch, which is kept for the marker that fences them. `maxEpoch` sets it.

    In the last epoch before it, a request that names another epoch makes the coordinator throw an exception. So the
    retry of the request that was given this epoch gets UNKNOWN_SERVER_ERROR, which is fatal. With `answered`, the
    coordinator compares the epochs first.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: transaction-coordinator/src/main/java/org/apache/kafka/coordinator/transaction/TransactionMetadata.java
    lines: [154, 212]
  choice: transactions.retryAtLastEpoch
  status: modelled

- id: transactions.fencing-abort
  says: >-
    With `KIP-890`, the coordinator's own abort bumps the epoch once, like an EndTxn, and takes a new producer id if
    the epochs have run out.
  details: >-
    The markers still have the old producer id, with the maximum epoch.

    With `keepsProducerId`, the id stays in the maximum epoch, which a retry of EndTxn gives to the producer. With
    `raisesTwice`, the coordinator also bumps the epoch in memory first. In the last epoch of a producer that
    overflows.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [819, 843]
  since: 4.0.0
  choice: transactions.fencingAbort
  history:
    - { is: raisesTwice, from: 4.0.0, until: 4.1.0, backports: [4.0.1], see: KAFKA-19367 }
    - { is: keepsProducerId, until: 4.3.0, see: KAFKA-20090 }
  status: modelled
  coarse: >-
    The coordinator decides on its abort and appends it in one step. No request comes between the two.
  hides: none found

- id: transactions.failed-fencing
  says: >-
    With `KIP-98`, the coordinator's own abort bumps the epoch in memory before it is written, and only once if the
    write must be repeated.
  details: >-
    So the old producer is fenced even if the write fails. With `raisesAgain`, every attempt bumps the epoch.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [578, 701]
  choice: transactions.failedFencing
  history:
    - { is: raisesAgain, until: 2.6.0, see: KAFKA-9666 }
  status: modelled
  coarse: >-
    Only a write that times out fails in this way. The coordinator does not attempt a write that the log would reject
    for lack of replicas.
  hides: none found

- id: transactions.max-epoch
  says: >-
    An abort that would raise the maximum epoch succeeds and keeps that epoch.
  details: >-
    Only a bug or a failed write leaves a transaction open in that epoch. A commit of `KIP-890` fails there with an
    exception. With `fails`, so does an abort.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: transaction-coordinator/src/main/java/org/apache/kafka/coordinator/transaction/TransactionMetadata.java
    lines: [140, 250]
  choice: transactions.abortAtMaxEpoch
  history:
    - { is: fails, until: 4.3.0, see: KAFKA-20090 }
  status: modelled

- id: transactions.add-partitions
  says: >-
    The coordinator adds a partition to the transaction of the producer with the current epoch, and the first
    partition starts that transaction.
  details: >-
    There is no request to begin a transaction. A pending change gives CONCURRENT_TRANSACTIONS, another producer id
    INVALID_PRODUCER_ID_MAPPING, and another epoch PRODUCER_FENCED, in this order. A partition that the open
    transaction has already is confirmed without a write.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [417, 470]
  status: modelled
  coarse: >-
    A request adds one partition.
  hides: none found

- id: transactions.end-txn
  says: >-
    On EndTxn the coordinator writes PrepareCommit or PrepareAbort, and responds once that record is committed,
    before any marker is written.
  details: >-
    With `KIP-98`, the request must name the current epoch, which stays. After a complete transaction, a request with
    the same result succeeds without a write. Other requests without an open transaction get INVALID_TXN_STATE.

    With `KIP-890`, the record has the next epoch, and so have the response and the markers. A producer can abort
    although no transaction is open.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [544, 909]
  also: [KIP-98, KIP-890]
  status: modelled

- id: transactions.end-txn-retry
  says: >-
    After a complete transaction, the coordinator treats an EndTxn of `KIP-890` with the epoch before the current one
    as a retry, whatever has bumped the epoch.
  details: >-
    It responds with the current epoch if the results agree, and with INVALID_TXN_STATE if they differ. So a
    producer whose transaction has timed out can abort and continue. A fenced producer can do the same after its
    successor has aborted with `KIP-98`.

    With `ownRaise`, the request is a retry only if the last transaction has ended with `KIP-890`.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [790, 884]
  also: [KIP-890]
  since: 4.0.0
  choice: transactions.endTxnRetry
  status: modelled

- id: transactions.commit-after-abort
  says: >-
    A commit of `KIP-890` gets INVALID_TXN_STATE if the coordinator has aborted its transaction.
  details: >-
    Under `fenced` it gets PRODUCER_FENCED, from which Kafka Streams recovers.
  source: { document: Apache Kafka 4.4.0, section: TransactionCoordinator.endTransaction }
  choice: transactions.commitAfterAbort
  history:
    - { is: fenced, from: 4.3.2, until: 4.4.0, see: KAFKA-20785 }
  unnoticed:
    fenced: >-
      Both errors are fatal for the producer.
  status: modelled

- id: transactions.end-txn-while-prepared
  says: >-
    While markers are in flight, an EndTxn of `KIP-890` gets CONCURRENT_TRANSACTIONS, whatever producer id and epoch
    it names.
  details: >-
    The producer has the next epoch by then, and may already want to abort its next transaction. With `epochChecked`,
    that abort gets PRODUCER_FENCED.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [845, 853]
  also: [KAFKA-18464]
  since: 4.0.0
  choice: transactions.endTxnWhilePrepared
  status: modelled

- id: transactions.markers
  says: >-
    The coordinator sends a marker to each partition of a prepared transaction, and writes CompleteCommit or
    CompleteAbort once every leader has committed it.
  details: >-
    A marker has the producer id and epoch, the result, the coordinator epoch and the protocol. The coordinator sends
    it again after a lost connection or a retriable error. So a log can have it twice.

    If a leader knows a newer producer epoch or coordinator epoch, the coordinator gives up. The id then stays
    prepared until the next load.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionMarkerRequestCompletionHandler.scala
    lines: [37, 204]
  status: modelled
  coarse: >-
    Each marker is a request of its own. The coordinator has one thread, and sends a marker again after every
    retriable error. It skips a partition only in the models with replicas.
  hides:
    - see: KAFKA-9749
      until: 2.5.0
      says: >-
        The coordinator does not resend a marker after a disk error, and the id stays prepared.
    - see: KAFKA-10080
      until: 2.6.0
      says: >-
        Two threads complete one transaction. The second record can follow the start of the next transaction.

- id: transactions.old-marker-answer
  says: >-
    A coordinator ignores the response to a marker that it has sent in an earlier coordinator epoch.
  details: >-
    With `cancelsCompletion`, that response removes the note that the id waits for markers, even if the note belongs
    to the current epoch. The coordinator then never completes the transaction.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionMarkerChannelManager.scala
    lines: [432, 441]
  choice: transactions.oldMarkerAnswer
  history:
    - { is: cancelsCompletion, until: 3.8.0, see: KAFKA-16352 }
  status: modelled
  coarse: >-
    A marker that is in flight when its broker resigns is a late duplicate. Its response arrives as soon as a leader
    has appended or rejected it.
  hides: none found

- id: transactions.marker-without-replica
  says: >-
    A broker that has no replica of a partition rejects its marker with an error after which the coordinator resends
    the marker.
  details: >-
    With `countsAsWritten`, the error says that the partition has an old format of records. The coordinator concludes
    that it needs no marker.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionMarkerRequestCompletionHandler.scala
    lines: [148, 176]
  choice: transactions.markerWithoutReplica
  history:
    - { is: countsAsWritten, until: 1.0.0, backports: [0.11.0.1], see: KAFKA-5610 }
  status: modelled
  coarse: >-
    Only the model `transactions` has the older rule. There any change of a leader can be a move of the partition, and
    the coordinator can learn of it at any later time.
  hides: none found

- id: transactions.timeout
  says: >-
    The coordinator aborts a transaction that has been open for longer than transaction.timeout.ms, and bumps the
    producer epoch.
  details: >-
    A producer with `KIP-98` is then fenced, although it has no successor. A producer with `KIP-890` can abort and
    continue.

    With `kept`, the epoch stays. The producer's next partition then starts a new transaction, which it can commit.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [1048, 1084]
  choice: transactions.timeoutEpoch
  history:
    - { is: kept, until: 1.0.0, backports: [0.11.0.2], see: KAFKA-6119 }
  status: modelled
  coarse: >-
    There is no clock. A transaction can time out at any moment, within a budget. It needs no budget if no running
    producer would end it.
  hides:
    - see: KAFKA-8803
      until: 2.5.0
      says: >-
        The clock goes back when a transaction starts. Its first change fails, and it never times out.

- id: transactions.id-expiry
  says: >-
    The coordinator deletes a transactional id that has had no open transaction and no change for
    transactional.id.expiration.ms.
  details: >-
    The default is seven days. Later requests get INVALID_PRODUCER_ID_MAPPING. InitProducerId gets a new producer id,
    whatever producer id and epoch it names. With `refused`, one that names them gets INVALID_PRODUCER_ID_MAPPING too.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionStateManager.scala
    lines: [151, 298]
  choice: transactions.expiredId
  status: modelled
  coarse: >-
    There is no clock. An id can expire at any moment between transactions, within a budget.
  hides: none found

- id: transactions.late-requests
  says: >-
    A sender that has lost its connection resends its request, and the first copy can still arrive after later
    requests.
  details: >-
    This holds for the requests of producers and for markers. Nobody reads the response to the first copy.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionMarkerRequestCompletionHandler.scala
    lines: [40, 87]
  also: [KIP-890, KAFKA-17754]
  status: modelled
  coarse: >-
    At most four late duplicates are in flight together. Responses arrive at once, so a lost response is a copy that
    arrives before the request.
  hides: none found

- id: transactions.one-log
  says: >-
    A new leader has every committed record of its partition, and may lack any number of the last records that were
    not committed.
  details: >-
    The records that it has above the high watermark stay uncommitted until its followers have them.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/cluster/Partition.scala
    lines: [1010, 1053]
  status: modelled
  coarse: >-
    The model `transactions` keeps one log for each partition, that of its present leader. It has no deposed leaders,
    no unclean elections and no lack of replicas. The models `kraft` and `cluster` have them.
  hides:
    - see: KAFKA-20716
      system: transactions
      says: >-
        An unclean election loses a marker, and the last stable offset stops permanently.

- id: transactions.compaction
  says: >-
    Compaction deletes old states of a transactional id, the records of aborted transactions, and later their markers.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/CleanedTransactionMetadata.java
    lines: [83, 121]
  status: out of scope
  reason: >-
    Models with a transaction coordinator keep all records and markers. The model `compaction` removes them from a data
    partition (compaction.markers).

- id: transactions.two-phase-commit
  says: >-
    A producer can take part in a two-phase commit of another system, and its transactions then never time out.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala
    lines: [138, 151]
  also: [KIP-939]
  status: out of scope
  reason: >-
    It is off by default, and the coordinator still refuses to keep a prepared transaction for a new producer.

- id: transactions.coordinator-partitions
  says: >-
    The hash of a transactional id picks one of the partitions of __transaction_state, of which there are 50 by
    default.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionStateManager.scala
    lines: [439, 439]
  status: out of scope
  reason: >-
    One partition has all ids here. Coordinators of different partitions share no state of an id.

- id: transactions.unknown-partition
  says: >-
    A coordinator writes no marker to a partition that is missing in its own broker's metadata, and counts it as done.
  details: >-
    It treats the topic as deleted. A producer finds no leader for a deleted topic, so its send fails and it aborts.

    With ZooKeeper, a broker that has just started can lead before it has the metadata of all partitions. Under
    `completeMetadata` it cannot, because the first UpdateMetadata has them all. So only a deleted topic is missing.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/coordinator/transaction/TransactionMarkerChannelManager.scala
    lines: [339, 412]
  choice: transactions.unknownPartition
  history:
    - { is: completeMetadata, until: 2.2.0, see: KAFKA-7537 }
  unnoticed:
    completeMetadata: This is the safer rule.
  since: 0.11.0
  status: modelled
  coarse: >-
    Transactions write only to the first four partitions that exist at the start. They never use a later topic of the
    same name. No records are deleted by retention or on request in a cluster with transactions.
  hides: none found

- id: transactions.offline-partition
  says: >-
    With KRaft, a coordinator also writes no marker to a partition that has no leader, and counts it as done.
  details: >-
    Its broker's metadata gives the same response for such a partition as for a deleted one. With `awaited`, the
    marker waits for a leader.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: metadata/src/main/java/org/apache/kafka/metadata/KRaftMetadataCache.java
    lines: [425, 431]
  choice: transactions.offlinePartition
  history:
    - { is: awaited, until: 4.3.0, see: KAFKA-17573 }
  status: modelled
