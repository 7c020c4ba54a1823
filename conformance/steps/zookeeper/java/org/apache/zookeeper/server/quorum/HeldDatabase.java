package org.apache.zookeeper.server.quorum;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.jute.OutputArchive;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.TxnLog.TxnIterator;

/** ZooKeeper's database, on real files. A thread waits at a gate before it writes to the log or sends the tree. */
final class HeldDatabase extends ZKDatabase {
    private final Server server;
    private volatile boolean isWritingForNewLeader;
    /** Null once the files have changed. */
    private volatile List<Long> log;

    HeldDatabase(Server server, int commitLogCount) {
        super(server.getTxnFactory());
        this.server = server;
        this.commitLogCount = commitLogCount;
    }

    @Override
    public boolean append(Request request) throws IOException {
        if (Thread.currentThread() != server) {
            server.gates.pass("log", Status.decimal(request.zxid));
        } else if (!isWritingForNewLeader) {
            isWritingForNewLeader = true;
            server.gates.pass("newLeader", "log");
        }
        return super.append(request);
    }

    @Override
    public void commit() throws IOException {
        super.commit();
        isWritingForNewLeader = false;
        log = null;
    }

    /** ZooKeeper throws at a gap before it has flushed what it has appended. In the model that is on disk at once. */
    void flushInterruptedWrite() throws IOException {
        if (isWritingForNewLeader && server.gates.find("newLeader").isEmpty()) {
            commit();
        }
    }

    @Override
    public boolean truncateLog(long zxid) throws IOException {
        log = null;
        return super.truncateLog(zxid);
    }

    /** A running server would try to load a log with a gap again and again. Here its process ends. */
    @Override
    public long loadDataBase() throws IOException {
        try {
            return super.loadDataBase();
        } catch (IllegalStateException gap) {
            if (Thread.currentThread() == server) {
                server.exit();
            }
            throw gap;
        }
    }

    @Override
    public void serializeSnapshot(OutputArchive archive) throws IOException, InterruptedException {
        server.gates.pass("handler" + ((LearnerHandler) Thread.currentThread()).getSid(), "sendSnapshot");
        super.serializeSnapshot(archive);
    }

    /** The zxids in all log files. One that a truncation has left can be there twice. */
    List<Long> readLog() throws IOException {
        if (log == null) {
            var zxids = new ArrayList<Long>();
            try (TxnIterator entries = snapLog.readTxnLog(0)) {
                for (boolean hasMore = entries.getHeader() != null; hasMore; hasMore = entries.next()) {
                    zxids.add(Status.decimal(entries.getHeader().getZxid()));
                }
            }
            log = zxids.stream().distinct().toList();
        }
        return log;
    }
}
