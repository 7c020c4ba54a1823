package org.apache.kafka.raft;

import java.net.InetSocketAddress;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.network.ListenerName;

/** What Kafka calls a node. No name is resolved, and the port tells the node's id. */
final class Addresses {
    static final String CLUSTER_ID = "quorate";
    static final ListenerName LISTENER = new ListenerName("CONTROLLER");
    private static final int PORT_BASE = 9000;

    private Addresses() {}

    static InetSocketAddress address(int id) {
        return InetSocketAddress.createUnresolved("localhost", PORT_BASE + id);
    }

    static int idAtPort(int port) {
        return port - PORT_BASE;
    }

    static Endpoints endpoints(int id) {
        return Endpoints.fromInetSocketAddresses(Map.of(LISTENER, address(id)));
    }

    /** The directory id of a node's first disk. */
    static Uuid directoryId(int id) {
        return new Uuid(7, id);
    }
}
