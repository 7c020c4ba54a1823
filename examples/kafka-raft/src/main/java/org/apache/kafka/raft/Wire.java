package org.apache.kafka.raft;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;

/** Passes a message through Kafka's encoder and decoder, so that two nodes share no object. */
final class Wire {
    private Wire() {}

    /** All nodes run the same release, so they agree on its newest version. */
    static short version(ApiMessage message) {
        return message.highestSupportedVersion();
    }

    static ApiMessage copyRequest(ApiMessage request) {
        return copy(request, ApiMessageType.fromApiKey(request.apiKey()).newRequest());
    }

    static ApiMessage copyResponse(ApiMessage response) {
        if (response instanceof FetchResponseData fetch) {
            for (var topic : fetch.responses()) {
                topic.partitions().forEach(part -> part.setRecords(writable(part.records())));
            }
        } else if (response instanceof FetchSnapshotResponseData fetch) {
            for (var topic : fetch.topics()) {
                topic.partitions().forEach(part -> part.setUnalignedRecords(writable(part.unalignedRecords())));
            }
        }
        return copy(response, ApiMessageType.fromApiKey(response.apiKey()).newResponse());
    }

    private static ApiMessage copy(ApiMessage message, ApiMessage empty) {
        short version = version(message);
        var cache = new ObjectSerializationCache();
        var buffer = ByteBuffer.allocate(message.size(cache, version));
        message.write(new ByteBufferAccessor(buffer), cache, version);
        empty.read(new ByteBufferAccessor(buffer.flip()), version);
        return empty;
    }

    /** Kafka writes other kinds of records only to a socket. */
    private static BaseRecords writable(BaseRecords records) {
        if (records instanceof UnalignedMemoryRecords unaligned) {
            return MemoryRecords.readableRecords(unaligned.buffer());
        }
        return records == null ? MemoryRecords.EMPTY : records;
    }
}
