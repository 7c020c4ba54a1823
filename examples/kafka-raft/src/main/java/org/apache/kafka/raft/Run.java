package org.apache.kafka.raft;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** One run of Quorate: makes its steps on a cluster, and returns what each did. */
final class Run {
    record Sent(int to, String label, int message) {}

    record WriteResponse(int request, String result) {}

    record Output(
            String role,
            int epoch,
            List<Integer> committed,
            @JsonInclude(JsonInclude.Include.NON_NULL) List<Integer> voters,
            RaftState raft,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Sent> sent,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<WriteResponse> responses) {}

    static final int TICK_MS = 200;
    /** As in a real controller. */
    private static final int FETCH_WAIT_MS = 500;
    /** A run adds up to two voters, and every node lists them as bootstrap servers from the start. */
    private static final int LATER_VOTERS = 2;

    private final Cluster cluster;
    private final int size;
    private final boolean isDynamic;
    private final int batchesPerFetch;
    private final boolean snapshotDeletesLog;
    /** For each node, the writes that it has appended since its start, and not yet acknowledged. */
    private final Map<Integer, List<Integer>> openWrites = new HashMap<>();

    private final Map<Integer, Output> lastOutputs = new HashMap<>();

    Run(int size, int seed, boolean isDynamic) {
        this.size = size;
        this.isDynamic = isDynamic;
        cluster = new Cluster(seed);
        batchesPerFetch = seed % 2 == 0 ? Integer.MAX_VALUE : 1;
        snapshotDeletesLog = seed % 3 != 0;
        idsUpTo(size).forEach(cluster::machine);
    }

    /** Returns null after a crash, and after a tick that sends and changes nothing. */
    Output step(JsonNode step) {
        String op = step.required("op").asText();
        int id = step.required("node").asInt();
        int firstSent = cluster.messages().size();
        var responses = new ArrayList<WriteResponse>();
        switch (op) {
            case "crash" -> {
                cluster.crash(id);
                return null;
            }
            case "powerLoss" -> {
                cluster.losePower(id);
                return null;
            }
            case "boot" -> boot(id);
            case "tick" -> cluster.step(id, this::tick);
            case "receive" -> {
                Message message = cluster.takeMessage(step.required("message").asInt());
                cluster.step(id, node -> node.receive(message));
            }
            case "write" -> write(id, step.required("request").asInt(), responses);
            case "snapshot" -> cluster.step(id, node -> node.snapshot(snapshotDeletesLog));
            case "transferLeadership" -> cluster.step(id, RaftNode::resign);
            default -> stepWithTarget(op, id, step.path("target").asInt());
        }
        Output output = report(id, firstSent, responses);
        Output last = lastOutputs.put(id, output);
        return op.equals("tick") && isNothingNew(output, last) ? null : output;
    }

    private void stepWithTarget(String op, int id, int target) {
        var directoryId = Addresses.directoryId(target);
        switch (op) {
            case "reconnect" -> cluster.step(id, node -> node.channel.disconnect(call -> call.to() == target));
            case "addVoter" -> cluster.step(id, node -> node.handle(Requests.addVoter(target, directoryId)));
            case "removeVoter" -> cluster.step(id, node -> node.handle(Requests.removeVoter(target, directoryId)));
            default -> throw new AdapterFault("Unknown step " + op);
        }
    }

    private void boot(int id) {
        List<Integer> initialVoters = isDynamic && id > size ? List.of() : idsUpTo(size);
        List<Integer> bootstrapServers = isDynamic ? idsUpTo(size + LATER_VOTERS) : List.of();
        openWrites.put(id, new ArrayList<>());
        cluster.machine(id).disk().log.setBatchesPerFetch(batchesPerFetch);
        cluster.boot(new NodeSettings(
                id, Addresses.directoryId(id), isDynamic, initialVoters, bootstrapServers, FETCH_WAIT_MS));
    }

    private void tick(RaftNode node) {
        node.advanceClock(TICK_MS);
        // A bootstrap server that does not exist yet refuses the connection.
        node.channel.disconnect(call -> !cluster.hasMachine(call.to()));
    }

    private void write(int id, int value, List<WriteResponse> responses) {
        cluster.step(id, node -> {
            if (node.isActive()) {
                openWrites.get(id).add(value);
                node.append(value);
            } else {
                responses.add(new WriteResponse(value, "rejected"));
            }
        });
    }

    private Output report(int id, int firstSent, List<WriteResponse> responses) {
        RaftNode node = cluster.node(id);
        List<Integer> committed = node.stateMachine.values();
        for (var writes = openWrites.get(id).iterator(); writes.hasNext(); ) {
            Integer value = writes.next();
            if (committed.contains(value)) {
                responses.add(new WriteResponse(value, "acknowledged"));
                writes.remove();
            }
        }
        var sent = new ArrayList<Sent>();
        for (int index = firstSent; index < cluster.messages().size(); index++) {
            Message message = cluster.messages().get(index);
            sent.add(new Sent(message.to(), message.label(), index));
        }
        QuorumState quorum = node.client.quorum();
        List<Integer> voters =
                isDynamic ? node.voterSet().voterIds().stream().sorted().toList() : null;
        RaftState raft = RaftState.of(quorum, node.log);
        return new Output(role(quorum), quorum.epoch(), committed, voters, raft, sent, responses);
    }

    private static String role(QuorumState quorum) {
        if (quorum.isLeader()) {
            return "leader";
        }
        return quorum.isCandidate() || quorum.isProspective() ? "candidate" : "follower";
    }

    private static boolean isNothingNew(Output output, Output last) {
        return output.equals(new Output(
                last.role(), last.epoch(), last.committed(), last.voters(), last.raft(), List.of(), List.of()));
    }

    private static List<Integer> idsUpTo(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }
}
