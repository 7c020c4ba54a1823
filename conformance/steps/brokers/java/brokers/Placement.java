package brokers;

import java.io.File;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.TopicsImage;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.storage.internals.log.LogManager;

/**
 * Keeps each partition of one broker in a log directory of its own, as the model does, also when its replica is created
 * again. Kafka would take the directory with the fewest logs, unless an administrator has asked for one.
 */
final class Placement {
    private final Map<TopicPartition, String> homes = new HashMap<>();

    /** Call it before the broker applies this metadata. */
    void chooseDirectories(LogManager logs, int broker, TopicsImage topics) throws ReflectiveOperationException {
        var partitions = new ArrayList<TopicPartition>();
        for (TopicImage topic : topics.topicsById().values()) {
            topic.partitions().forEach((index, registration) -> {
                if (Replicas.contains(registration.replicas, broker)) {
                    var partition = new TopicPartition(topic.name(), index);
                    partitions.add(partition);
                    logs.directoryPath(registration.directory(broker)).ifPresent(path -> homes.put(partition, path));
                }
            });
        }
        logs.allLogs().forEach(log -> homes.put(log.topicPartition(), log.parentDir()));
        Map<TopicPartition, String> preferred = preferredDirectories(logs);
        preferred.clear();
        partitions.forEach(partition -> preferred.put(partition, choose(logs, partition, preferred)));
    }

    private String choose(LogManager logs, TopicPartition partition, Map<TopicPartition, String> chosen) {
        String home = homes.get(partition);
        if (home != null && logs.isLogDirOnline(home)) {
            return home;
        }
        return logs.liveLogDirs().stream()
                .map(File::getAbsolutePath)
                .filter(path -> !homes.containsValue(path) && !chosen.containsValue(path))
                .findFirst()
                .orElse(logs.liveLogDirs().iterator().next().getAbsolutePath());
    }

    /** LogManager.maybeUpdatePreferredLogDir ignores a directory that still has the log of the deleted topic. */
    @SuppressWarnings("unchecked")
    private static Map<TopicPartition, String> preferredDirectories(LogManager logs)
            throws ReflectiveOperationException {
        Field field = LogManager.class.getDeclaredField("preferredLogDirs");
        field.setAccessible(true);
        return (Map<TopicPartition, String>) field.get(logs);
    }
}
