package org.apache.zookeeper.server.quorum;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;

/** What a running server shows after a step. */
record Status(
        String state,
        String phase,
        Ballot vote,
        boolean isDecided,
        long acceptedEpoch,
        long currentEpoch,
        long lastProcessed,
        long lastCommitted,
        List<Long> outstanding,
        List<Long> log,
        List<Long> committedLog,
        Map<String, Node> nodes,
        Map<String, Object> gates,
        Link connection) {

    record Ballot(String state, long round, long leader, long zxid, long epoch) {
        /** The layout is that of FastLeaderElection.buildMsg. */
        static Ballot of(ByteBuffer notification) {
            ByteBuffer bytes = notification.duplicate().rewind();
            String state = lowerCase(ServerState.values()[bytes.getInt()]);
            long leader = bytes.getLong();
            long zxid = decimal(bytes.getLong());
            return new Ballot(state, bytes.getLong(), leader, zxid, bytes.getLong());
        }
    }

    record Node(long czxid, long mzxid, int version) {}

    record Link(List<String> toLeader, List<String> toLearner) {}

    static Status of(Server server) throws IOException {
        String state = lowerCase(server.getPeerState());
        Vote vote = state.equals("looking") ? server.election.getVote() : server.getCurrentVote();
        long round = server.election.getLogicalClock();
        Leader leader = server.leader;
        Connection connection = server.connection;
        return new Status(
                state,
                lowerCase(server.getZabState()),
                new Ballot(state, round, vote.getId(), decimal(vote.getZxid()), vote.getPeerEpoch()),
                server.election.isDecided,
                server.getAcceptedEpoch(),
                server.getCurrentEpoch(),
                decimal(server.database.getDataTreeLastProcessedZxid()),
                leader == null ? 0 : Math.max(0, decimal(leader.lastCommitted)),
                leader == null
                        ? List.of()
                        : leader.outstandingProposals.keySet().stream()
                                .sorted()
                                .map(Status::decimal)
                                .toList(),
                server.database.readLog(),
                server.database.getCommittedLog().stream()
                        .map(txn -> decimal(txn.getZxid()))
                        .toList(),
                collectNodes(server.database, "", new TreeMap<>()),
                server.gates.describe(),
                connection == null || connection.isBroken
                        ? null
                        : new Link(connection.atLeader.describePackets(), connection.atLearner.describePackets()));
    }

    /** All nodes below a path, except ZooKeeper's own. */
    private static Map<String, Node> collectNodes(ZKDatabase database, String parent, Map<String, Node> nodes) {
        for (String name : database.getNode(parent).getChildren()) {
            String path = parent + "/" + name;
            DataNode node = database.getNode(path);
            if (!path.equals("/zookeeper")) {
                long czxid = decimal(node.stat.getCzxid());
                nodes.put(path, new Node(czxid, decimal(node.stat.getMzxid()), node.stat.getVersion()));
                collectNodes(database, path, nodes);
            }
        }
        return nodes;
    }

    /** As in the model: 2000013 is transaction 13 of epoch 2. */
    static long decimal(long zxid) {
        return zxid < 0 ? zxid : (zxid >> 32) * 1_000_000 + (int) zxid;
    }

    private static String lowerCase(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
