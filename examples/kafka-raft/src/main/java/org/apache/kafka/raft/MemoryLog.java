package org.apache.kafka.raft;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/**
 * The metadata log with its snapshots, in place of {@code KafkaRaftLog}. It returns and refuses what that class does,
 * and it outlives its node.
 *
 * <p>Always {@code startOffset <= highWatermark <= end()}, and if the log does not start at 0, its earliest snapshot
 * ends where it starts. Deleted records stay deleted, as if a segment had ended there. Kafka deletes only whole
 * segments, and serves the rest of the first one again after a restart.
 *
 * <p>A real flush takes time, and the power can fail during it. So a flush stays unfinished here until the node does
 * something that could be seen afterwards: it sends, applies, stores its election state, or takes another step.
 */
final class MemoryLog implements RaftLog {
    /** A record batch. {@code endOffset} is the offset after its last record. */
    record StoredBatch(long baseOffset, long endOffset, int epoch, byte[] bytes) {}

    /** A small limit on fetches also divides a snapshot into several responses. */
    private static final long SNAPSHOT_BYTES_PER_BATCH = 300;

    private final List<StoredBatch> batches = new ArrayList<>();
    private final TreeMap<OffsetAndEpoch, byte[]> snapshots = new TreeMap<>();
    private int batchesPerFetch = Integer.MAX_VALUE;
    private long startOffset;
    private long highWatermark;
    private long flushingOffset;
    private long flushedOffset;

    List<StoredBatch> batches() {
        return Collections.unmodifiableList(batches);
    }

    /** A real fetch ends at its size limit or at the end of a segment, so it can end after any batch. */
    void setBatchesPerFetch(int count) {
        batchesPerFetch = count;
    }

    void finishFlush() {
        flushedOffset = flushingOffset;
    }

    long flushedOffset() {
        return flushedOffset;
    }

    void losePower() {
        removeBatchesAfter(flushedOffset);
    }

    /** Kafka does not store the high watermark of this log. */
    void reopen() {
        highWatermark = startOffset;
        flush(true);
        finishFlush();
        truncateToLatestSnapshot();
    }

    private long end() {
        return batches.isEmpty() ? startOffset : batches.get(batches.size() - 1).endOffset();
    }

    private void removeBatchesAfter(long offset) {
        batches.removeIf(batch -> batch.endOffset() > offset);
        flushingOffset = Math.min(flushingOffset, end());
        flushedOffset = Math.min(flushedOffset, end());
    }

    @Override
    public void flush(boolean forceFlushActiveSegment) {
        flushingOffset = end();
    }

    @Override
    public LogAppendInfo appendAsLeader(Records records, int epoch) {
        return appendAsFollower(records, epoch);
    }

    /** Stops before a batch of a later epoch than the leader's (KAFKA-18723). */
    @Override
    public LogAppendInfo appendAsFollower(Records records, int epoch) {
        if (records.sizeInBytes() == 0) {
            throw new IllegalArgumentException("The records to append are empty");
        }
        int first = batches.size();
        for (RecordBatch batch : records.batches()) {
            if (batch.partitionLeaderEpoch() > epoch) {
                break;
            }
            append(batch);
        }
        if (batches.size() == first) {
            throw new CorruptRecordException("No batch of epoch " + epoch + " or earlier to append");
        }
        return new LogAppendInfo(batches.get(first).baseOffset(), end() - 1);
    }

    private void append(RecordBatch batch) {
        if (batch.baseOffset() < end()) {
            throw new IllegalStateException("Append at " + batch.baseOffset() + ", but the log ends at " + end());
        }
        var copy = ByteBuffer.allocate(batch.sizeInBytes());
        batch.writeTo(copy);
        batches.add(
                new StoredBatch(batch.baseOffset(), batch.nextOffset(), batch.partitionLeaderEpoch(), copy.array()));
    }

    @Override
    public LogFetchInfo read(long offset, Isolation isolation, int maxBytes) {
        if (offset < startOffset || offset > end()) {
            throw new OffsetOutOfRangeException("Read at " + offset + ", outside " + startOffset + " to " + end());
        }
        long limit = isolation == Isolation.COMMITTED ? highWatermark : end();
        // Only a fetch has a size limit. The node reads its own log without one.
        int batchesLeft = maxBytes == Integer.MAX_VALUE ? batches.size() : batchesPerFetch;
        long baseOffset = offset;
        var bytes = new ByteArrayOutputStream();
        for (StoredBatch batch : batches) {
            if (batch.endOffset() > offset && batch.endOffset() <= limit && batchesLeft > 0) {
                baseOffset = Math.min(baseOffset, batch.baseOffset());
                bytes.writeBytes(batch.bytes());
                batchesLeft--;
            }
        }
        Records records = MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.toByteArray()));
        return new LogFetchInfo(records, new LogOffsetMetadata(baseOffset));
    }

    @Override
    public int lastFetchedEpoch() {
        if (!batches.isEmpty()) {
            return batches.get(batches.size() - 1).epoch();
        }
        OffsetAndEpoch snapshotId = latestSnapshotId().orElse(new OffsetAndEpoch(0, 0));
        if (snapshotId.offset() != startOffset) {
            throw new KafkaException("The log is empty at " + startOffset + ", but has the snapshot " + snapshotId);
        }
        return snapshotId.epoch();
    }

    @Override
    public OffsetAndEpoch endOffsetForEpoch(int epoch) {
        if (batches.isEmpty()) {
            return new OffsetAndEpoch(startOffset, lastFetchedEpoch());
        }
        for (int index = batches.size() - 1; index >= 0; index--) {
            StoredBatch batch = batches.get(index);
            if (batch.epoch() <= epoch) {
                return new OffsetAndEpoch(batch.endOffset(), batch.epoch());
            }
        }
        return earliestSnapshotId()
                .filter(snapshotId -> snapshotId.offset() == startOffset)
                .orElse(new OffsetAndEpoch(startOffset, epoch));
    }

    /** The epochs are read from the batches. A leader appends its first batch before it handles another message. */
    @Override
    public void initializeLeaderEpoch(int epoch) {}

    @Override
    public void truncateTo(long offset) {
        if (offset < highWatermark) {
            throw new IllegalArgumentException(
                    "Truncation to " + offset + ", below the high watermark " + highWatermark);
        }
        removeBatchesAfter(offset);
    }

    @Override
    public boolean truncateToLatestSnapshot() {
        if (snapshots.isEmpty() || !isAfterLog(snapshots.lastKey())) {
            return false;
        }
        batches.clear();
        startAt(snapshots.lastKey());
        highWatermark = startOffset;
        flushingOffset = startOffset;
        flushedOffset = startOffset;
        return true;
    }

    private boolean isAfterLog(OffsetAndEpoch snapshotId) {
        int lastEpoch = batches.isEmpty() ? 0 : lastFetchedEpoch();
        return snapshotId.epoch() > lastEpoch || (snapshotId.epoch() == lastEpoch && snapshotId.offset() > end());
    }

    @Override
    public boolean deleteBeforeSnapshot(OffsetAndEpoch snapshotId) {
        if (!snapshots.containsKey(snapshotId) || snapshotId.offset() <= startOffset) {
            return false;
        }
        if (snapshotId.offset() > highWatermark) {
            throw new OffsetOutOfRangeException("Deletion up to " + snapshotId + ", above the high watermark");
        }
        startAt(snapshotId);
        return batches.removeIf(batch -> batch.endOffset() <= startOffset);
    }

    private void startAt(OffsetAndEpoch snapshotId) {
        startOffset = snapshotId.offset();
        snapshots.headMap(snapshotId).clear();
    }

    /** Retention deletes nothing here. The step {@code snapshot} does. */
    @Override
    public boolean maybeClean() {
        return false;
    }

    @Override
    public long startOffset() {
        return startOffset;
    }

    @Override
    public LogOffsetMetadata endOffset() {
        return new LogOffsetMetadata(end());
    }

    @Override
    public LogOffsetMetadata highWatermark() {
        return new LogOffsetMetadata(highWatermark);
    }

    @Override
    public void updateHighWatermark(LogOffsetMetadata metadata) {
        highWatermark = Math.max(startOffset, Math.min(end(), metadata.offset()));
    }

    @Override
    public TopicPartition topicPartition() {
        return Topic.CLUSTER_METADATA_TOPIC_PARTITION;
    }

    @Override
    public Uuid topicId() {
        return Uuid.METADATA_TOPIC_ID;
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch snapshotId) {
        long offset = snapshotId.offset();
        if (offset < startOffset) {
            return Optional.empty();
        }
        if (offset > highWatermark
                || validateOffsetAndEpoch(offset, snapshotId.epoch()).kind() != ValidOffsetAndEpoch.Kind.VALID
                || read(offset, Isolation.COMMITTED, 1).startOffsetMetadata.offset() != offset) {
            throw new IllegalArgumentException("The snapshot " + snapshotId + " does not end with a committed batch");
        }
        return createNewSnapshotUnchecked(snapshotId);
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch snapshotId) {
        if (snapshots.containsKey(snapshotId)) {
            return Optional.empty();
        }
        return Optional.of(new MemorySnapshot.Writer(snapshotId, bytes -> snapshots.put(snapshotId, bytes)));
    }

    /** The writer has stored the snapshot already. */
    @Override
    public void onSnapshotFrozen(OffsetAndEpoch snapshotId) {}

    @Override
    public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch snapshotId) {
        return Optional.ofNullable(snapshots.get(snapshotId))
                .map(bytes -> new MemorySnapshot(snapshotId, bytes, SNAPSHOT_BYTES_PER_BATCH * batchesPerFetch));
    }

    @Override
    public Optional<RawSnapshotReader> latestSnapshot() {
        return latestSnapshotId().flatMap(this::readSnapshot);
    }

    @Override
    public Optional<OffsetAndEpoch> latestSnapshotId() {
        return snapshots.isEmpty() ? Optional.empty() : Optional.of(snapshots.lastKey());
    }

    @Override
    public Optional<OffsetAndEpoch> earliestSnapshotId() {
        return snapshots.isEmpty() ? Optional.empty() : Optional.of(snapshots.firstKey());
    }
}
