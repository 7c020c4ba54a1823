package org.apache.kafka.raft;

import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.server.common.KRaftVersion;

/** The file {@code quorum-state}. Kafka syncs it at each write, so it survives a power loss. */
final class MemoryStore implements QuorumStateStore {
    private final Runnable beforeWrite;
    private Optional<ElectionState> stored = Optional.empty();

    MemoryStore(Runnable beforeWrite) {
        this.beforeWrite = beforeWrite;
    }

    @Override
    public Optional<ElectionState> readElectionState() {
        return stored;
    }

    /** Keeps only what the file's format has in that version. */
    @Override
    public void writeElectionState(ElectionState state, KRaftVersion version) {
        beforeWrite.run();
        stored = Optional.of(ElectionState.fromQuorumStateData(state.toQuorumStateData(version.quorumStateVersion())));
    }

    @Override
    public Path path() {
        return Path.of("quorum-state");
    }

    @Override
    public void clear() {
        stored = Optional.empty();
    }
}
