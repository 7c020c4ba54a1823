# Log compaction: what the cleaner of one replica removes, and how followers and consumers read the gaps.

- id: compaction.latest-value
  says: >-
    The cleaner removes aborted records, and each record whose key has a later record in the dirty section.
  details: >-
    The dirty section begins where the previous pass ended. An aborted record replaces nothing. The remaining records keep
    their offsets, and a batch keeps its first and last offset.
  source: { document: Apache Kafka 4.4.0, section: Cleaner.buildOffsetMapForSegment }
  choice: compaction.offsetMap
  status: modelled

- id: compaction.cleanable-range
  says: >-
    The cleaner stops before the active segment, and before the segment that has the last stable offset.
  details: >-
    So only committed records replace others. Under `openTransaction`, the high watermark is no limit. A log is cleaned only
    if it has dirty segments in that range.
  source: { document: Apache Kafka 4.4.0, section: LogCleanerManager.cleanableOffsets }
  choice: compaction.cleanableEnd
  history:
    - { is: openTransaction, until: 3.1.0, see: KAFKA-13194 }
  status: modelled
  coarse: >-
    Each batch starts a segment, and none stays below the log start offset. A pass is one step, and never fails. It can repeat
    without dirty records, which stands for traffic with other keys or a lost checkpoint.
  hides:
    - see: KAFKA-9133
      from: 2.3.1
      until: 2.4.0
      says: >-
        The cleaner fails if the log start offset is above the base offset of the active segment.

- id: compaction.tombstones
  says: >-
    The first pass that keeps a tombstone gives its batch a delete horizon, and a pass after that time removes the
    tombstone.
  details: >-
    The horizon is delete.retention.ms after the first pass. It is stored in the batch, so a follower that fetches the batch
    later gets it too.
    Under `atOnce`, the first pass removes the tombstone.
  source: { document: Apache Kafka 4.4.0, section: Cleaner.shouldRetainRecord }
  also: [KIP-534]
  choice: compaction.tombstones
  history:
    - { is: atOnce, from: 0.10.1.0, until: 0.10.2.0, backports: [0.10.1.1], see: KAFKA-4529 }
  status: modelled
  coarse: >-
    Time passes in whole periods of delete.retention.ms. Older releases compared the modification times of segments,
    but here they have the delete horizon too.
  hides:
    - see: KAFKA-8522
      until: 3.1.0
      says: >-
        Tombstones can stay for ever in a log with little traffic.

- id: compaction.markers
  says: >-
    A transaction marker gets a delete horizon once a pass finds no batch of its transaction, and is removed after that
    time.
  details: >-
    An empty batch counts too. The transaction index keeps an aborted transaction as long as it has a batch. Under
    `bySegment`, the cleaner forgets the batches of earlier segments.
  source: { document: Apache Kafka 4.4.0, section: CleanedTransactionMetadata.onControlBatchRead }
  choice: compaction.markers
  history:
    - { is: bySegment, until: 2.3.0, backports: [2.2.2], see: KAFKA-8351 }
  status: modelled

- id: compaction.marker-keys
  says: >-
    A later record never replaces a transaction marker, even if both have the same key.
  details: >-
    The key of an abort marker has the same bytes as the 32-bit integer 0, and the key of a commit marker as 1.
    Under `compared`, a record with such a key replaces them.
  source: { document: Apache Kafka 4.4.0, section: Cleaner.cleanInto }
  choice: compaction.markerKeys
  history:
    - { is: compared, until: 3.3.0, backports: [3.0.2, 3.1.2, 3.2.1], see: KAFKA-14055 }
  status: modelled

- id: compaction.full-offset-map
  says: >-
    If the offset map fills up within a segment, the cleaner still indexes the aborted transactions of the whole segment.
  details: >-
    From the rest of that segment, it removes only aborted records and expired markers. The next pass begins where the map
    was full.
    Under `cleanedPart`, the index loses the transactions that begin after that point.
  source: { document: Apache Kafka 4.4.0, section: Cleaner.cleanSegments }
  choice: compaction.partialIndex
  history:
    - { is: cleanedPart, until: 3.2.0, backports: [2.8.2, 3.0.2, 3.1.1], see: KAFKA-13727 }
  status: modelled

- id: compaction.producer-batch
  says: >-
    The cleaner keeps the last data batch of each active producer, even if no record is left in it.
  details: >-
    A replica that rebuilds its producer state from the log needs the sequence number. If the producer has no data in its
    current epoch, the control batches of that epoch stay.
  source: { document: Apache Kafka 4.4.0, section: Cleaner.cleanInto }
  choice: compaction.producerBatch
  status: modelled
  coarse: >-
    All releases have the current rule here. Older ones identified the last batch by its sequence number.
  hides:
    - see: KAFKA-5490
      from: 0.11.0.0
      until: 0.11.0.1
      says: >-
        The cleaner keeps the last record of each producer, even if it was aborted or its key was deleted.
    - see: KAFKA-8335
      until: 2.3.0
      backports: [2.2.1] # 0bf7fa85de1
      says: >-
        Empty batches and their markers pile up if sequence numbers are reused, as in __consumer_offsets.

- id: compaction.last-batch
  says: >-
    The cleaner keeps the batch that ends at the high watermark, even if no record is left in it.
  details: >-
    Its last offset leads consumers and followers past the gap if no later batch can be read. Nothing does that for a
    read_committed consumer below an open transaction. Under `kept`, the last batch of each pass stays instead.
    Under `removed`, neither stays, and all readers remain before the gap.
  source: { document: Apache Kafka 4.4.0, section: Cleaner.cleanInto }
  choice: compaction.lastBatch
  history:
    - { is: removed, until: 4.0.0, backports: [3.9.2], see: KAFKA-17076 }
    - is: kept
      until: 4.4.0
      see: KAFKA-20452
      bug:
        says: The cleaner can remove the batch that ends at the high watermark, so readers stay before the gap.
        harm: unread
  status: modelled

- id: compaction.independent-replicas
  says: >-
    Each replica cleans its own log, without regard to what the other replicas have fetched or cleaned.
  details: >-
    So a tombstone or a marker can be gone before a lagging replica fetches it. Under `coordinated`, it gets its delete
    horizon only when all replicas have removed the records that it applies to.
  source: { document: Apache Kafka 4.4.0, section: Cleaner.doClean }
  also: ["https://www.redpanda.com/blog/kafka-log-compaction-bug-fix-streaming"]
  choice: compaction.replicas
  status: modelled

- id: compaction.gaps
  says: >-
    A fetch from an offset that compaction has removed returns the next batch that is left.
  details: >-
    A follower appends that batch at its original offset, so its own log has the gap too.
  source: { document: Apache Kafka 4.4.0, section: LocalLog.read }
  choice: compaction.gaps
  status: modelled

- id: compaction.epoch-starts
  says: >-
    A follower records the base offset of the first batch that it gets of a leader epoch as the start of that epoch.
  details: >-
    If compaction has removed the first batches of the epoch, that offset is too high. Under `fromLeader`, a follower that
    crosses a gap takes the start offsets from its leader.
  source: { document: Apache Kafka 4.4.0, section: UnifiedLog.append }
  choice: compaction.epochStarts
  status: modelled

- id: compaction.deleted-epochs
  says: >-
    When the log start offset rises, a replica drops the leader epochs below it, and moves the start of the first remaining
    epoch there.
  details: >-
    As leader, it then reports that offset as the end of every earlier epoch. Under `kept`, all epochs keep their start.
  source: { document: Apache Kafka 4.4.0, section: LeaderEpochFileCache.truncateFromStartAsyncFlush }
  choice: compaction.deletedEpochs
  status: modelled

- id: compaction.next-offset
  says: >-
    After the last batch of a response, a consumer fetches from the offset after that batch, even if its last records were
    removed.
  details: >-
    Under `afterRecord`, it continues after the last record that it has received, and so gets the same batch again.
  source: { document: Apache Kafka 4.4.0, section: CompletedFetch.nextFetchedRecord }
  also: ["tulios/kafkajs#562", "dpkp/kafka-python#1724"]
  choice: compaction.nextOffset
  status: modelled

- id: compaction.empty-markers
  says: >-
    A consumer skips a control batch whose marker the cleaner has removed.
  details: >-
    Such a batch ends no transaction, neither for a consumer nor in the producer state of a follower.
    Under `fatal`, each poll of a read_committed consumer fails there.
  source: { document: Apache Kafka 4.4.0, section: CompletedFetch.containsAbortMarker }
  choice: compaction.emptyMarkers
  history:
    - { is: fatal, from: 0.11.0.1, until: 2.1.0, backports: [2.0.1], see: KAFKA-7467 }
  status: modelled

- id: compaction.recovery
  says: >-
    After a crash, a replica rebuilds its producer state from the snapshot at the base offset of its active segment.
  details: >-
    If that segment begins at the log start offset, the snapshot is deleted first. The replica then knows only the producers
    that have a batch in its log.
  source: { document: Apache Kafka 4.4.0, section: LogLoader.recoverSegment }
  status: modelled
  coarse: >-
    All other segments are flushed, and the checkpoint of the high watermark is up to date. A transaction stays unstable until
    its marker is committed. After a recovery or a truncation, Kafka treats each marker in the log as committed.
  hides: none found

- id: compaction.stable-after-truncation
  says: >-
    A truncation above the high watermark leaves the last stable offset as it is, until the next fetch response.
  details: >-
    A restarted follower treats the transactions whose markers it has loaded as finished. If it truncates such a marker, its
    cleaner can pass the reopened transaction. Under `recomputed`, each truncation updates the offset.
  source: { document: Apache Kafka 4.4.0, section: UnifiedLog.truncateTo }
  choice: compaction.stableAfterTruncation
  history:
    - is: recomputed
      until: 3.1.0
      see: KAFKA-12554
      bug:
        says: A truncation recomputes the last stable offset, so the cleaner of a follower can pass an open transaction.
        harm: atomicity
  status: modelled
  coarse: >-
    Only the truncation after a restart does this. In Kafka, the second of two truncations can do it too.
  hides: none found

- id: compaction.producer-expiry
  says: >-
    A replica forgets a producer that has no open transaction and has not written for producer.id.expiration.ms.
  details: >-
    The cleaner can then remove that producer's last batch, and later its marker.
  source: { document: Apache Kafka 4.4.0, section: ProducerStateManager.isProducerExpired }
  status: modelled
  coarse: >-
    Producers expire in any order. In Kafka they do so in the order of their last timestamps, which the clients choose.
  hides: none found
