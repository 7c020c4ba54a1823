package org.apache.kafka.raft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * The machines, the running nodes and the sent messages of one run. The same seed and the same steps give the same
 * messages in the same order, in every JVM.
 *
 * <p>If Kafka throws in a step, the step throws a {@link NodeFailure}. The node is then gone as after a crash.
 */
final class Cluster {
    private final int seed;
    private final Map<Integer, Machine> machines = new HashMap<>();
    private final Map<Integer, RaftNode> nodes = new HashMap<>();
    private final List<Message> messages = new ArrayList<>();

    Cluster(int seed) {
        this.seed = seed;
    }

    /** The machine of a node. A new one has an empty disk. */
    Machine machine(int id) {
        return machines.computeIfAbsent(id, this::createMachine);
    }

    private Machine createMachine(int id) {
        // Random's first numbers are alike for seeds that are close, and SplittableRandom's are not.
        var random = new Random(new SplittableRandom(seed * 31L + id).nextLong());
        return new Machine(new Disk(), new ManualClock(), random);
    }

    /** A stopped node gets a new machine, with an empty disk. */
    void replaceDisk(int id) {
        machines.put(id, createMachine(id));
    }

    boolean hasMachine(int id) {
        return machines.containsKey(id);
    }

    RaftNode node(int id) {
        RaftNode node = nodes.get(id);
        if (node == null) {
            throw new AdapterFault("Node " + id + " is not running");
        }
        return node;
    }

    /** All that was sent so far, except to machines that did not exist. A step only appends to this list. */
    List<Message> messages() {
        return messages;
    }

    /** Returns a message for its delivery, and leaves null in its place. TCP repeats nothing. */
    Message takeMessage(int index) {
        Message message = messages.set(index, null);
        if (message == null) {
            throw new AdapterFault("Message " + index + " was delivered before");
        }
        return message;
    }

    void boot(NodeSettings settings) {
        int id = settings.id();
        run(id, () -> nodes.put(id, new RaftNode(settings, machine(id), this::send)));
    }

    /** Calls {@code action}, and then lets the node do all the work that is ready. */
    void step(int id, Consumer<RaftNode> action) {
        RaftNode node = node(id);
        node.log.finishFlush();
        run(id, () -> action.accept(node));
    }

    void crash(int id) {
        nodes.remove(id);
    }

    void losePower(int id) {
        machine(id).disk().log.losePower();
        crash(id);
    }

    private void run(int id, Runnable action) {
        int firstSent = messages.size();
        try {
            action.run();
            node(id).pollUntilQuiet();
        } catch (RuntimeException | AssertionError e) {
            crash(id);
            throw new NodeFailure(e);
        } finally {
            // Kafka sends in the order of immutable sets, which changes with each start of the JVM.
            messages.subList(firstSent, messages.size()).sort(Comparator.comparingInt(Message::to));
        }
    }

    private void send(Message message) {
        if (hasMachine(message.to())) {
            messages.add(message);
        }
    }
}
