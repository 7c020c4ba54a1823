// Recognises the container images of Kafka and ZooKeeper by their names, and finds the release in a tag.

/** The images that read their variables in the same way. `plain` ones read none, and `unknown` ones are identified by their variables. */
export type ImageFamily =
  | "apache"
  | "confluent"
  | "local"
  | "bitnami"
  | "wurstmeister"
  | "debezium"
  | "fabric"
  | "official"
  | "plain"
  | "unknown"

/** What the name of an image shows. */
export interface ContainerImage {
  readonly family: ImageFamily
  /** The server that it starts unless it gets another command. */
  readonly kind?: "broker" | "zookeeper"
  /** Its name without registry and tag, for messages. */
  readonly title: string
  readonly tag: string
}

const known: readonly (readonly [RegExp, ImageFamily, NonNullable<ContainerImage["kind"]>])[] = [
  [/^apache\/kafka(-native)?$/, "apache", "broker"],
  [/(^|\/)cp-(kafka|server|enterprise-kafka)$/, "confluent", "broker"],
  [/(^|\/)confluent-local$/, "local", "broker"],
  [/(^|\/)cp-zookeeper$/, "confluent", "zookeeper"],
  [/^bitnami\w*\/kafka$|(^|\/)bitnami-kafka$/, "bitnami", "broker"],
  [/^bitnami\w*\/zookeeper$|(^|\/)bitnami-zookeeper$/, "bitnami", "zookeeper"],
  [/^wurstmeister\/kafka$/, "wurstmeister", "broker"],
  [/^wurstmeister\/zookeeper$/, "plain", "zookeeper"],
  [/^debezium\/kafka$/, "debezium", "broker"],
  [/^debezium\/zookeeper$/, "debezium", "zookeeper"],
  [/^hyperledger\/fabric-kafka$/, "fabric", "broker"],
  [/^hyperledger\/fabric-zookeeper$/, "official", "zookeeper"],
  [/^((library|arm64v8|amd64|31z4)\/)?zookeeper$/, "official", "zookeeper"],
]

/** These only unpack a release of Kafka (kow3ns/kubernetes-kafka, `docker/`, and kubernetes/contrib, `statefulsets/kafka/`). */
const kubernetesReleases = new Map([
  ["kubernetes-kafka:1.0-10.2.1", "0.10.2.1"],
  ["k8skafka:v1", "0.10.2.0"],
])

/** Recognises an image by the last two parts of its name, so that a copy in another registry counts too. */
export function parseImage(text: string): ContainerImage {
  const parts = (text.slice(0, 1000).split("@")[0] ?? "").split("/")
  const [written = "", tag = ""] = (parts.pop() ?? "").split(":")
  // A variable without a value beside a name stands for a registry or a variant.
  const [owner, name] = [parts.at(-1), written].map((part) => part?.replaceAll(/\$\{\w+\}/g, "") || part)
  const title = owner === undefined || /[.:$]/.test(owner) ? `${name}` : `${owner}/${name}`
  const [, family, kind] = known.find(([pattern]) => pattern.test(title)) ?? []
  if (family !== undefined && kind !== undefined) return { family, kind, title, tag }
  const isPlain = title === "strimzi/kafka" || kubernetesReleases.has(`${name}:${tag}`)
  return { family: isPlain ? "plain" : "unknown", title, tag }
}

/** The product in an image that speaks Kafka's protocol or replicates in another way, so that Kafka's rules do not hold for it. */
export function detectCompatibleProduct(text: string): string | undefined {
  const { title } = parseImage(text)
  const products = ["Redpanda", "WarpStream", "AutoMQ", "Bufstream", "Tansu"]
  if (/console|connect|operator/.test(title)) return undefined
  return products.find((product) => title.includes(product.toLowerCase()))
}

/** The release of Kafka in the last image of each series (debezium/container-images, `kafka/<series>/Dockerfile`). */
const debeziumReleases = new Map(
  [
    "0.1=0.9.0.1 0.2=0.9.0.1 0.3=0.10.0.1 0.4=0.10.1.1 0.5=0.10.2.0 0.6=0.11.0.1 0.7=1.0.0 0.8=1.1.0 0.9=2.2.0",
    "0.10=2.3.0 1.0=2.4.0 1.1=2.4.0 1.2=2.5.0 1.3=2.6.0 1.4=2.6.1 1.5=2.7.0 1.6=2.7.1 1.7=2.8.1 1.8=3.0.0 1.9=3.2.0",
    "2.0=3.3.1 2.1=3.3.1 2.2=3.4.0 2.3=3.4.0 2.4=3.5.1 2.5=3.6.1 2.6=3.7.0 2.7=3.7.0 3.0=3.9.0 3.1=3.9.0 3.2=4.0.0",
    "3.3=4.1.0 3.4=4.1.1 3.5=4.2.0 3.6=4.3.0 3.7=4.3.0",
  ].flatMap((line) => line.split(" ").map((pair) => pair.split("=") as [string, string])),
)

/** hyperledger/fabric-baseimage, `images/kafka/Dockerfile` at each tag. 0.4.22 is the last one. */
function findFabricRelease(tag: string): string | undefined {
  const patch = /^(latest|0\.4|)$/.test(tag) ? 22 : Number(/(?:^|-)0\.4\.(\d+)$/.exec(tag)?.[1])
  if (patch >= 6) return patch >= 16 ? "1.0.2" : "1.0.0"
  return patch === 5 ? "0.10.2.1" : patch === 4 ? "0.9.0.1" : undefined
}

/** `KAFKA_HOME` in an image (wurstmeister/kafka-docker and debezium/container-images, `Dockerfile`). */
export function findKafkaHome(text: string): string | undefined {
  const { family, kind } = parseImage(text)
  const homes: Partial<Record<ImageFamily, string>> = { wurstmeister: "/opt/kafka", debezium: "/kafka" }
  return kind === "broker" ? homes[family] : undefined
}

/**
 * The release of Kafka or ZooKeeper in an image, if its tag says so. A tag may have other versions before it, such as that of Scala.
 * Confluent counts its own releases, and publishes which Kafka each of them has ("Supported Versions and Interoperability"). It
 * does not do so for ZooKeeper. The tag of an unknown image may count anything, unless it names Kafka.
 */
export function findImageRelease(text: string): string | undefined {
  const { family, kind, tag, title } = parseImage(text)
  const named = /kafka-(\d+\.\d+\.\d+)/.exec(tag)?.[1] ?? kubernetesReleases.get(`${title.split("/").at(-1)}:${tag}`)
  if (named !== undefined || kind === undefined) return named
  if (title.startsWith("hyperledger/")) return kind === "broker" ? findFabricRelease(tag) : undefined
  const [, major, minor, rest = ""] = /^(?:2\.1\d-(?=\d+\.))?v?(\d+)\.(\d+)((?:\.\d+)*)/.exec(tag) ?? []
  if (major === undefined || minor === undefined) return undefined
  if (family !== "debezium" && family !== "confluent" && family !== "local") return `${major}.${minor}${rest}`
  if (kind === "zookeeper") return undefined
  return family === "debezium" ? debeziumReleases.get(`${major}.${minor}`) : kafkaOfConfluent(`${major}.${minor}`)
}

/** The Kafka release on which a version of Confluent Platform is based. Their patch numbers are unrelated. */
export function kafkaOfConfluent(version: string): string | undefined {
  const [major = "", minor] = version.split(".")
  const ofConfluent: Readonly<Record<string, string>> = {
    "3": minor === "3" ? "0.11.0" : `0.10.${minor}`,
    "4": `1.${minor}`,
    "5": `2.${minor}`,
    "6": `2.${Number(minor) + 6}`,
    "7": `3.${minor}`,
    "8": `4.${minor}`,
  }
  return ofConfluent[major]
}

/** The `VOLUME`s for data in apache/kafka (`docker/jvm/Dockerfile`) and in Confluent's Dockerfiles. The native image has none. */
export function listImageVolumes({ family, kind, title }: ContainerImage): readonly string[] {
  if (family === "confluent" && kind === "zookeeper") return ["/var/lib/zookeeper/data", "/var/lib/zookeeper/log"]
  return family === "confluent" || title === "apache/kafka" ? ["/var/lib/kafka/data"] : []
}
