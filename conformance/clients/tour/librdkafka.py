import os
import sys

from confluent_kafka import Consumer, Producer

cluster = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}


def send(producer, value):
    print("produce", value)
    producer.produce("orders", value, on_delivery=lambda error, sent: sys.exit(error) if error else print("ok", sent.offset()))
    producer.flush()


plain, transactional = Producer(cluster), Producer({**cluster, "transactional.id": "tour"})
for number in range(5):
    send(plain, f"r{number}")
transactional.init_transactions()
for number, end in enumerate(["commit", "abort", "commit"]):
    transactional.begin_transaction()
    print("begin")
    send(transactional, f"t{number}")
    print(end)
    getattr(transactional, f"{end}_transaction")()
    print("ok")
send(plain, "last")

consumer = Consumer({**cluster, "group.id": "tour", "auto.offset.reset": "earliest", "group.protocol": sys.argv[1]})
consumer.subscribe(["orders"])
while record := consumer.poll():
    print("read", record.offset(), record.value().decode())
