package org.apache.kafka.raft;

import java.nio.ByteBuffer;
import org.apache.kafka.common.memory.MemoryPool;

/** Kafka asks for 8 MB for each batch, but grows a buffer that is too small. */
final class SmallBuffers implements MemoryPool {
    private static final int BUFFER_BYTES = 1024;

    @Override
    public ByteBuffer tryAllocate(int sizeBytes) {
        return ByteBuffer.allocate(BUFFER_BYTES);
    }

    @Override
    public void release(ByteBuffer buffer) {}

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public long availableMemory() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean isOutOfMemory() {
        return false;
    }
}
