package org.apache.zookeeper.server.quorum;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.server.DataTree.ProcessTxnResult;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/**
 * One process of a server: ZooKeeper's QuorumPeer with all its threads. Each override only holds a thread at a gate, or
 * replaces a socket. The gates are "connect", "handlerN" for the learner N, "newLeader", "log", "apply" and "exit".
 */
final class Server extends QuorumPeer {
    /** About 14 hours, so no timeout passes. */
    static final int TICK_MS = 50_000_000;

    private static final int FAST_LEADER_ELECTION = 3;
    private static final int INIT_LIMIT = 10;
    private static final int SYNC_LIMIT = 5;

    final int id;
    final Gates gates = new Gates();
    final HeldDatabase database;
    volatile HeldElection election;
    /** Its last connection as a learner. */
    volatile Connection connection;
    /** Set from the end of a role until the next election. */
    volatile boolean isLeaving;

    volatile boolean failsToWriteEpoch;
    private final Map<Long, ByteBuffer> notifications;
    private volatile BlockingQueue<Optional<Socket>> backlog;

    Server(int id, File folder, Map<Long, QuorumServer> voters, int commitLogCount, Map<Long, ByteBuffer> notifications)
            throws IOException {
        super(voters, folder, folder, FAST_LEADER_ELECTION, id, TICK_MS, INIT_LIMIT, SYNC_LIMIT, -1, null);
        this.id = id;
        this.notifications = notifications;
        setMultiAddressReachabilityCheckEnabled(false);
        database = new HeldDatabase(this, commitLogCount);
        setZKDatabase(database);
        initConfigInZKDatabase();
    }

    /** Holds a thread that wants to end the process, until the ensemble does so. */
    void exit() {
        gates.await("exit", "");
    }

    void accept(Socket socket) {
        backlog.add(Optional.of(socket));
    }

    @Override
    public void setCurrentEpoch(long epoch) throws IOException {
        if (follower != null) {
            gates.pass("newLeader", "epoch");
        }
        super.setCurrentEpoch(epoch);
    }

    @Override
    public void setAcceptedEpoch(long epoch) throws IOException {
        if (failsToWriteEpoch) {
            failsToWriteEpoch = false;
            throw new IOException("The disk fails");
        }
        super.setAcceptedEpoch(epoch);
    }

    @Override
    protected Election createElectionAlgorithm(int algorithm) {
        election = new HeldElection(this, new HeldElection.Outbox(this, notifications));
        election.start();
        return election;
    }

    /** The server's own thread applies transactions only while it synchronises, which is a part of that step. */
    private boolean mayApply(Request request) {
        return currentThread() == this || gates.await("apply", Status.decimal(request.zxid));
    }

    @Override
    protected Follower makeFollower(FileTxnSnapLog files) throws IOException {
        var processors = new FollowerZooKeeperServer(files, this, database) {
            @Override
            public ProcessTxnResult processTxn(Request request) {
                return mayApply(request) ? super.processTxn(request) : new ProcessTxnResult();
            }

            @Override
            public File takeSnapshot(boolean sync) throws IOException {
                if (currentThread() == Server.this) {
                    gates.pass("newLeader", "snapshot");
                }
                return super.takeSnapshot(sync);
            }
        };
        return new Follower(this, processors) {
            private boolean hasAcknowledged;

            @Override
            protected void connectToLeader(MultipleAddresses address, String host) throws IOException {
                gates.pass("connect", "");
                super.connectToLeader(address, host);
            }

            @Override
            protected Socket createSocket() {
                return connection.atLearner;
            }

            @Override
            void writePacket(QuorumPacket packet, boolean flush) throws IOException {
                if (!hasAcknowledged && packet != null && packet.getType() == Leader.ACK) {
                    hasAcknowledged = true;
                    gates.pass("newLeader", "acknowledge");
                }
                super.writePacket(packet, flush);
            }

            @Override
            public void shutdown() {
                isLeaving = true;
                super.shutdown();
            }
        };
    }

    @Override
    protected Leader makeLeader(FileTxnSnapLog files) throws IOException {
        ServerSocket listener = listen();
        var processors = new LeaderZooKeeperServer(files, this, database) {
            @Override
            public ProcessTxnResult processTxn(Request request) {
                return mayApply(request) ? super.processTxn(request) : new ProcessTxnResult();
            }
        };
        return new Leader(this, processors) {
            @Override
            Optional<ServerSocket> createServerSocket(InetSocketAddress address, boolean isUnified, boolean hasTls) {
                return Optional.of(listener);
            }

            @Override
            public void waitForEpochAck(long from, StateSummary summary) throws IOException, InterruptedException {
                super.waitForEpochAck(from, summary);
                if (currentThread() instanceof LearnerHandler handler) {
                    if (((Connection.End) handler.getSocket()).hasNoticedBreak) {
                        throw new SocketException("closed");
                    }
                    gates.pass("handler" + from, "synchronise");
                }
            }

            @Override
            void shutdown(String reason) {
                isLeaving = true;
                super.shutdown(reason);
            }
        };
    }

    private ServerSocket listen() throws IOException {
        BlockingQueue<Optional<Socket>> sockets = new LinkedBlockingQueue<>();
        backlog = sockets;
        return new ServerSocket() {
            @Override
            public Socket accept() throws IOException {
                try {
                    return sockets.take().orElseThrow();
                } catch (InterruptedException | NoSuchElementException error) {
                    throw new SocketException("closed");
                }
            }

            @Override
            public void close() {
                sockets.add(Optional.empty());
            }
        };
    }
}
