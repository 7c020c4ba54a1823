package example;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class OrderRepository {
  private final JdbcClient jdbc;

  OrderRepository(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /** Idempotent, because Kafka may deliver an order twice. */
  void save(String id, String details) {
    jdbc.sql("insert into orders (id, details) values (?, ?) on conflict (id) do nothing").params(id, details).update();
  }
}
