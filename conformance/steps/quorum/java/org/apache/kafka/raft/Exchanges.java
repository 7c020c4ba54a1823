package org.apache.kafka.raft;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Requests between nodes, and their responses. Kafka decides what it sends, and to whom. This class decides only when: it
 * breaks the connections of a node and ends their backoff, so that the node sends now what it would send next.
 */
final class Exchanges {
    /** More than any node has bootstrap servers. */
    private static final int FETCH_ATTEMPTS_MAX = 10;

    private final Nodes nodes;
    /** The request that is on its way, by sender and receiver. */
    private final Map<List<Integer>, Call> sent = new HashMap<>();

    Exchanges(Nodes nodes) {
        this.nodes = nodes;
    }

    void send(int from, int to, String api) {
        nodes.step(from, node -> {
            reconnect(node, to);
            if (api.equals("BeginQuorumEpoch")) {
                announce(node, to);
            }
        });
        // Without a leader to fetch from, a node tries one bootstrap server after the other.
        for (int attempt = 0; attempt < FETCH_ATTEMPTS_MAX; attempt++) {
            if (api.equals("Fetch") && findCall(from, to, api).isEmpty()) {
                nodes.step(from, node -> node.channel.disconnect(call -> true));
            }
        }
        keep(from, to, api);
    }

    /** The leader first asks the new voter for its versions. */
    void addVoter(int leader, int voter, Uuid directoryId) {
        nodes.step(leader, node -> {
            reconnect(node, voter);
            node.handle(Requests.addVoter(voter, directoryId));
        });
        keep(leader, voter, "ApiVersions");
    }

    /** {@code batches} limits the response to a fetch. */
    void deliver(int from, int to, int batches, boolean losesResponse) {
        Call call = sent.remove(List.of(from, to));
        if (call == null) {
            throw new Refusal("No request of controller " + from + " is on its way to " + to);
        }
        nodes.node(to).log.setBatchesPerFetch(batches);
        int firstSent = nodes.messages().size();
        nodes.step(to, node -> receive(node, Message.request(call)));
        if (losesResponse || !nodes.isRunning(to)) {
            return;
        }
        Message response = nodes.messages().subList(firstSent, nodes.messages().size()).stream()
                .filter(message -> message.call() == call)
                .findFirst()
                .orElseThrow(() -> new Refusal("Controller " + to + " does not respond to " + call.label()));
        nodes.step(from, node -> node.receive(response));
    }

    /** A resignation shortens the fetch timeout, even to nothing. In the model, every timeout is a step of its own. */
    private static void receive(RaftNode node, Message request) {
        node.receive(request);
        if (request.data() instanceof EndQuorumEpochRequestData) {
            node.client.poll();
            if (node.client.quorum().isFollower()) {
                var follower = node.client.quorum().followerStateOrThrow();
                follower.overrideFetchTimeout(node.clock.milliseconds(), RaftNode.CONFIG.fetchTimeoutMs());
            }
        }
    }

    private void keep(int from, int to, String api) {
        var refusal = new Refusal("Controller " + from + " sends no " + api + " request to " + to);
        sent.put(List.of(from, to), findCall(from, to, api).orElseThrow(() -> refusal));
    }

    private Optional<Call> findCall(int from, int to, String api) {
        return nodes.node(from).channel.openCalls().stream()
                .filter(call -> call.to() == to && call.api().name.equals(api))
                .findFirst();
    }

    /** A leader keeps its connections to the other nodes, so a request to one of them can stay on its way. */
    private static void reconnect(RaftNode node, int peer) {
        var requests = PrivateFields.read(node.client, "requestManager", RequestManager.class);
        boolean isLeader = node.client.quorum().isLeader();
        node.channel.disconnect(call -> !isLeader || call.to() == peer);
        if (isLeader) {
            requests.reset(destination(peer));
        } else {
            requests.resetAll();
        }
    }

    /** What the leader's timer does for one voter. To wait for that timer would also run down the one of check-quorum. */
    private static void announce(RaftNode node, int peer) {
        for (ReplicaKey voter : node.voterSet().voterKeys()) {
            if (voter.id() == peer && node.client.quorum().isLeader()) {
                var request = (ApiMessage) invoke(node, "buildBeginQuorumEpochRequest", voter);
                Supplier<ApiMessage> supplier = () -> request;
                invoke(node, "maybeSendRequest", node.clock.milliseconds(), destination(peer), supplier);
            }
        }
    }

    private static Node destination(int id) {
        return new Node(
                id, Addresses.address(id).getHostString(), Addresses.address(id).getPort());
    }

    private static Object invoke(RaftNode node, String name, Object... args) {
        for (var method : KafkaRaftClient.class.getDeclaredMethods()) {
            if (method.getName().equals(name)) {
                try {
                    method.setAccessible(true);
                    return method.invoke(node.client, args);
                } catch (ReflectiveOperationException e) {
                    throw new AdapterFault("KafkaRaftClient." + name + " failed", e);
                }
            }
        }
        throw new AdapterFault("KafkaRaftClient has no method " + name);
    }
}
