"""A correct forwarder with the default timers and retries. Automatic commits cover only what is delivered."""
import os

from confluent_kafka import Consumer, Producer

cluster = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer(cluster)
consumer = Consumer({**cluster, "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
consumer.subscribe(["orders"])
while True:
    record = consumer.poll(1)
    if record is not None and not record.error():
        producer.produce("invoices", record.value(), record.key(), on_delivery=lambda error, _: error and os._exit(1))
        producer.flush()
        consumer.store_offsets(record)
