package org.apache.kafka.raft;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.internals.StringSerde;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;

/** A node's metadata directory. */
final class Disk {
    final MemoryLog log = new MemoryLog();
    final MemoryStore store = new MemoryStore(log::finishFlush);

    boolean hasSnapshot() {
        return log.latestSnapshotId().isPresent();
    }

    /** Writes the first voters, as {@code kafka-storage.sh format --initial-controllers} does. */
    void format(List<Integer> voterIds, Time clock) {
        var voters = new HashMap<Integer, VoterSet.VoterNode>();
        for (int id : voterIds) {
            var key = ReplicaKey.of(id, Addresses.directoryId(id));
            voters.put(id, VoterSet.VoterNode.of(key, Addresses.endpoints(id), RaftNode.KRAFT_VERSIONS));
        }
        var builder = new RecordsSnapshotWriter.Builder()
                .setRawSnapshotWriter(log.createNewSnapshotUnchecked(Snapshots.BOOTSTRAP_SNAPSHOT_ID)
                        .orElseThrow())
                .setTime(clock)
                .setMemoryPool(new SmallBuffers())
                .setKraftVersion(KRaftVersion.KRAFT_VERSION_1)
                .setVoterSet(Optional.of(VoterSet.fromMap(voters)));
        try (var writer = builder.build(new StringSerde())) {
            writer.freeze();
        }
    }
}
