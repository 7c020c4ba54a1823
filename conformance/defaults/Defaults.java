import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.AbstractConfig;

/** Prints the values that omitted settings have in the release on the class path, one `default NAME VALUE` a line. */
public class Defaults {
    private static final String SERIALIZATION = "org.apache.kafka.common.serialization.";

    public static void main(String[] names) throws Exception {
        // A producer connects as soon as it exists, so it gets a port of this program.
        try (var port = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            String address = "127.0.0.1:" + port.getLocalPort();
            Map<String, Object> client = Map.of(
                    "bootstrap.servers", address,
                    "key.serializer", SERIALIZATION + "StringSerializer",
                    "value.serializer", SERIALIZATION + "StringSerializer",
                    "key.deserializer", SERIALIZATION + "StringDeserializer",
                    "value.deserializer", SERIALIZATION + "StringDeserializer");
            var values = new HashMap<String, Object>();
            values.putAll(configure(Class.forName("kafka.server.KafkaConfig"), listBrokerSettings(address)));
            values.putAll(configure(ConsumerConfig.class, client));
            values.putAll(configure(ProducerConfig.class, client));
            if (values.containsKey("enable.idempotence")) values.put("enable.idempotence", isIdempotent(client));
            for (String name : names)
                if (values.containsKey(name)) System.out.println("default " + name + " " + values.get(name));
        }
        System.exit(0);
    }

    /** The least that a broker must be told. No broker starts. */
    private static Map<String, Object> listBrokerSettings(String address) {
        if (ClassLoader.getSystemResource("org/apache/zookeeper/ZooKeeper.class") != null)
            return Map.of("zookeeper.connect", address);
        return Map.of(
                "process.roles", "broker",
                "node.id", "1",
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "2@" + address);
    }

    /** Older releases do not make these constructors public. */
    private static Map<String, ?> configure(Class<?> type, Map<String, Object> settings) throws Exception {
        Constructor<?> constructor = type.getDeclaredConstructor(Map.class);
        constructor.setAccessible(true);
        return ((AbstractConfig) constructor.newInstance(settings)).values();
    }

    /** Asks a real producer, because `ProducerConfig` has true also where that has no effect (KAFKA-13598). */
    private static boolean isIdempotent(Map<String, Object> settings) throws Exception {
        Field manager = KafkaProducer.class.getDeclaredField("transactionManager");
        manager.setAccessible(true);
        return manager.get(new KafkaProducer<String, String>(settings)) != null;
    }
}
