package org.apache.kafka.raft;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedRecords;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/**
 * A snapshot file.
 *
 * @param sliceBytesMax the most that one FetchSnapshot response carries
 */
record MemorySnapshot(OffsetAndEpoch snapshotId, byte[] bytes, long sliceBytesMax) implements RawSnapshotReader {
    @Override
    public long sizeInBytes() {
        return bytes.length;
    }

    @Override
    public Records records() {
        return MemoryRecords.readableRecords(ByteBuffer.wrap(bytes));
    }

    @Override
    public UnalignedRecords slice(long position, int size) {
        long length = Math.min(Math.min(size, sliceBytesMax), bytes.length - position);
        return new UnalignedMemoryRecords(
                ByteBuffer.wrap(bytes, (int) position, (int) length).slice());
    }

    /** A snapshot counts once it is frozen. Kafka then syncs the file, and deletes unfinished ones at its start. */
    static final class Writer implements RawSnapshotWriter {
        private final OffsetAndEpoch snapshotId;
        private final Consumer<byte[]> onFrozen;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private boolean isFrozen;

        Writer(OffsetAndEpoch snapshotId, Consumer<byte[]> onFrozen) {
            this.snapshotId = snapshotId;
            this.onFrozen = onFrozen;
        }

        @Override
        public OffsetAndEpoch snapshotId() {
            return snapshotId;
        }

        @Override
        public long sizeInBytes() {
            return bytes.size();
        }

        @Override
        public void append(MemoryRecords records) {
            bytes.writeBytes(Utils.toArray(records.buffer()));
        }

        @Override
        public void append(UnalignedMemoryRecords records) {
            bytes.writeBytes(Utils.toArray(records.buffer()));
        }

        @Override
        public boolean isFrozen() {
            return isFrozen;
        }

        @Override
        public void freeze() {
            isFrozen = true;
            onFrozen.accept(bytes.toByteArray());
        }

        @Override
        public void close() {}
    }
}
