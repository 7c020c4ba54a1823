package org.apache.kafka.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Time;

/** The timeouts of Kafka's purgatories, such as that of a fetch that waits for records. */
final class Timeouts implements ExpirationService {
    private record Timeout(long deadlineMs, CompletableFuture<?> future) {}

    private final Time clock;
    private final List<Timeout> pending = new ArrayList<>();

    Timeouts(Time clock) {
        this.clock = clock;
    }

    @Override
    public <T> CompletableFuture<T> failAfter(long timeoutMs) {
        var future = new CompletableFuture<T>();
        pending.add(new Timeout(clock.milliseconds() + timeoutMs, future));
        return future;
    }

    /** Fails the futures whose time has come, oldest first. */
    void expire() {
        pending.removeIf(timeout -> timeout.future().isDone());
        for (Timeout timeout : List.copyOf(pending)) {
            if (timeout.deadlineMs() <= clock.milliseconds()) {
                timeout.future().completeExceptionally(new TimeoutException());
            }
        }
    }
}
