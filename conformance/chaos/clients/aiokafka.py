"""It writes the outputs of each poll in a transaction, and commits the inputs after it."""
import asyncio
import os

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer


async def main():
    servers = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
    consumer = AIOKafkaConsumer("orders", bootstrap_servers=servers, group_id="billing", auto_offset_reset="earliest", enable_auto_commit=False)
    producer = AIOKafkaProducer(bootstrap_servers=servers, transactional_id=f"billing-{os.getpid()}")
    await producer.start()
    await consumer.start()
    while True:
        records = sum((await consumer.getmany(timeout_ms=200)).values(), [])
        if records:
            async with producer.transaction():
                await asyncio.gather(*[await producer.send("invoices", one.value, one.key) for one in records])
            await consumer.commit()


asyncio.new_event_loop().run_until_complete(main())
