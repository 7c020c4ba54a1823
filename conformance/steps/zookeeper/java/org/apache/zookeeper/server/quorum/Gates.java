package org.apache.zookeeper.server.quorum;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;

/** The places at which the threads of one server wait until a step lets them go on. */
final class Gates {
    /** {@code work} says what the thread is about to do. {@code opened} is false if that work is cancelled. */
    record Gate(String name, Object work, CompletableFuture<Boolean> opened) {}

    private final List<Gate> waiting = new CopyOnWriteArrayList<>();
    private volatile boolean isClosedForGood;

    /** Holds the current thread, and returns whether it may do its work. */
    boolean await(String name, Object work) {
        var gate = new Gate(name, work, new CompletableFuture<>());
        waiting.add(gate);
        try {
            return !isClosedForGood && gate.opened.get();
        } catch (InterruptedException | ExecutionException error) {
            return false;
        } finally {
            waiting.removeIf(other -> other.opened == gate.opened);
        }
    }

    /** The same for work that fails with an I/O error if it is cancelled. */
    void pass(String name, Object work) throws IOException {
        if (!await(name, work)) {
            throw new IOException("cancelled: " + name);
        }
    }

    /** These two return whether a thread was waiting. */
    boolean open(String name) {
        return find(name).map(gate -> gate.opened.complete(true)).orElse(false);
    }

    boolean cancel(String name) {
        return find(name).map(gate -> gate.opened.complete(false)).orElse(false);
    }

    Optional<Gate> find(String name) {
        return waiting.stream().filter(gate -> gate.name.equals(name)).findFirst();
    }

    /** Lets a waiting thread wait under another name. */
    void rename(String name, String newName) {
        waiting.replaceAll(gate -> gate.name.equals(name) ? new Gate(newName, gate.work, gate.opened) : gate);
    }

    void cancelForGood() {
        isClosedForGood = true;
        waiting.forEach(gate -> gate.opened.complete(false));
    }

    Map<String, Object> describe() {
        Map<String, Object> work = new TreeMap<>();
        waiting.forEach(gate -> work.put(gate.name, gate.work));
        return work;
    }
}
