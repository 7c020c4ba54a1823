"""It goes on after Kafka's errors, and checks that it gets no record below its own last commit."""
import json
import os

from kafka import KafkaConsumer
from kafka.errors import KafkaError

consumer, committed = None, {}
while True:
    try:
        consumer = consumer or KafkaConsumer(
            "orders",
            bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"],
            group_id="billing",
            auto_offset_reset="earliest",
            enable_auto_commit=False,
            heartbeat_interval_ms=300,
            reconnect_backoff_max_ms=500,
        )
        polled = consumer.poll(200)
        for partition, records in polled.items():
            if partition not in committed:
                committed[partition] = consumer.committed(partition) or 0
            assert records[0].offset >= committed[partition], "the position was reset"
            for record in records:
                print(json.dumps({"quorate": "processed", "id": record.key.decode()}))
        if polled:
            consumer.commit()
            committed.update({partition: records[-1].offset + 1 for partition, records in polled.items()})
    except KafkaError as error:
        print(error)
