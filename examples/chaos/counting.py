"""Counts the orders of each partition, with its state in a compacted changelog. The argument `fixed` turns its bug off."""
import json
import os
import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition

CHANGELOG = "counts-changelog"
cluster = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
group = {**cluster, "group.id": "counting", "auto.offset.reset": "earliest", "enable.auto.commit": False}
consumer, restorer, producer = Consumer(group), Consumer(group), Producer(cluster)
orders = {}


def restore(partition):
    log = TopicPartition(CHANGELOG, partition, OFFSET_BEGINNING)
    position, end = restorer.get_watermark_offsets(log)
    restorer.assign([log])
    while position < end:
        change = restorer.poll(1)
        if change is not None and not change.error():
            position = change.offset() + 1
            yield change.value()


def write(topic, partition, key, value):
    producer.produce(topic, value, key, partition, on_delivery=lambda error, _: error and sys.exit(error))
    producer.flush()


consumer.subscribe(["orders"], on_assign=lambda *_: orders.clear())
while True:
    record = consumer.poll(1)
    if record is None or record.error():
        continue
    partition, order = record.partition(), record.key()
    if partition not in orders:
        orders[partition] = set(restore(partition))
    orders[partition].add(order)
    shop = f"shop-{partition}"
    # The bug: all changes of a shop have the same key, so compaction keeps only the last one.
    write(CHANGELOG, partition, order if "fixed" in sys.argv else shop, order)
    write("counts", partition, shop, json.dumps({"count": len(orders[partition])}))
    consumer.commit(record, asynchronous=False)
