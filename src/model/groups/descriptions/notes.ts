import { joinWithAnd, selectWhere } from "../../timeline-parts.ts"
import { type GroupsConfig, shareAssignor } from "../config.ts"

const clientNames = { java: "Kafka's Java client", librdkafka: "librdkafka", kafkajs: "kafkajs" }

/** A verdict names the clients that it is about, and the consumers that cannot all be members. */
export function describeClients(config: GroupsConfig): readonly string[] {
  const all = Object.values(config.consumers)
  const clients = joinWithAnd([...new Set(all.map(({ client }) => clientNames[client]))])
  return [
    all.every(({ client }) => client === "java")
      ? `The consumers behave like ${clients}. Other clients commit at other moments.`
      : `The consumers commit and time out like ${clients}. Their error handling and retries follow Kafka's Java client.`,
    ...describeConflicts(config),
  ]
}

/**
 * Names the consumers whose settings keep them out of the group. Such a consumer can fail while the initial state is
 * built, so that no step of a run shows it.
 */
function describeConflicts(config: GroupsConfig): readonly string[] {
  const { consumers, group } = config
  const names = Object.keys(consumers).sort()
  const first = names.filter((name) => consumers[name]?.starts === "first")
  const classic = [...new Set([...first, ...names])].filter((name) => consumers[name]?.protocol === "classic")
  const members: string[] = []
  const refused: string[] = []
  for (const name of classic) {
    if (shareAssignor(config, [...members, name])) members.push(name)
    else refused.push(name)
  }
  // A dynamic member gets its index in place of an instance id, so that it has no rival.
  const places = first.map((name, at) => consumers[name]?.instanceId ?? at)
  const rivals = first.filter((_, at) => places.filter((place) => place === places[at]).length > 1)
  return [
    ...refused.map(
      (name) =>
        `Consumer ${name} fails with INCONSISTENT_GROUP_PROTOCOL if it joins ${joinWithAnd(members)}, because they share no assignor.`,
    ),
    ...selectWhere(
      [
        first.length > (group.maxSize ?? first.length),
        `The group has room for ${group.maxSize} of ${joinWithAnd(first)}. Any further one fails with GROUP_MAX_SIZE_REACHED.`,
      ],
      [
        rivals.length > 0,
        `Consumers ${joinWithAnd(rivals)} start with a shared instance id. Only one can keep it, and the others fail.`,
      ],
    ),
  ]
}
