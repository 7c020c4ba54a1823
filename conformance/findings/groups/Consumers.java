import java.time.Duration;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Runs Kafka's own consumers. Each line of input is `NAME start TOPICS KEY=VALUE...`, or `NAME set FLAG` or `NAME clear FLAG`.
 * A consumer waits at `poll`, `assigned`, `empty` (an assigned callback without partitions) or `revoked` while that flag is set.
 * The flag `close` ends it. It prints what it sees.
 */
public class Consumers implements ConsumerRebalanceListener {
  static final Set<String> flags = ConcurrentHashMap.newKeySet();
  String name;

  public static void main(String[] unused) {
    for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
      String[] words = input.nextLine().split(" ");
      if (words[1].equals("set")) flags.add(words[0] + words[2]);
      else if (words[1].equals("clear")) flags.remove(words[0] + words[2]);
      else new Thread(() -> new Consumers().run(words)).start();
    }
    System.exit(0);
  }

  void run(String[] words) {
    name = words[0];
    Properties settings = new Properties();
    for (String pair : Arrays.copyOfRange(words, 3, words.length)) settings.put(pair.split("=")[0], pair.split("=")[1]);
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(words[2].split(",")), this);
      while (!flags.contains(name + "close")) {
        waitAt("poll");
        consumer.poll(Duration.ofMillis(100));
      }
    } catch (RuntimeException error) {
      say("failed", List.of(error.getClass().getSimpleName()));
    }
    say("closed", List.of());
  }

  public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
    say("assigned", partitions);
    waitAt(partitions.isEmpty() ? "empty" : "assigned");
  }

  public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
    waitAt("revoked");
    say("revoked", partitions);
  }

  public void onPartitionsLost(Collection<TopicPartition> partitions) {
    say("lost", partitions);
  }

  void waitAt(String flag) {
    if (flags.contains(name + flag)) say("waits", List.of(flag));
    while (flags.contains(name + flag) && !flags.contains(name + "close")) java.util.concurrent.locks.LockSupport.parkNanos(20_000_000);
  }

  void say(String event, Collection<?> about) {
    System.out.println("> " + name + " " + event + about.stream().map(one -> " " + one).sorted().collect(Collectors.joining()));
  }
}
