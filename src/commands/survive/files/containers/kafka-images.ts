import type { ImageFamily } from "../../../../formats/spec/images.ts"
import type { Draft } from "./environment.ts"
import { draftsIn } from "./lines.ts"
import { isServerFile, type Reading } from "./reading.ts"

const combined = "broker,controller"
const alone = { "process.roles": combined, "node.id": "1", "controller.quorum.voters": "1@localhost:9093" }

/** From 0.11 on, Kafka's sample files give the internal topics one replica (apache/kafka, `config/server.properties` and `config/kraft/`). */
export function sample(reading: Reading): readonly Draft[] {
  if (/^0\.(8|9|10)\b/.test(reading.release ?? "")) return []
  return reading.supplied({
    "offsets.topic.replication.factor": "1",
    "transaction.state.log.replication.factor": "1",
    "transaction.state.log.min.isr": "1",
  })
}

/** apache/kafka, `KafkaDockerWrapper.scala`: variables follow the mounted file. The sample is used only if there is neither. */
function apache(reading: Reading): readonly Draft[] {
  const given = [...(reading.file("/mnt/shared/config/server.properties") ?? []), ...reading.prefixed("KAFKA_")]
  const isBare = given.length === 0 && reading.missing.length === 0
  const settings = isBare
    ? [...sample(reading), ...reading.supplied({ ...alone, "log.dirs": "/tmp/kraft-combined-logs" })]
    : given
  return [...settings, ...reading.from("cluster.id", "CLUSTER_ID")]
}

/** confluentinc/kafka-images, `kafka.properties.template` and `configure`: the file is made of the variables alone. */
const confluent = (reading: Reading): readonly Draft[] => [
  ...reading.supplied({ "log.dirs": "/var/lib/kafka/data" }),
  ...reading.prefixed("KAFKA_"),
  ...reading.from("cluster.id", "CLUSTER_ID"),
]

/** confluentinc/kafka-images, `local/include/etc/confluent/docker/configureDefaults`. */
const local = (reading: Reading): readonly Draft[] => [
  ...sample(reading),
  ...reading.supplied({
    ...alone,
    "controller.quorum.voters": "1@localhost:29093",
    "log.dirs": "/tmp/kraft-combined-logs",
  }),
  ...reading.prefixed("KAFKA_").filter(({ value, isUnknown }) => value !== "" || isUnknown),
  ...reading.from("cluster.id", "CLUSTER_ID"),
]

/** The settings that Bitnami's image also takes without `CFG_`, as far as they matter here. That form wins. */
const aliases = new Set([
  ...["broker.id", "node.id", "process.roles", "controller.quorum.voters", "zookeeper.connect"],
  ...["default.replication.factor", "offsets.topic.replication.factor", "listeners", "advertised.listeners"],
  ...["transaction.state.log.replication.factor", "transaction.state.log.min.isr", "log.dirs"],
])

/**
 * Bitnami's `libkafka.sh` (`kafka_initialize`, `kafka_create_alias_environment_variables`) and `kafka-env.sh`. The current `setup.sh`
 * skips `kafka_initialize` if Kafka's own file exists. That of 2.8 always runs it, so variables change that file.
 */
function bitnami(reading: Reading): readonly Draft[] {
  const id = reading.from("cluster.id", "KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID")
  const own = "/opt/bitnami/kafka/config/server.properties"
  const mounted = reading.file(
    ...(/^[012]\./.test(reading.release ?? "") ? [] : [own]),
    "/bitnami/kafka/config/server.properties",
    "/opt/bitnami/kafka/conf/server.properties",
  )
  if (mounted !== undefined) {
    reading.whyIgnored = `${reading.image.title} reads no variables if a server.properties is mounted`
    return [...mounted, ...id]
  }
  reading.whyIgnored = `${reading.image.title} reads the prefix KAFKA_CFG_, except for a few older names, which take precedence`
  const given = [
    ...(reading.file(own) ?? sample(reading)),
    ...reading.prefixed("KAFKA_CFG_"),
    ...reading.prefixed("KAFKA_").filter(({ name }) => aliases.has(name)),
    ...reading.computed("node.id", "KAFKA_NODE_ID_COMMAND"),
    ...reading.computed("broker.id", "KAFKA_BROKER_ID_COMMAND", "BROKER_ID_COMMAND"),
    ...reading.computed("controller.quorum.voters", "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND"),
  ]
  const hasMode = given.some(({ name }) => name === "process.roles" || name === "zookeeper.connect")
  const defaults = hasMode || reading.missing.length > 0 ? {} : modeOfBitnami(reading)
  return [...reading.supplied({ "log.dirs": "/bitnami/kafka/data", ...defaults }), ...given, ...id]
}

/** Old tags have a default mode, and `KAFKA_ENABLE_KRAFT` changes it. Current tags do not start without a mode. */
function modeOfBitnami(reading: Reading): Readonly<Record<string, string>> {
  const wish = reading.variable("KAFKA_ENABLE_KRAFT")?.value
  const isKraft =
    wish === undefined ? !/^([012]\.|3\.[0-3]\b)/.test(reading.release ?? "") : /^(yes|true|1)$/i.test(wish)
  if (!isKraft) return { "zookeeper.connect": "localhost:2181" }
  reading.note("KAFKA_CFG_PROCESS_ROLES is not set, so a combined broker and controller is assumed")
  return { "process.roles": combined }
}

/** wurstmeister/kafka-docker, `start-kafka.sh`: variables change the sample file. */
const wurstmeister = (reading: Reading): readonly Draft[] => [
  ...(reading.file("/opt/kafka/config/server.properties") ?? sample(reading)),
  ...reading.supplied({ "broker.id": "-1", "log.dirs": "/kafka/kafka-logs" }),
  ...reading.computed("broker.id", "BROKER_ID_COMMAND"),
  ...reading.computed("broker.rack", "RACK_COMMAND"),
  ...reading.prefixed("KAFKA_"),
]

/** hyperledger/fabric-baseimage, `images/kafka/docker-entrypoint.sh`: variables change the sample file. */
const fabric = (reading: Reading): readonly Draft[] => [
  ...(reading.file("/opt/kafka/config/server.properties") ?? sample(reading)),
  ...reading.supplied({ "broker.id": "-1" }),
  ...reading.prefixed("KAFKA_"),
]

/**
 * debezium/container-images, `kafka/<series>/docker-entrypoint.sh`: variables change the sample file of the role. Before 3.2,
 * `CLUSTER_ID` chooses KRaft. The script overwrites the variables for the id and for ZooKeeper with its own.
 */
function debezium(reading: Reading): readonly Draft[] {
  const id = reading.from("cluster.id", "CLUSTER_ID")
  const [connect] = reading.from("zookeeper.connect", "ZOOKEEPER_CONNECT")
  const isOld =
    reading.release === undefined
      ? connect !== undefined || reading.variables.has("KAFKA_ZOOKEEPER_CONNECT")
      : /^[0-3]\./.test(reading.release)
  const isKraft = id.length > 0 || !isOld
  const [role] = reading.from("process.roles", "NODE_ROLE")
  const name = role?.value === "broker" || role?.value === "controller" ? role.value : undefined
  const roles =
    role === undefined ? reading.supplied({ "process.roles": combined }) : [{ ...role, value: name ?? combined }]
  const idName = isKraft ? "node.id" : "broker.id"
  reading.whyIgnored = `${reading.image.title} takes this setting from NODE_ID or ZOOKEEPER_CONNECT, or with the prefix KAFKA_`
  const path = `/kafka/config/${isKraft && isOld ? "kraft/" : ""}${(isKraft && name) || "server"}.properties`
  return [
    ...(isKraft ? roles : []),
    ...(reading.file(path) ?? sample(reading)),
    ...reading.prefixed("KAFKA_").filter(({ name }) => !/^(broker\.id|node\.id|zookeeper\.connect)$/.test(name)),
    ...reading.supplied({ [idName]: "1", "log.dirs": "/kafka/data" }),
    ...reading.from(idName, "NODE_ID", "BROKER_ID"),
    ...(isKraft || connect === undefined ? id : [connect]),
  ]
}

/** An unknown image is taken to read a mounted file, and then its variables. */
const unknown = (reading: Reading): readonly Draft[] => [
  ...draftsIn(reading.onlyFile() ?? reading.lines(...reading.container.mounted.filter(isServerFile)) ?? []),
  ...usualVariables(reading),
]

/** Most images take variables with one of the two prefixes. */
export const usualVariables = (reading: Reading): readonly Draft[] => [
  ...reading.from("zookeeper.connect", "ZOOKEEPER_CONNECT", "ZOOKEEPER_CONNECTION_STRING"),
  ...reading.prefixed("KAFKA_"),
  ...reading.prefixed("KAFKA_CFG_"),
  ...reading.from("cluster.id", "CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"),
]

const readers: Partial<Record<ImageFamily, (reading: Reading) => readonly Draft[]>> = {
  apache,
  confluent,
  local,
  bitnami,
  wurstmeister,
  debezium,
  fabric,
}

/** The settings that an image's own script gives to Kafka. Of two with the same name, the later one wins. */
export function kafkaSettings(reading: Reading): readonly Draft[] {
  const { family, title } = reading.image
  if (["apache", "confluent", "local", "wurstmeister", "fabric"].includes(family))
    reading.whyIgnored = `${title} reads the prefix KAFKA_, without CFG_`
  return (readers[family] ?? unknown)(reading)
}
