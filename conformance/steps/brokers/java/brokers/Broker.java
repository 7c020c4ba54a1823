package brokers;

import java.io.File;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import kafka.server.ConfigHandler;
import kafka.server.KafkaConfig;
import kafka.server.ReplicaFetcherManager;
import kafka.server.ReplicaFetcherThread;
import kafka.server.ReplicaManager;
import kafka.server.TopicConfigHandler;
import kafka.server.metadata.BrokerMetadataPublisher;
import kafka.server.metadata.DynamicConfigPublisher;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.server.DelayedActionQueue;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.config.ConfigType;
import org.apache.kafka.server.fault.FaultHandler;
import org.apache.kafka.server.network.BrokerEndPoint;
import org.apache.kafka.server.purgatory.DelayedOperation;
import org.apache.kafka.server.purgatory.DelayedOperationPurgatory;
import org.apache.kafka.server.quota.QuotaFactory;
import org.apache.kafka.server.quota.ReplicationQuotaManager;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import scala.Option;

/**
 * One process of a broker: Kafka's ReplicaManager, LogManager and metadata publisher, without threads. Tasks that Kafka
 * schedules for now run at the end of a call. Delayed and periodic ones run only if a call stands for them.
 */
final class Broker {
    private static final Metrics METRICS = new Metrics();
    private static final BrokerTopicStats STATS = new BrokerTopicStats();
    /** They have threads, and limit nothing. So all brokers share one set that is shut down. */
    static QuotaFactory.QuotaManagers quotas;

    final int id;
    final KafkaConfig config;
    final KRaftMetadataCache metadata;
    final LogManager logs;
    final ReplicaManager replicas;
    final Fetchers fetchers = new Fetchers(this);
    final IsrRequests isrRequests;
    /** What the last clean shutdown has left on disk. */
    final long previousEpoch;

    final DirectoryReports directories = new DirectoryReports(this);
    long epoch = -1;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final BrokerMetadataPublisher publisher;
    private final Placement placement;

    Broker(KafkaConfig config, Placement placement, Time time, Faults faults) {
        this.config = config;
        this.placement = placement;
        id = config.nodeId();
        if (quotas == null) {
            quotas = QuotaFactory.instantiate(config, METRICS, time, "", "broker");
            quotas.shutdown();
        }
        metadata = new KRaftMetadataCache(id, () -> KRaftVersion.KRAFT_VERSION_0);
        isrRequests = new IsrRequests(this, tasks);
        Scheduler scheduler = newScheduler();
        var failures = new LogDirFailureChannel(config.logDirs().size());
        logs = kafka.log.LogManager.apply(config, Set.of(), metadata, scheduler, time, STATS, failures);
        previousEpoch = logs.readBrokerEpochFromCleanShutdownFiles().orElse(-1);
        replicas = newReplicaManager(time, scheduler, failures);
        publisher = newPublisher(faults);
    }

    void publish(MetadataLog.Update update) throws ReflectiveOperationException {
        placement.chooseDirectories(logs, id, update.image().topics());
        publisher.onMetadataUpdate(update.delta(), update.image(), null);
        directories.dropOutdated();
    }

    void finishCall() {
        replicas.tryCompleteActions();
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /** The model has one file for all directories, so a replica that is gone leaves no entry once any other is written. */
    void checkpointHighWatermarks() {
        if (logs.allLogs().stream()
                .anyMatch(log -> replicas.localLog(log.topicPartition()).isDefined())) {
            for (File folder : logs.liveLogDirs()) {
                replicas.highWatermarkCheckpoints()
                        .apply(folder.getAbsolutePath())
                        .write(Map.of());
            }
        }
        replicas.checkpointHighWatermarks();
    }

    void shutDown() throws Exception {
        checkpointHighWatermarks();
        replicas.shutdown(true);
        try {
            logs.shutdown(epoch);
        } catch (ClosedChannelException error) {
            // Its last act is to release all locks, also that of a failed directory. BrokerServer only logs this.
            if (directories.failed.isEmpty()) {
                throw error;
            }
            releaseLocks();
        }
    }

    /** Closes the files, and writes nothing. */
    void crash() throws IOException {
        replicas.shutdown(false);
        logs.allLogs().forEach(UnifiedLog::closeQuietly);
        releaseLocks();
    }

    /** The operating system does this when a process ends. */
    private void releaseLocks() throws IOException {
        for (var lock : logs.dirLocks()) {
            if (lock.file().exists()) {
                lock.destroy();
            }
        }
    }

    private Scheduler newScheduler() {
        Object future = Stubs.of(ScheduledFuture.class, Map.of("cancel", arguments -> true));
        return Stubs.of(Scheduler.class, Map.of("schedule", arguments -> {
            long delayMs = (long) arguments[2];
            long periodMs = (long) arguments[3];
            if (delayMs == 0 && periodMs < 0) {
                tasks.add((Runnable) arguments[1]);
            }
            return future;
        }));
    }

    private ReplicaManager newReplicaManager(Time time, Scheduler scheduler, LogDirFailureChannel failures) {
        return new ReplicaManager(
                config,
                METRICS,
                time,
                scheduler,
                logs,
                Option.empty(),
                quotas,
                metadata,
                failures,
                isrRequests.asManager(),
                STATS,
                newPurgatory(),
                newPurgatory(),
                newPurgatory(),
                newPurgatory(),
                newPurgatory(),
                newPurgatory(),
                () -> epoch,
                Option.empty(),
                directories,
                new DelayedActionQueue()) {
            @Override
            public void startup() {}

            @Override
            public ReplicaFetcherManager createReplicaFetcherManager(
                    Metrics metrics, Time clock, ReplicationQuotaManager quota) {
                return new ReplicaFetcherManager(
                        config(), this, metrics, clock, quota, metadata::metadataVersion, () -> epoch) {
                    @Override
                    public ReplicaFetcherThread createFetcherThread(int index, BrokerEndPoint leader) {
                        return fetchers.newThread(leader, failedPartitions());
                    }
                };
            }
        };
    }

    /** Nothing in it ever times out. */
    private <T extends DelayedOperation> Option<DelayedOperationPurgatory<T>> newPurgatory() {
        Timer timer = Stubs.of(Timer.class, Map.of("size", arguments -> 0));
        return Option.apply(new DelayedOperationPurgatory<T>("comparison", timer, id, 1000, false, false));
    }

    /** It has no coordinators and no publishers of quotas or credentials. It reports each as a fault, and goes on. */
    private BrokerMetadataPublisher newPublisher(Faults faults) {
        FaultHandler unlessAbsent = (message, cause) -> {
            boolean isAbsent = cause instanceof NullPointerException
                    && String.valueOf(cause.getMessage()).matches(".*(Coordinator|QuotaPublisher)\" is null");
            return isAbsent ? null : faults.handleFault(message, cause);
        };
        var handlers = new scala.collection.immutable.Map.Map1<ConfigType, ConfigHandler>(
                ConfigType.TOPIC, new TopicConfigHandler(replicas, config, quotas));
        var configs = new DynamicConfigPublisher(config, faults, handlers, "broker");
        return new BrokerMetadataPublisher(
                config,
                metadata,
                logs,
                replicas,
                null,
                null,
                null,
                null,
                configs,
                null,
                null,
                null,
                null,
                null,
                unlessAbsent,
                unlessAbsent);
    }
}
