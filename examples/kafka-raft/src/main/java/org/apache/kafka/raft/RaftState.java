package org.apache.kafka.raft;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.server.common.OffsetAndEpoch;

/**
 * The field {@code raft} of a status. Each record is an entry. Entries count from 1 and offsets from 0, so an end offset
 * is the index of the last entry.
 */
record RaftState(
        int votedFor,
        long snapshotIndex,
        int snapshotTerm,
        List<Integer> terms,
        long storedIndex,
        long commitIndex,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<Integer, Long> matchIndex) {

    static RaftState of(QuorumState quorum, MemoryLog log) {
        var terms = new ArrayList<Integer>();
        for (var batch : log.batches()) {
            terms.addAll(Collections.nCopies((int) (batch.endOffset() - batch.baseOffset()), batch.epoch()));
        }
        return new RaftState(
                quorum.votedKey().map(ReplicaKey::id).orElse(0),
                log.startOffset(),
                log.earliestSnapshotId().map(OffsetAndEpoch::epoch).orElse(0),
                terms,
                log.flushedOffset(),
                log.highWatermark().offset(),
                quorum.maybeLeaderState().map(RaftState::fetchOffsets).orElse(Map.of()));
    }

    private static Map<Integer, Long> fetchOffsets(LeaderState<?> leader) {
        var offsets = new TreeMap<Integer, Long>();
        leader.voterStates().forEach((id, voter) -> voter.endOffset().ifPresent(end -> offsets.put(id, end.offset())));
        return offsets;
    }
}
