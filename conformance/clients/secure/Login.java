import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

class Login {
  public static void main(String[] args) {
    for (var login : Arrays.copyOfRange(args, 2, args.length)) {
      var parts = login.split(":");
      var module = parts[0].equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
      var settings = Map.<String, Object>of(
          "bootstrap.servers", args[0], "security.protocol", "SASL_SSL",
          "ssl.truststore.type", "PEM", "ssl.truststore.certificates", args[1], "sasl.mechanism", parts[0],
          "sasl.jaas.config", "org.apache.kafka.common.security.%s required username=alice password=%s;".formatted(module, parts[1]));
      try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        producer.send(new ProducerRecord<>("orders", login)).get();
      } catch (Exception error) {
        System.out.println(error.getCause());
      }
    }
  }
}
