package org.apache.kafka.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/**
 * Makes the same random calls on the adapter's log and on Kafka's own, and compares all results and exceptions. The
 * arguments are an empty folder and the number of runs. It prints how often each call had each outcome.
 *
 * <p>Each batch fills a segment of Kafka's log, so that a read returns one batch, and a snapshot can delete any prefix.
 * Only the active segment is never deleted, so no call asks for that.
 */
public final class LogComparison {
    private static final int CALLS_PER_RUN = 40;
    private static final int RECORDS_PER_BATCH = 2;
    private static final Map<String, Integer> OUTCOMES = new TreeMap<>();

    private final Path folder;
    private final KafkaScheduler scheduler;
    private final Random random;
    private final MemoryLog ours = new MemoryLog();
    private final List<String> calls = new ArrayList<>();
    private RaftLog theirs;
    private int epoch = 1;

    private LogComparison(Path folder, KafkaScheduler scheduler, int seed) throws IOException {
        this.folder = Files.createDirectories(folder.resolve(seed + "/" + Topic.CLUSTER_METADATA_TOPIC_PARTITION));
        this.scheduler = scheduler;
        random = new Random(seed * 1_000_003L);
        ours.setBatchesPerFetch(1);
        theirs = openKafkaLog();
    }

    public static void main(String[] args) throws Exception {
        var scheduler = new KafkaScheduler(1);
        scheduler.startup();
        for (int seed = 0; seed < Integer.parseInt(args[1]); seed++) {
            new LogComparison(Path.of(args[0]), scheduler, seed).run(seed % 2 == 0);
        }
        OUTCOMES.forEach((outcome, count) -> System.out.println(outcome + ": " + count));
    }

    private RaftLog openKafkaLog() throws IOException {
        var settings = Map.of(
                MetadataLogConfig.INTERNAL_METADATA_LOG_SEGMENT_BYTES_CONFIG,
                batch(0, 0).sizeInBytes());
        var config = new MetadataLogConfig(new AbstractConfig(MetadataLogConfig.CONFIG_DEF, settings, false));
        var partition = Topic.CLUSTER_METADATA_TOPIC_PARTITION;
        return KafkaRaftLog.createLog(
                partition, Uuid.METADATA_TOPIC_ID, folder.toFile(), new ManualClock(), scheduler, config, 1);
    }

    private void run(boolean isFormatted) throws Exception {
        if (isFormatted) {
            installSnapshot(new OffsetAndEpoch(0, 0));
        }
        for (int call = 0; call < CALLS_PER_RUN; call++) {
            change();
            compareReads();
        }
        theirs.close();
    }

    private void change() throws Exception {
        long end = ours.endOffset().offset();
        long offset = random.nextLong(end + 2);
        long batchEnd = offset - offset % RECORDS_PER_BATCH;
        int someEpoch = random.nextInt(epoch + 1);
        epoch += random.nextInt(4) == 0 ? random.nextInt(1, 3) : 0;
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> call("appendAsLeader", end, log -> log.appendAsLeader(batch(end, epoch), epoch));
            case 3, 4 -> call("appendAsFollower", end, log -> log.appendAsFollower(batch(end, epoch), epoch));
            case 5 -> call("append a later epoch", end, log -> log.appendAsFollower(batch(end, epoch + 1), epoch));
            case 6, 7 -> raiseHighWatermark(batchEnd);
            case 8 -> {
                var diverging = new OffsetAndEpoch(batchEnd, someEpoch);
                call("truncateToEndOffset", diverging, log -> log.truncateToEndOffset(diverging));
            }
            case 9 -> createSnapshot(new OffsetAndEpoch(offset, someEpoch));
            case 10 -> {
                long committed = ours.highWatermark().offset();
                ours.batches().stream()
                        .filter(batch -> batch.endOffset() == committed)
                        .findFirst()
                        .ifPresent(batch -> createSnapshot(new OffsetAndEpoch(committed, batch.epoch())));
            }
            case 11 -> ours.latestSnapshotId().filter(id -> id.offset() < end).ifPresent(this::deleteBefore);
            case 12 -> {
                // The leader's snapshot is after the log, or it replaces a part of the log that has diverged.
                long snapshotEnd = Math.max(batchEnd, ours.highWatermark().offset()) + RECORDS_PER_BATCH;
                epoch += snapshotEnd > end ? 0 : 1;
                installSnapshot(new OffsetAndEpoch(snapshotEnd, epoch));
            }
            default -> restart();
        }
    }

    private void raiseHighWatermark(long offset) {
        var raised = new LogOffsetMetadata(Math.max(offset, ours.highWatermark().offset()));
        call("updateHighWatermark", raised, log -> {
            log.updateHighWatermark(raised);
            return log.highWatermark().offset();
        });
    }

    private void createSnapshot(OffsetAndEpoch id) {
        call("createNewSnapshot", id, log -> log.createNewSnapshot(id).map(LogComparison::freeze));
    }

    /** The client does not read the result of this call. */
    private void deleteBefore(OffsetAndEpoch id) {
        call("deleteBeforeSnapshot", id, log -> {
            log.deleteBeforeSnapshot(id);
            return log.startOffset();
        });
    }

    private void installSnapshot(OffsetAndEpoch id) {
        call("truncateToLatestSnapshot", id, log -> {
            log.createNewSnapshotUnchecked(id).ifPresent(LogComparison::freeze);
            return log.truncateToLatestSnapshot();
        });
    }

    private void restart() throws Exception {
        calls.add("restart");
        OUTCOMES.merge("restart returns", 1, Integer::sum);
        // Kafka writes its file of leader epochs in the scheduler's thread.
        scheduler.scheduleOnce("wait", () -> {}).get();
        theirs.close();
        theirs = openKafkaLog();
        ours.reopen();
    }

    private void compareReads() {
        compare("startOffset", RaftLog::startOffset);
        compare("endOffset", log -> log.endOffset().offset());
        compare("highWatermark", log -> log.highWatermark().offset());
        compare("lastFetchedEpoch", RaftLog::lastFetchedEpoch);
        compare("earliestSnapshotId", RaftLog::earliestSnapshotId);
        compare("latestSnapshotId", RaftLog::latestSnapshotId);
        for (int asked = 0; asked <= epoch + 1; asked++) {
            int askedEpoch = asked;
            compare("endOffsetForEpoch " + asked, log -> log.endOffsetForEpoch(askedEpoch));
        }
        for (long at = 0; at <= ours.endOffset().offset() + 1; at += RECORDS_PER_BATCH) {
            long offset = at;
            for (Isolation isolation : Isolation.values()) {
                compare("read " + offset + " " + isolation, log -> describe(log.read(offset, isolation, 1000)));
            }
        }
    }

    private void call(String name, Object argument, Function<RaftLog, Object> action) {
        calls.add(name + " " + argument);
        boolean hasThrown = compare(name, action).startsWith("throws");
        OUTCOMES.merge(name + (hasThrown ? " throws" : " returns"), 1, Integer::sum);
    }

    private String compare(String name, Function<RaftLog, Object> action) {
        String expected = outcome(theirs, action);
        String found = outcome(ours, action);
        if (!found.equals(expected)) {
            throw new AssertionError(name + ": Kafka's log " + expected + ", but ours " + found + ", after " + calls);
        }
        return found;
    }

    private static String outcome(RaftLog log, Function<RaftLog, Object> action) {
        try {
            return "returns " + action.apply(log);
        } catch (RuntimeException e) {
            return "throws " + e.getClass().getSimpleName();
        }
    }

    private static String describe(LogFetchInfo info) {
        var batches = new ArrayList<String>();
        info.records.batches().forEach(batch -> batches.add(batch.baseOffset() + "/" + batch.partitionLeaderEpoch()));
        return info.startOffsetMetadata.offset() + " " + batches;
    }

    private static boolean freeze(RawSnapshotWriter writer) {
        try (writer) {
            writer.append(batch(0, 0));
            writer.freeze();
            return writer.isFrozen();
        }
    }

    private static MemoryRecords batch(long baseOffset, int epoch) {
        var record = new SimpleRecord(1, new byte[1]);
        return MemoryRecords.withRecords(baseOffset, Compression.NONE, epoch, record, record);
    }
}
