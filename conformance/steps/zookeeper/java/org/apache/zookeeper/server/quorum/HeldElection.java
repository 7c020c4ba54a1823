package org.apache.zookeeper.server.quorum;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** ZooKeeper's fast leader election, whose notifications arrive and whose timers fire only in a step. */
final class HeldElection extends FastLeaderElection {
    private static final Notification TIMEOUT = new Notification();

    /** Stands in for the election's connections. It keeps the newest notification for each server. */
    static final class Outbox extends QuorumCnxManager {
        /** The least that ZooKeeper accepts. None of them starts. */
        private static final int THREADS = 3;

        private final long id;
        private final Map<Long, ByteBuffer> inFlight;
        private final Map<Long, ByteBuffer> lastSent = new ConcurrentHashMap<>();
        /** If set, notifications to all others are lost. */
        volatile Long onlyTo;

        /** {@code inFlight} is by receiver, and outlives the process. */
        Outbox(Server server, Map<Long, ByteBuffer> inFlight) {
            super(server, server.id, server.getView(), server.authServer, server.authLearner, 0, false, THREADS, false);
            this.id = server.id;
            this.inFlight = inFlight;
        }

        @Override
        public void toSend(Long to, ByteBuffer bytes) {
            if (onlyTo != null && !onlyTo.equals(to)) {
                return;
            }
            if (to == id) {
                super.toSend(to, bytes);
            } else {
                inFlight.put(to, bytes);
                lastSent.put(to, bytes);
            }
        }

        @Override
        boolean haveDelivered() {
            return true;
        }

        /** ZooKeeper does this on each new connection. */
        void repeat(long to) {
            inFlight.put(to, lastSent.get(to));
        }
    }

    final Outbox outbox;
    /** Whether a quorum agrees, and the server only waits for a better vote. */
    volatile boolean isDecided;

    private final Server server;

    HeldElection(Server server, Outbox outbox) {
        super(server, outbox);
        this.server = server;
        this.outbox = outbox;
        recvqueue = new LinkedBlockingQueue<>() {
            @Override
            public Notification poll(long timeout, TimeUnit unit) throws InterruptedException {
                isDecided = timeout == finalizeWait;
                Notification next = take();
                return next == TIMEOUT ? null : next;
            }
        };
    }

    @Override
    public Vote lookForLeader() throws InterruptedException {
        server.isLeaving = false;
        try {
            return super.lookForLeader();
        } finally {
            isDecided = false;
        }
    }

    void receive(long from, ByteBuffer bytes) {
        outbox.addToRecvQueue(new QuorumCnxManager.Message(bytes.duplicate(), from));
    }

    /** Ends the wait for a better vote, or makes the server send its vote again. */
    void fireTimer() {
        Refusal.unless(server.getPeerState() == QuorumPeer.ServerState.LOOKING, "the server is not looking");
        recvqueue.add(TIMEOUT);
    }
}
