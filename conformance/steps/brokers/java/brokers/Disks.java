package brokers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.utils.Utils;

/** The log directories of all brokers, as folders that outlive their processes. */
final class Disks {
    /** Parsing a configuration takes longer than many steps. */
    private static final Map<Map<String, String>, KafkaConfig> CONFIGS = new HashMap<>();

    private final Path root;
    private final int directoriesPerBroker;
    private final boolean hasSegmentPerRecord;
    private final Map<Integer, Integer> replacements = new HashMap<>();
    private final Map<Integer, Integer> initialReplicas = new HashMap<>();
    private final Map<Integer, Placement> placements = new HashMap<>();

    Disks(Path root, int directoriesPerBroker, boolean hasSegmentPerRecord) throws IOException {
        this.root = root;
        this.directoriesPerBroker = directoriesPerBroker;
        this.hasSegmentPerRecord = hasSegmentPerRecord;
        Utils.delete(root.toFile());
    }

    List<Uuid> directoryIds(int broker) {
        long first = replacements.getOrDefault(broker, 0) * 1000L;
        return IntStream.range(0, directoriesPerBroker)
                .mapToObj(index -> new Uuid(broker, first + index))
                .toList();
    }

    /** Spreads the replicas of the start over a broker's directories. */
    Uuid takeNextDirectory(int broker) {
        return directoryIds(broker).get((initialReplicas.merge(broker, 1, Integer::sum) - 1) % directoriesPerBroker);
    }

    Placement placementOf(int broker) {
        return placements.computeIfAbsent(broker, id -> new Placement());
    }

    /** Formats the directories that are new, and returns the configuration of a broker on them. */
    KafkaConfig prepare(int broker) throws IOException {
        var folders = new ArrayList<String>();
        for (Uuid id : directoryIds(broker)) {
            Path folder = Files.createDirectories(folderOf(broker).resolve("disk" + folders.size()));
            String properties = "version=1\ncluster.id=%s\nnode.id=%d\ndirectory.id=%s\n";
            Files.writeString(
                    folder.resolve("meta.properties"), properties.formatted(ActiveController.CLUSTER_ID, broker, id));
            folders.add(folder.toString());
        }
        // KafkaConfig demands addresses. Nothing binds or connects to them.
        Map<String, String> settings = Map.ofEntries(
                Map.entry("process.roles", "broker"),
                Map.entry("node.id", Integer.toString(broker)),
                Map.entry("listeners", BrokerRequests.LISTENER + "://localhost:0"),
                Map.entry("controller.listener.names", "CONTROLLER"),
                Map.entry("controller.quorum.voters", ActiveController.NODE_ID + "@localhost:0"),
                Map.entry("log.dirs", String.join(",", folders)),
                Map.entry("metadata.log.dir", root.resolve("unused").toString()),
                Map.entry("log.cleaner.enable", "false"),
                Map.entry("log.index.size.max.bytes", "240"),
                Map.entry("log.retention.ms", "-1"),
                Map.entry("log.roll.ms", Long.toString(hasSegmentPerRecord ? 1 : Long.MAX_VALUE)),
                Map.entry("num.recovery.threads.per.data.dir", "1"),
                Map.entry("replica.fetch.backoff.ms", "0"),
                Map.entry("replica.selector.class", LongestFollower.class.getName()));
        return CONFIGS.computeIfAbsent(settings, given -> new KafkaConfig(given, false));
    }

    void replace(int broker) throws IOException {
        Utils.delete(folderOf(broker).toFile());
        replacements.merge(broker, 1, Integer::sum);
    }

    /** Cuts the last batch from each log of a stopped broker. Kafka's recovery does the rest. */
    void loseTails(int broker) throws IOException {
        Map<Path, List<Path>> logs;
        try (Stream<Path> files = Files.walk(folderOf(broker))) {
            logs = files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .collect(Collectors.groupingBy(Path::getParent));
        }
        for (List<Path> segments : logs.values()) {
            loseTail(segments);
        }
    }

    /** Empty segments after the last batch go with it. They would keep the log end where it was. */
    private static void loseTail(List<Path> segments) throws IOException {
        int last = segments.size() - 1;
        while (last > 0 && Files.size(segments.get(last)) == 0) {
            Files.delete(segments.get(last--));
        }
        try (FileRecords records = FileRecords.open(segments.get(last).toFile())) {
            int lastPosition = 0;
            for (var batch : records.batches()) {
                lastPosition = batch.position();
            }
            records.truncateTo(lastPosition);
        }
    }

    private Path folderOf(int broker) {
        return root.resolve("broker" + broker);
    }
}
