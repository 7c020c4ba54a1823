import sys

from confluent_kafka import KafkaError, Producer

brokers, ca, *logins = sys.argv[1:]

for login in logins:
    mechanism, password = login.split(":")
    results = []
    producer = Producer({
        "bootstrap.servers": brokers, "security.protocol": "SASL_SSL", "ssl.ca.pem": ca,
        "sasl.mechanism": mechanism, "sasl.username": "alice", "sasl.password": password,
        "error_cb": lambda error: error.code() == KafkaError._AUTHENTICATION and results.append(error),
    })
    producer.produce("orders", login, on_delivery=lambda error, _: results.append(error))
    while not results:
        producer.poll(0.1)
    if results[0]:
        print(results[0].str())
    producer.purge()
    producer.flush()
