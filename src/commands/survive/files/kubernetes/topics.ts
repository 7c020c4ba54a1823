import { groupBy } from "../../../../support/collections.ts"
import { type ConfiguredTopic, type Note, type Place, placeOf, topicFieldsFrom } from "../setting.ts"
import type { YamlPart } from "../yaml-part.ts"
import { type Inventory, labelOf, meant, type Named, type Resource } from "./inventory.ts"
import { settingAt, settled } from "./parts.ts"

/** A topic, with the resource of its cluster as far as it names one. */
export interface TopicResource {
  readonly topic: ConfiguredTopic
  readonly type: string
  readonly name: string | undefined
  readonly namespace: string | undefined
}

/** A topic with a number of replicas and a mapping of settings. With -1 replicas it has the brokers' default. */
export function topicOf(
  name: string,
  at: Place,
  copies: YamlPart | undefined,
  config: YamlPart | undefined,
  notes: Note[],
): ConfiguredTopic {
  const read = (part: YamlPart | undefined, setting: string) => settled(settingAt(part, setting), notes)[0]
  const replicationFactor = copies?.text === "-1" ? undefined : read(copies, "replication.factor")
  return {
    name,
    ...placeOf(at),
    ...(replicationFactor && { replicationFactor }),
    ...topicFieldsFrom((setting) => read(config?.at(setting), setting)),
  }
}

/** Reads a `KafkaTopic` of Strimzi, of Confluent (its CRD) or of Koperator (`KafkaTopicSpec`). Undefined for other resources. */
export function topicResource(resource: Resource, notes: Note[]): TopicResource | undefined {
  const spec = resource.root.at("spec")
  const read = (type: string, [name, copies, config]: readonly [string, string, string], reference?: YamlPart) => ({
    topic: topicOf(spec?.at(name)?.text ?? resource.name, resource, spec?.at(copies), spec?.at(config), notes),
    type,
    name: reference?.at("name")?.text ?? labelOf(resource, "strimzi.io/cluster"),
    namespace: reference?.at("namespace")?.text ?? resource.namespace,
  })
  switch (resource.type) {
    case "KafkaTopic.kafka.strimzi.io":
      return read("Kafka.kafka.strimzi.io", ["topicName", "replicas", "config"])
    case "KafkaTopic.platform.confluent.io":
      return read("Kafka.platform.confluent.io", ["name", "replicas", "configs"], spec?.at("kafkaClusterRef"))
    case "KafkaTopic.kafka.banzaicloud.io":
      return read("KafkaCluster.kafka.banzaicloud.io", ["name", "replicationFactor", "config"], spec?.at("clusterRef"))
    default:
      return undefined
  }
}

/** Gives each topic the name of its cluster. Topics of a cluster that is not in the files keep the name that they have for it. */
export function withClusters(topics: readonly TopicResource[], inventory: Inventory): readonly ConfiguredTopic[] {
  const groups = groupBy(topics, ({ type, name, namespace }) => JSON.stringify([type, name, namespace]))
  const placed = [...groups.values()].flatMap(([first]) => (first.namespace === undefined ? [] : first))
  const namespaces = groupBy(placed, ({ name }) => name)
  const clusterOf = ({ type, name, namespace, topic }: TopicResource): string | undefined => {
    const candidates = inventory.of(type, name)
    const reference: Named & Place = { ...topic, namespace }
    const watching = candidates.find(
      ({ root }) =>
        namespace && root.at("spec", "entityOperator", "topicOperator", "watchedNamespace")?.text === namespace,
    )
    const found = watching ?? meant(candidates, reference)
    if (found !== undefined || name === undefined) return found && inventory.clusters.get(found)
    const isShared = candidates.length > 0 || (namespaces.get(name)?.length ?? 0) > 1
    return isShared && namespace !== undefined ? `${namespace}/${name}` : name
  }
  return [...groups.values()].flatMap((group) => {
    const cluster = clusterOf(group[0])
    return group.map(({ topic }) => (cluster === undefined ? topic : { ...topic, cluster }))
  })
}
