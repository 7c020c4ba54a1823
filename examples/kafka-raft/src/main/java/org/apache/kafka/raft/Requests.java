package org.apache.kafka.raft;

import java.net.InetSocketAddress;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.server.common.KRaftVersion;

/** The messages of a voter change that do not come from a Raft client. */
final class Requests {
    /** The default of the admin client's {@code request.timeout.ms}. */
    private static final int ADD_VOTER_TIMEOUT_MS = 30_000;

    private Requests() {}

    /** What {@code kafka-metadata-quorum.sh add-controller} sends. */
    static AddRaftVoterRequestData addVoter(int id, Uuid directoryId) {
        InetSocketAddress address = Addresses.address(id);
        var listeners = new AddRaftVoterRequestData.ListenerCollection();
        listeners.add(new AddRaftVoterRequestData.Listener()
                .setName(Addresses.LISTENER.value())
                .setHost(address.getHostString())
                .setPort(address.getPort()));
        return new AddRaftVoterRequestData()
                .setClusterId(Addresses.CLUSTER_ID)
                .setTimeoutMs(ADD_VOTER_TIMEOUT_MS)
                .setVoterId(id)
                .setVoterDirectoryId(directoryId)
                .setListeners(listeners);
    }

    /** What {@code kafka-metadata-quorum.sh remove-controller} sends. */
    static RemoveRaftVoterRequestData removeVoter(int id, Uuid directoryId) {
        return new RemoveRaftVoterRequestData()
                .setClusterId(Addresses.CLUSTER_ID)
                .setVoterId(id)
                .setVoterDirectoryId(directoryId);
    }

    /** What a controller responds when the leader asks whether it can become a voter. */
    static ApiVersionsResponseData apiVersionsResponse() {
        var response = new ApiVersionsResponseData();
        response.supportedFeatures()
                .add(new ApiVersionsResponseData.SupportedFeatureKey()
                        .setName(KRaftVersion.FEATURE_NAME)
                        .setMinVersion(RaftNode.KRAFT_VERSIONS.min())
                        .setMaxVersion(RaftNode.KRAFT_VERSIONS.max()));
        return response;
    }
}
