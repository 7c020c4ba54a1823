/* The environment variables that Quorate sets by default, with their placeholders. */

const allSetTo = (value: string, names: readonly string[]): Readonly<Record<string, string>> =>
  Object.fromEntries(names.map((name) => [name, value]))

/** Where applications look for Kafka. These replace inherited values, which may point to a real cluster. */
export const brokerVariables: Readonly<Record<string, string>> = {
  ...allSetTo("{brokers}", [
    "KAFKA_BOOTSTRAP_SERVERS",
    "KAFKA_BROKERS",
    "BOOTSTRAP_SERVERS",
    "SPRING_KAFKA_BOOTSTRAP_SERVERS",
    "SPRING_KAFKA_CONSUMER_BOOTSTRAP_SERVERS",
    "SPRING_KAFKA_PRODUCER_BOOTSTRAP_SERVERS",
    "SPRING_KAFKA_STREAMS_BOOTSTRAP_SERVERS",
    "SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS",
    "SPRING_CLOUD_STREAM_KAFKA_STREAMS_BINDER_BROKERS",
    "QUARKUS_KAFKA_STREAMS_BOOTSTRAP_SERVERS",
    "Quix__Broker__Address",
    "Kafka__BootstrapServers",
  ]),
  // Applications seldom split a variable with a singular name at its commas.
  ...allSetTo("{broker}", ["KAFKA_BROKER", "KAFKA_BOOTSTRAP_SERVER", "KAFKA_BROKER_URL", "KAFKA_URL"]),
}

/** Where applications look for ZooKeeper. These replace inherited values too. */
export const zooKeeperVariables = allSetTo("{zookeeper}", [
  "ZOOKEEPER_CONNECT",
  "ZOOKEEPER_HOSTS",
  "ZK_CONNECT",
  "ZK_HOSTS",
  "SPRING_CLOUD_ZOOKEEPER_CONNECT_STRING",
])

/** These keep the ports and the state of instances apart. An inherited value takes precedence. */
export const instanceVariables: Readonly<Record<string, string>> = {
  ...allSetTo("{port}", [
    "PORT",
    "SERVER_PORT",
    "QUARKUS_HTTP_PORT",
    "MICRONAUT_SERVER_PORT",
    "UVICORN_PORT",
    "FLASK_RUN_PORT",
  ]),
  ASPNETCORE_URLS: "http://127.0.0.1:{port}",
  ...allSetTo("{dir}/state-{instance}", ["SPRING_KAFKA_STREAMS_STATE_DIR", "Quix__State__Dir"]),
}

export const runVariables: Readonly<Record<string, string>> = {
  QUORATE_RUN: "{run}",
  QUORATE_DIR: "{dir}",
  // Python would keep reports in a buffer, and lose them in a kill.
  PYTHONUNBUFFERED: "1",
}
