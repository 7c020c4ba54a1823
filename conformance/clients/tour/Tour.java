import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

class Tour {
  static Map<String, Object> with(Map<String, String> own) {
    var settings = new HashMap<String, Object>(own);
    settings.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
    return settings;
  }

  static void send(Producer<String, String> producer, String value) throws Exception {
    System.out.println("produce " + value);
    System.out.println("ok " + producer.send(new ProducerRecord<>("orders", value)).get().offset());
  }

  public static void main(String[] args) throws Exception {
    var text = new StringSerializer();
    var plain = new KafkaProducer<>(with(Map.of()), text, text);
    var transactional = new KafkaProducer<>(with(Map.of("transactional.id", "tour")), text, text);
    for (var number = 0; number < 5; number++) send(plain, "r" + number);
    transactional.initTransactions();
    for (var number = 0; number < 3; number++) {
      transactional.beginTransaction();
      System.out.println("begin");
      send(transactional, "t" + number);
      System.out.println(number == 1 ? "abort" : "commit");
      if (number == 1) transactional.abortTransaction();
      else transactional.commitTransaction();
      System.out.println("ok");
    }
    send(plain, "last");

    var settings = Map.of("group.id", "tour", "auto.offset.reset", "earliest", "isolation.level", "read_committed", "group.protocol", args[0]);
    var consumer = new KafkaConsumer<>(with(settings), new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of("orders"));
    for (var polls = 0; polls < 300; polls++)
      for (var record : consumer.poll(Duration.ofSeconds(1))) System.out.println("read " + record.offset() + " " + record.value());
  }
}
