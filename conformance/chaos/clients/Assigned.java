import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** A consumer with assigned partitions and automatic commits. */
class Assigned {
  public static void main(String[] args) {
    Map<String, Object> settings = Map.of("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"), "group.id", "billing",
        "auto.offset.reset", "earliest", "auto.commit.interval.ms", 200);
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.assign(List.of(new TopicPartition("orders", 0), new TopicPartition("orders", 1), new TopicPartition("orders", 2)));
    while (true)
      for (var record : consumer.poll(Duration.ofMillis(200))) System.out.println("{\"quorate\":\"processed\",\"id\":\"" + record.key() + "\"}");
  }
}
