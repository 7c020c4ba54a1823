"""A cooperative consumer that commits each record."""
import json
import os
import signal

from confluent_kafka import Consumer, KafkaException

consumer = Consumer(
    {
        "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
        "group.id": "billing",
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
        "heartbeat.interval.ms": 300,
        "partition.assignment.strategy": "cooperative-sticky",
        "log_level": 0,
    }
)
stops = []
signal.signal(signal.SIGTERM, lambda *_: stops.append(True))
consumer.subscribe(["orders"], on_lost=lambda *_: print("partitions lost"))
while not stops:
    record = consumer.poll(0.1)
    if record is not None and record.error():
        print(record.error())
    elif record is not None:
        print(json.dumps({"quorate": "processed", "id": record.key().decode()}))
        try:
            consumer.commit(record, asynchronous=False)
        except KafkaException as error:
            print(error)
consumer.close()
