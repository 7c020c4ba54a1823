"""Runs the mock cluster of librdkafka on a free port of loopback, and prints its URL."""

import signal

from confluent_kafka import Producer

# The cluster lives as long as this client.
producer = Producer({"test.mock.num.brokers": 1})
(broker,) = producer.list_topics(timeout=60).brokers.values()
print(f"kafka://{broker.host}:{broker.port}", flush=True)
signal.pause()
