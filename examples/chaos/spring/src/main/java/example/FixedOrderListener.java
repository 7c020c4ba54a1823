package example;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.context.annotation.Profile;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
@Profile("fixed")
class FixedOrderListener {
  private final OrderRepository orders;

  FixedOrderListener(OrderRepository orders) {
    this.orders = orders;
  }

  /** A database error reaches the error handler in OrdersApplication, which retries the order. */
  @KafkaListener(topics = "orders")
  void onOrder(ConsumerRecord<String, String> order) {
    orders.save(order.key(), order.value());
  }
}
