package org.apache.kafka.raft;

import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * The configuration of one node.
 *
 * @param isDynamic whether the voters are stored in the log, and can change (KIP-853)
 * @param initialVoters in a static quorum, {@code controller.quorum.voters}. In a dynamic one, the initial controllers
 *     with which an empty disk is formatted, or none for a node that joins later
 * @param bootstrapServers {@code controller.quorum.bootstrap.servers}, which a static quorum does not need
 * @param fetchWaitMs how long the leader may hold this node's fetch while it has nothing new
 */
record NodeSettings(
        int id,
        Uuid directoryId,
        boolean isDynamic,
        List<Integer> initialVoters,
        List<Integer> bootstrapServers,
        int fetchWaitMs) {}
