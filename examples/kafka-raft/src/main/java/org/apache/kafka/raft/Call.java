package org.apache.kafka.raft;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** A request from one node to another, and the future of its response. */
record Call(int from, int to, RaftRequest.Outbound request, CompletableFuture<RaftResponse.Inbound> response) {
    ApiKeys api() {
        return ApiKeys.forId(request.data().apiKey());
    }

    /** The name of the API, or "PreVote". */
    String label() {
        boolean isPreVote = request.data() instanceof VoteRequestData vote
                && vote.topics().get(0).partitions().get(0).preVote();
        return isPreVote ? "PreVote" : api().name;
    }
}
