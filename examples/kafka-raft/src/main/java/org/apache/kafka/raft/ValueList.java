package org.apache.kafka.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.SnapshotReader;

/** The state machine, in place of the controller: a list of numbers, to which each record appends one. */
final class ValueList implements RaftClient.Listener<String> {
    private final Runnable beforeCommit;
    private List<Integer> values = List.of();
    private Optional<OffsetAndEpoch> applied = Optional.empty();
    private LeaderAndEpoch leader = LeaderAndEpoch.UNKNOWN;

    ValueList(Runnable beforeCommit) {
        this.beforeCommit = beforeCommit;
    }

    /** A list that was returned never changes. */
    List<Integer> values() {
        return values;
    }

    /** The end of what has been applied, which is the id of a snapshot of it. */
    Optional<OffsetAndEpoch> applied() {
        return applied;
    }

    /** Kafka tells a new leader's state machine only once that has applied all records of earlier epochs. */
    LeaderAndEpoch leader() {
        return leader;
    }

    @Override
    public void handleCommit(BatchReader<String> reader) {
        beforeCommit.run();
        var next = new ArrayList<>(values);
        try (reader) {
            while (reader.hasNext()) {
                Batch<String> batch = reader.next();
                batch.forEach(text -> next.add(Integer.valueOf(text)));
                applied = Optional.of(new OffsetAndEpoch(batch.lastOffset() + 1, batch.epoch()));
            }
        }
        values = next;
    }

    @Override
    public void handleLoadSnapshot(SnapshotReader<String> reader) {
        var next = new ArrayList<Integer>();
        try (reader) {
            reader.forEachRemaining(batch -> batch.forEach(text -> next.add(Integer.valueOf(text))));
            applied = Optional.of(reader.snapshotId());
        }
        values = next;
    }

    @Override
    public void handleLoadBootstrap(SnapshotReader<String> reader) {
        reader.close();
    }

    @Override
    public void handleLeaderChange(LeaderAndEpoch leader) {
        this.leader = leader;
    }
}
