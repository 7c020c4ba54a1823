package org.apache.kafka.raft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** A node's outbound requests, in place of {@link KafkaNetworkChannel}. A restarted node has a new channel. */
final class StepChannel implements NetworkChannel {
    private final int id;
    private final Consumer<Message> network;
    private final List<Call> openCalls = new ArrayList<>();
    private int correlationIds;

    StepChannel(int id, Consumer<Message> network) {
        this.id = id;
        this.network = network;
    }

    int requestsSent() {
        return correlationIds;
    }

    /** The requests without a response, by receiver. Kafka's own order differs between JVMs. */
    List<Call> openCalls() {
        openCalls.sort(Comparator.comparingInt(Call::to));
        return List.copyOf(openCalls);
    }

    /** Ignores the response if the call has failed already, or was made before a restart. */
    void complete(Call call, ApiMessage response) {
        if (openCalls.remove(call)) {
            RaftRequest.Outbound request = call.request();
            call.response()
                    .complete(new RaftResponse.Inbound(request.correlationId(), response, request.destination()));
        }
    }

    /** Reports what Kafka's channel reports for a broken connection or a request timeout. */
    void disconnect(Predicate<Call> isBroken) {
        for (Call call : openCalls()) {
            if (isBroken.test(call)) {
                complete(call, RaftUtil.errorResponse(call.api(), Errors.BROKER_NOT_AVAILABLE));
            }
        }
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        var call = new Call(id, Addresses.idAtPort(request.destination().port()), request, new CompletableFuture<>());
        openCalls.add(call);
        network.accept(Message.request(call));
        return call.response();
    }

    @Override
    public int newCorrelationId() {
        return correlationIds++;
    }

    @Override
    public ListenerName listenerName() {
        return Addresses.LISTENER;
    }

    @Override
    public void close() {}
}
