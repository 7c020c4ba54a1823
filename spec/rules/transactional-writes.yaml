# What partition leaders, consumers and producers do in transactions.

- id: transactions.verification
  says: >-
    Before a leader appends the first record of a transaction, it asks the coordinator whether the transaction includes
    its partition.
  details: >-
    A record is the first if the log has no open transaction of its producer id and epoch. With `KIP-98` the coordinator
    only checks its list. With `KIP-890` it adds the partition. An epoch below the one that the leader knows gets
    INVALID_PRODUCER_EPOCH at once. The leader also turns the coordinator's PRODUCER_FENCED into that error. While the
    coordinator is away or busy, the request is sent again.

    Under `disabled` (transaction.partition.verification.enable=false), a leader asks only about records of `KIP-890`,
    and checks no guard. Under `recordsOnly`, that is so only for the offsets of a consumer group.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: core/src/main/scala/kafka/server/ReplicaManager.scala
    lines: [1000, 1076]
  also: [KIP-890, KAFKA-14561]
  choice: transactions.verification
  history:
    - { is: disabled, until: 3.6.0, see: KAFKA-14561 }
    - { is: recordsOnly, until: 3.7.0, see: KAFKA-15449 }
  status: modelled
  coarse: >-
    A leader with too few in-sync replicas asks nothing. A real one asks first, and then rejects the record.
    TRANSACTION_ABORTABLE is called INVALID_TXN_STATE here, because a producer aborts after both.
  hides: none found

- id: transactions.epoch-before-verification
  says: >-
    A leader rejects a record with an older epoch than it knows, and does not ask the coordinator about it.
  details: >-
    Under `olderVerified` it asks, and the coordinator rejects the record. Under `ignored` it does that too, and it also
    treats an open transaction of any epoch as that of the record.
  source: { document: Apache Kafka 4.4.0, section: UnifiedLog.maybeStartTransactionVerification }
  choice: transactions.epochBeforeVerification
  history:
    - is: ignored
      from: 3.6.0
      until: 4.0.0
      see: KAFKA-14563
      bug:
        says: A leader treats an open transaction of any producer epoch as that of a record, and does not verify the record.
        harm: atomicity
    - { is: olderVerified, until: 4.1.0, see: KAFKA-18042 }
  unnoticed:
    olderVerified: >-
      The record is rejected a little later.
  status: modelled

- id: transactions.verification-guard
  says: >-
    A leader rejects a verified record with INVALID_TXN_STATE if a marker of its producer id has come while it asked the
    coordinator.
  details: >-
    Before it asks, it creates a verification entry for the producer id in memory, unless it has one. The append needs
    the guard of that entry, or an open transaction of the record's epoch. Each record and marker of the producer id
    removes the entry. One marker does not: with `KIP-890`, a marker of the entry's own epoch ends the transaction before.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/UnifiedLog.java
    lines: [2666, 2685]
  also: [KAFKA-14884, KAFKA-18575, KAFKA-18654]
  choice: transactions.verificationGuard
  status: modelled
  coarse: >-
    An entry ends with its leader epoch, and does not expire. A real broker keeps it until it restarts, or until
    producer.id.expiration.ms has passed.
  hides: none found

- id: transactions.verified-protocol
  says: >-
    A verification entry keeps the protocol of the request that created it, even if that request has failed and one
    with a higher epoch uses the entry.
  details: >-
    So a producer of `KIP-98` can inherit the rule of `KIP-890`, under which a marker of its own epoch keeps the guard.
    Under `ofHighestEpoch`, which no release has, a higher epoch also replaces the protocol.
  source: { document: Apache Kafka 4.4.0, section: ProducerStateManager.maybeCreateVerificationStateEntry }
  also: [KAFKA-18654]
  since: 4.0.0
  choice: transactions.verifiedProtocol
  status: modelled

- id: transactions.verified-sequence
  says: >-
    A verification entry has the lowest sequence number that the leader has asked about in the highest epoch, and a
    batch with a higher number gets OUT_OF_ORDER_SEQUENCE_NUMBER.
  details: >-
    This keeps a second batch from overtaking a first one whose verification has failed. The leader notes the number
    before it looks for duplicates. Under `ofNewBatches`, which no release has, a batch that is in the log does not count.
  source: { document: Apache Kafka 4.4.0, section: ProducerAppendInfo.checkSequence }
  also: [KAFKA-14920]
  since: 3.6.0
  choice: transactions.verifiedSequence
  status: modelled

- id: transactions.fenced-while-verified
  says: >-
    A leader checks the epoch of a verified record before its guard, so a producer that was fenced meanwhile gets
    INVALID_PRODUCER_EPOCH.
  details: >-
    Under `stateError` the guard comes first, and the producer gets INVALID_TXN_STATE.
  source: { document: Apache Kafka 4.4.0, section: UnifiedLog.analyzeAndValidateProducerState }
  choice: transactions.fencedWhileVerified
  history:
    - { is: stateError, from: 3.6.0, until: 4.2.0, backports: [3.9.2, 4.0.2, 4.1.1], see: KAFKA-19690 }
  status: modelled

- id: transactions.producer-state
  says: >-
    For each producer id, a leader knows from its log the epoch, the last five batches, and whether a transaction is
    open.
  details: >-
    The first record opens a transaction, and any marker of the producer id closes it. A record or marker with a higher
    epoch makes the leader forget the batches. A batch with the epoch and sequence number of a known one is
    acknowledged, and not appended again. A lower epoch gets INVALID_PRODUCER_EPOCH. A new epoch must start at sequence
    number 0, and so must an unknown producer with `KIP-890`. Any other gap gets OUT_OF_ORDER_SEQUENCE_NUMBER.
    Under `any`, every unknown producer may start at any number.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerAppendInfo.java
    lines: [156, 244]
  also: [KIP-98, KIP-890, KAFKA-18202]
  choice: transactions.firstSequence
  history:
    - { is: any, until: 4.1.0, see: KAFKA-18202 }
  unnoticed:
    any: >-
      A producer sends its second record only after the first is acknowledged. So a leader lacks the first only if a
      committed record was lost.
  status: modelled
  coarse: >-
    Producer ids do not expire at a partition. A leader forgets a producer with its last entry, while a real one keeps
    it in a snapshot. An unknown producer with `KIP-98` may start at any number in every version, although the oldest releases required 0.
  hides:
    - see: KAFKA-9144
      until: 2.5.0
      backports: [2.4.1] # b13a7ff7077
      says: >-
        Brokers forget a producer whose transaction timed out too early, and accept an older coordinator.

- id: transactions.marker-epochs
  says: >-
    A leader rejects a marker with a lower producer epoch than it knows.
  details: >-
    A marker of `KIP-890` has a higher epoch than the records of its transaction. So the leader also rejects one with the
    epoch of the open transaction, unless that is the maximum epoch. If no transaction is open, it appends such a marker
    again, because a coordinator may repeat it. Followers check nothing. Under `appended`, a leader appends every marker
    of the epoch that it knows. Under `refused`, it appends none.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerAppendInfo.java
    lines: [117, 154]
  also: [KIP-1228, KAFKA-19446, KAFKA-19999]
  choice: transactions.sameEpochMarker
  history:
    - { is: appended, until: 4.2.0, see: KAFKA-19446 }
  status: modelled

- id: transactions.coordinator-fencing
  says: >-
    A leader rejects a marker with a lower coordinator epoch than the last marker of that producer id.
  details: >-
    Under `obeyed` it appends the marker, which then ends whatever transaction its producer has open.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerAppendInfo.java
  also: [KIP-98]
  choice: transactions.olderCoordinator
  status: modelled

- id: transactions.repeated-marker
  says: >-
    A marker of `KIP-98` does not name its transaction, so a late duplicate closes whatever transaction its producer has
    open in that epoch.
  details: >-
    Under `recognised`, which no release has, a marker names the offset of its decision in the coordinator's log. A
    leader acknowledges a marker without appending it if it has one of that decision or a later one, from the same
    coordinator epoch.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerAppendInfo.java
    lines: [259, 290]
  also: [KIP-1228]
  choice: transactions.repeatedMarker
  status: modelled

- id: transactions.last-stable-offset
  says: >-
    The last stable offset is the first offset of the oldest transaction whose marker is not below the high watermark,
    or the high watermark if that is lower.
  details: >-
    A partition has no timeout for an open transaction. If no coordinator lists it, the last stable offset stays until
    another marker of that producer id comes. A fetch reads the high watermark once. Under `twice`, the high watermark
    can pass the start of an open transaction between the comparison and the second reading.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: storage/src/main/java/org/apache/kafka/storage/internals/log/UnifiedLog.java
    lines: [648, 686]
  also: [KIP-98, KAFKA-9807]
  choice: transactions.highWatermarkReads
  history:
    - { is: twice, until: 2.5.0, see: KAFKA-9807 }
  status: modelled
  coarse: >-
    No operator aborts a hanging transaction. The consumers of a group always read the high watermark once.

    The offset follows from the log alone. A real broker rebuilds it after a truncation or a restart, and until its high
    watermark moves, it can be lower, or can pass a transaction whose marker is not committed. It never passes a
    transaction without a marker.
  hides: none found

- id: transactions.read-committed
  says: >-
    A consumer with read_committed gets records only below the last stable offset, and drops those of aborted
    transactions.
  details: >-
    The leader lists the aborted transactions that overlap a fetch, each with its producer id and first offset. The
    client drops that producer's batches from there to the abort marker, and skips all markers. With read_uncommitted,
    which is Kafka's default, it gets all records below the high watermark.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/CompletedFetch.java
    lines: [208, 243]
  also: [KIP-98]
  choice: transactions.isolationLevel
  status: modelled
  coarse: >-
    The aborted transactions follow from the log. A real broker keeps them in an index beside each segment.
  hides: none found

- id: transactions.producer
  says: >-
    A producer writes the records of a transaction, and sends EndTxn once each of them is acknowledged or has failed.
  details: >-
    With `KIP-98` it adds a partition before it sends the first record there. With `KIP-890` it only sends the record. If it
    has added or sent nothing, it sends no EndTxn. With `KIP-890` it takes its next epoch from the response, and starts its
    sequence numbers at 0 again. With `KIP-98` the next transaction has the same epoch. Under `raised`, which no release
    has, it gets a new one with InitProducerId after each transaction.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: clients/src/main/java/org/apache/kafka/clients/producer/internals/TransactionManager.java
    lines: [922, 960]
  also: [KIP-98, KIP-890, KAFKA-17754]
  choice: transactions.epochAfterTransaction
  status: modelled
  coarse: >-
    A producer has one request in flight at a time, with one record or one partition. Its application ends a transaction
    only after all responses, except for a commit that changes the producer's protocol.
  hides:
    - see: KAFKA-14904
      says: >-
        Before verification was released, a busy coordinator made a leader reject the first batch and accept the second.
        The first was then out of order forever.

- id: transactions.failed-send
  says: >-
    After a failed send, an application can only abort its transaction.
  details: >-
    A send fails if a leader rejects the record, or if delivery.timeout.ms passes. The record may then still arrive.
    After the abort, a producer with `KIP-98` gets its next epoch with InitProducerId, and starts its sequence numbers at
    0 again. Under `kept` it cannot do that. A record that it gives up then leaves a gap in its sequence numbers. If it
    was retrying that record, it fails.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: clients/src/main/java/org/apache/kafka/clients/producer/internals/TransactionManager.java
    lines: [792, 850]
  also: [KIP-360, KAFKA-8805]
  choice: transactions.epochAfterFailure
  history:
    - { is: kept, until: 2.5.0, see: KAFKA-8805 }
  status: modelled

- id: transactions.refused-record
  says: >-
    A record that the producer itself rejects, such as one that is too large, also forbids the commit.
  details: >-
    Under `ignored`, only the callback and the future of that send report the error.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: clients/src/main/java/org/apache/kafka/clients/producer/KafkaProducer.java
    lines: [1249, 1261]
  also: [KAFKA-9279]
  choice: transactions.refusedRecord
  history:
    - { is: ignored, until: 3.2.0, see: KAFKA-9279 }
  status: modelled

- id: transactions.old-epoch-error
  says: >-
    A producer whose record gets INVALID_PRODUCER_EPOCH tries to abort, and the coordinator's response decides whether
    it is fenced.
  details: >-
    From the coordinator, PRODUCER_FENCED, INVALID_PRODUCER_EPOCH and INVALID_TXN_STATE are fatal. Under `fatal`, so is
    a leader's INVALID_PRODUCER_EPOCH.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: clients/src/main/java/org/apache/kafka/clients/producer/internals/TransactionManager.java
    lines: [792, 814]
  also: [KIP-588, KAFKA-10687]
  choice: transactions.oldEpochError
  history:
    - { is: fatal, until: 2.7.0, see: KAFKA-10687 }
  unnoticed:
    fatal: >-
      A producer gets that error only after a successor or a timeout has bumped its epoch. So the properties allow it
      to fail.
  status: modelled

- id: transactions.unknown-id-error
  says: >-
    A producer fails when it gets INVALID_PRODUCER_ID_MAPPING.
  details: >-
    The coordinator has then deleted its transactional id, or has given the id another producer id. So it cannot know
    whether a successor had fenced it. Under `abortable`, the application aborts, and the producer sends InitProducerId
    instead of EndTxn.
  source:
    repo: apache/kafka
    commit: d79bd502ec7fa49335afa422f442af80ed0ab8f6
    path: clients/src/main/java/org/apache/kafka/clients/producer/internals/TransactionManager.java
    lines: [1827, 1850]
  also: [KIP-360, KAFKA-18019]
  choice: transactions.unknownIdError
  history:
    - { is: abortable, from: 2.5.0, until: 4.0.0, see: KAFKA-18019 }
  status: modelled
