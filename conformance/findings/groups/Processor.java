import java.io.*;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/**
 * One instance of an exactly-once application with Kafka's own clients: `Processor BOOTSTRAP NAME HAS_LISTENER`.
 * It does one step for each line of input, and prints one line about it.
 */
public class Processor implements ConsumerRebalanceListener {
  public static void main(String[] args) {
    var out = System.out;
    // Kafka's own logging would mix with these lines.
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    Map<String, Object> settings = Map.of(
        "bootstrap.servers", args[0], "transactional.id", args[1], "group.id", "app", "group.protocol", "consumer",
        "enable.auto.commit", false, "auto.offset.reset", "earliest", "isolation.level", "read_committed");
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    producer.initTransactions();
    if (Boolean.parseBoolean(args[2])) consumer.subscribe(List.of("input"), new Processor());
    else consumer.subscribe(List.of("input"));

    ConsumerRecords<String, String> records = ConsumerRecords.empty();
    for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
      out.println(switch (input.nextLine()) {
        case "write" -> write(producer);
        case "poll" -> (records = consumer.poll(Duration.ofSeconds(120))).count() + " record, " + consumer.groupMetadata();
        case "process" -> process(producer, consumer, records) + ", " + consumer.groupMetadata();
        default -> outputs(settings);
      });
    }
    System.exit(0);
  }

  static String write(Producer<String, String> producer) {
    producer.beginTransaction();
    producer.send(new ProducerRecord<>("input", "order-1"));
    producer.commitTransaction();
    return "order-1";
  }

  static String process(Producer<String, String> producer, Consumer<?, ?> consumer, ConsumerRecords<String, String> records) {
    producer.beginTransaction();
    try {
      for (var record : records) producer.send(new ProducerRecord<>("output", record.value()));
      producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
      producer.commitTransaction();
      return "committed";
    } catch (CommitFailedException fenced) {
      producer.abortTransaction();
      return "aborted";
    }
  }

  static String outputs(Map<String, Object> settings) {
    List<String> values = new ArrayList<>();
    try (var reader = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      reader.assign(List.of(new TopicPartition("output", 0)));
      for (int polls = 0; polls < 5; polls++) reader.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
    }
    return String.join(" ", values);
  }

  public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

  public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
}
