package example;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Profile;
import org.springframework.dao.DataAccessException;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
@Profile("!fixed")
class OrderListener {
  private static final Logger log = LoggerFactory.getLogger(OrderListener.class);

  private final OrderRepository orders;

  OrderListener(OrderRepository orders) {
    this.orders = orders;
  }

  @KafkaListener(topics = "orders")
  void onOrder(ConsumerRecord<String, String> order) {
    try {
      orders.save(order.key(), order.value());
    } catch (DataAccessException e) {
      // The bug: the listener returns normally, so Spring commits the offset.
      log.error("Could not save {}", order.key(), e);
    }
  }
}
