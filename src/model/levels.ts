// The order of the components of a Kafka cluster in a decision diagram, in which an exhaustive search stores its set of states.
// A level is one layer of that diagram, and no level of detail. The diagram stays small if what one step uses is close together.
// So what all processes read comes first, then each process with its channels, and the clients last. Only speed depends on it.

const shared = /^(budgets|metadataLog|controller|links)\b|^brokers\.\d+\.status|^history\.zk|^quorum\.\D/

/**
 * The level of a component, whose `path` is such as `brokers.1.status` or `fetchChannels.broker1>broker2`. Components with the
 * same name share a level. The levels are sorted by name, which is the only purpose of the leading digits and of the letters a
 * to d.
 */
export function nameLevel(path: readonly string[]): string {
  const [key = ""] = path
  const name = path.join(".")
  // The numbers of the processes in the path. A channel has two: first its sender, and then its receiver.
  const ids = [...name.matchAll(/(?:^\w+\.|broker|zk)(\d+)/g)].map(([, id]) => Number(id))
  const [low, high] = [Math.min(...ids), Math.max(...ids)]
  if (shared.test(name)) return "0 all"
  switch (key) {
    case "zkClients":
    case "zkChannels":
    case "controllers":
      return `2 sessions ${/broker(\d+)/.exec(name)?.[1] ?? ids[0]}`
    case "quorumChannels":
      return `1 voter ${high} channels ${low}`
    case "servers":
    case "peers":
    case "quorum":
      return `1 voter ${ids[0]} own`
    case "followers":
    case "metadata":
      return "3 positions"
    case "controlChannels":
      return `5 broker ${ids[1]} a control`
    case "fetchChannels":
      return `5 broker ${high} b fetches ${low}`
    case "checkpoints":
      return `5 broker ${ids[0]} d checkpoint`
    case "clientChannels":
    case "clients":
    case "history":
    case "counters":
      return "6 clients"
    default:
      return ids.length === 0 ? `4 ${key}` : `5 broker ${ids[0]} c own`
  }
}
