package org.apache.kafka.raft;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The client's message queue. It never blocks, but notes where Kafka's own queue would have. */
final class StepQueue implements RaftMessageQueue {
    private record Entry(RaftMessage message, CompletableFuture<RaftMessage> future) implements QueueEntry {}

    private final Queue<QueueEntry> entries = new ArrayDeque<>();
    private long events;
    private long lastTimeoutMs;

    /** Grows with each message that is taken, and with each wakeup. */
    long events() {
        return events;
    }

    /** How long the client was willing to wait in its last poll. */
    long lastTimeoutMs() {
        return lastTimeoutMs;
    }

    @Override
    public Optional<QueueEntry> poll(long timeoutMs) {
        lastTimeoutMs = timeoutMs;
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        events++;
        return Optional.of(entries.remove());
    }

    @Override
    public CompletionStage<RaftMessage> add(RaftMessage message) {
        var entry = new Entry(message, new CompletableFuture<>());
        entries.add(entry);
        return entry.future();
    }

    @Override
    public boolean isEmpty() {
        return entries.isEmpty();
    }

    @Override
    public void wakeup() {
        events++;
    }
}
