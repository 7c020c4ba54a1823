"""Prints the records a second that a cluster acknowledges: rate.py SERVERS RECORDS_IN_A_BATCH BATCHES TOPIC"""
import sys
import time

from confluent_kafka import Producer

servers, size, batches, topic = sys.argv[1], int(sys.argv[2]), int(sys.argv[3]), sys.argv[4]
producer = Producer(
    {
        "bootstrap.servers": servers,
        "enable.idempotence": True,
        "batch.num.messages": size,
        "linger.ms": 100,
        "sticky.partitioning.linger.ms": 0,
        "socket.nagle.disable": True,
        "queue.buffering.max.messages": 0,
        "delivery.report.only.error": True,
        "on_delivery": lambda error, _: sys.exit(error),
    }
)


def send(count):
    for number in range(count):
        producer.produce(topic, b"x" * 100, key=str(number // size))
    while len(producer) > 0:
        producer.poll(0.001)


send(size)
start = time.perf_counter()
send(size * batches)
print(size * batches / (time.perf_counter() - start))
