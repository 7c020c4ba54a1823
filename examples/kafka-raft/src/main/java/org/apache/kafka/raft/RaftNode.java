package org.apache.kafka.raft;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;
import org.apache.kafka.raft.internals.StringSerde;
import org.apache.kafka.server.common.OffsetAndEpoch;

/**
 * One node from its start to its crash: a {@link KafkaRaftClient}, and all that it needs from outside. Most methods only
 * hand work to the client, which does it in {@link #pollUntilQuiet}.
 */
final class RaftNode {
    static final SupportedVersionRange KRAFT_VERSIONS = new SupportedVersionRange((short) 0, (short) 1);

    /** Kafka's default timeouts, except that a write does not linger. */
    static final QuorumConfig CONFIG = new QuorumConfig(
            new AbstractConfig(QuorumConfig.CONFIG_DEF, Map.of(QuorumConfig.QUORUM_LINGER_MS_CONFIG, 0), false));

    /** A poll that changes the node's role sends nothing and does not wait, but the next one may do more. */
    private static final int IDLE_POLLS_MAX = 3;

    private static final int POLLS_MAX = 10_000;

    final NodeSettings settings;
    final KafkaRaftClient<String> client;
    final MemoryLog log;
    final ManualClock clock;
    final StepChannel channel;
    final ValueList stateMachine;
    private final StepQueue queue = new StepQueue();
    private final Timeouts timeouts;
    private final Consumer<Message> network;
    private final KRaftControlRecordStateMachine controlRecords;
    /** A future would swallow what is thrown while a response is sent. */
    private Throwable responseError;

    RaftNode(NodeSettings settings, Machine machine, Consumer<Message> network) {
        this.settings = settings;
        this.network = network;
        Disk disk = machine.disk();
        log = disk.log;
        clock = machine.clock();
        channel = new StepChannel(settings.id(), this::send);
        stateMachine = new ValueList(log::finishFlush);
        timeouts = new Timeouts(clock);

        log.reopen();
        if (settings.isDynamic() && !settings.initialVoters().isEmpty() && !disk.hasSnapshot()) {
            disk.format(settings.initialVoters(), clock);
        }
        client = createClient(new Random(machine.random().nextLong()));
        client.initialize(staticVoters(), disk.store, new Metrics(clock), ignoredStaticVoters -> {});
        client.register(stateMachine);
        controlRecords = PrivateFields.read(client, "partitionState", KRaftControlRecordStateMachine.class);
    }

    private KafkaRaftClient<String> createClient(Random random) {
        boolean canBecomeVoter = true;
        return new KafkaRaftClient<>(
                OptionalInt.of(settings.id()),
                settings.directoryId(),
                new StringSerde(),
                channel,
                queue,
                log,
                new SmallBuffers(),
                clock,
                timeouts,
                settings.fetchWaitMs(),
                canBecomeVoter,
                Addresses.CLUSTER_ID,
                settings.bootstrapServers().stream().map(Addresses::address).toList(),
                Addresses.endpoints(settings.id()),
                KRAFT_VERSIONS,
                new LogContext("[node " + settings.id() + "] "),
                random,
                CONFIG);
    }

    private Map<Integer, InetSocketAddress> staticVoters() {
        var voters = new TreeMap<Integer, InetSocketAddress>();
        if (!settings.isDynamic()) {
            settings.initialVoters().forEach(id -> voters.put(id, Addresses.address(id)));
        }
        return voters;
    }

    /** The voters that this node uses now. */
    VoterSet voterSet() {
        return controlRecords.lastVoterSet();
    }

    /** Polls until Kafka's own thread would wait for a message or a timer, or would spin. */
    void pollUntilQuiet() {
        int idlePolls = 0;
        for (int polls = 0; polls < POLLS_MAX; polls++) {
            long events = queue.events();
            int requests = channel.requestsSent();
            client.poll();
            if (responseError != null) {
                throw new AdapterFault("A response could not be sent", responseError);
            }
            boolean wasWoken = queue.events() != events;
            boolean wouldWait = !wasWoken && queue.lastTimeoutMs() > 0;
            idlePolls = wasWoken || channel.requestsSent() != requests ? 0 : idlePolls + 1;
            if (wouldWait || idlePolls == IDLE_POLLS_MAX) {
                return;
            }
        }
        throw new AdapterFault("Node " + settings.id() + " is still busy after " + POLLS_MAX + " polls");
    }

    /** Moves the clock, and fires the timeouts of waiting fetches and of requests. */
    void advanceClock(long ms) {
        clock.advance(ms);
        timeouts.expire();
        long sentBefore = clock.milliseconds() - CONFIG.requestTimeoutMs();
        channel.disconnect(call -> call.request().createdTimeMs() < sentBefore);
    }

    void receive(Message message) {
        if (!message.isRequest()) {
            channel.complete(message.call(), message.data());
            return;
        }
        handle(message.data())
                .thenAccept(response -> send(Message.response(message.call(), response)))
                .exceptionally(error -> {
                    responseError = error;
                    return null;
                });
    }

    /** Handles a request of another node or of an operator, as the controller's server does. */
    CompletableFuture<ApiMessage> handle(ApiMessage request) {
        if (request instanceof ApiVersionsRequestData) {
            return CompletableFuture.completedFuture(Requests.apiVersionsResponse());
        }
        var inbound =
                new RaftRequest.Inbound(Addresses.LISTENER, 0, Wire.version(request), request, clock.milliseconds());
        return client.handle(inbound).thenApply(RaftMessage::data).toCompletableFuture();
    }

    private void send(Message message) {
        log.finishFlush();
        network.accept(message);
    }

    /** Whether a controller would write now: it leads, and Kafka has told it so. */
    boolean isActive() {
        return client.quorum().isLeader() && stateMachine.leader().equals(client.leaderAndEpoch());
    }

    /** Appends a batch with one record. The node must be the leader. */
    void append(int value) {
        client.prepareAppend(client.quorum().epoch(), List.of(Integer.toString(value)));
        client.schedulePreparedAppend();
    }

    /** Kafka itself picks the successor. */
    void resign() {
        if (client.quorum().isLeader()) {
            client.resign(client.quorum().epoch());
        }
    }

    /** Takes a snapshot of all that is applied, unless there is one. */
    void snapshot(boolean deletesLog) {
        if (stateMachine.applied().isEmpty()) {
            return;
        }
        OffsetAndEpoch snapshotId = stateMachine.applied().get();
        var created = client.createSnapshot(snapshotId, 0);
        if (created.isEmpty()) {
            return;
        }
        try (var writer = created.get()) {
            if (!stateMachine.values().isEmpty()) {
                writer.append(
                        stateMachine.values().stream().map(String::valueOf).toList());
            }
            writer.freeze();
        }
        if (deletesLog) {
            log.deleteBeforeSnapshot(snapshotId);
        }
    }
}
