"""It writes its outputs and its offsets in one transaction, and starts again after any error."""
import os
import sys

from confluent_kafka import Consumer, Producer, TopicPartition

cluster = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer({**cluster, "transactional.id": f"billing-{os.getpid()}"})
consumer = Consumer({**cluster, "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False})
producer.init_transactions()
consumer.subscribe(["orders"])
while True:
    record = consumer.poll()
    if record.error():
        sys.exit(record.error())
    member = consumer.consumer_group_metadata()
    producer.begin_transaction()
    producer.produce("invoices", record.value(), record.key())
    producer.send_offsets_to_transaction([TopicPartition("orders", record.partition(), record.offset() + 1)], member)
    producer.commit_transaction()
