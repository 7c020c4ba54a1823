import { type Cluster, modelledMost } from "../../commands/survive/cluster.ts"
import { commandLine } from "../../support/command-line.ts"

/** The command that searches for events that overlap, in the same cluster. */
export function fullSearch(program: string, cluster: Cluster): string {
  const { brokers, replicationFactor, minInsyncReplicas, uncleanElection, metadata, profiles } = cluster
  if (brokers === 0 && metadata.kind === "zookeeper") {
    const { servers, groups, weights } = metadata
    const own = Object.entries({ groups, weights, profile: profiles?.zookeeper }).flatMap(([name, value]) =>
      value === undefined ? [] : ["--set", `zookeeper.${name}=${JSON.stringify(value)}`],
    )
    return commandLine(program, "check", "ensemble", "--set", `servers=${servers}`, ...own)
  }
  const topic = `{partitions: 1, replicationFactor: ${Math.min(replicationFactor, brokers, modelledMost)}, minInsyncReplicas: ${Math.min(minInsyncReplicas, modelledMost)}}`
  const settings = [
    `kafka.brokers=${Math.min(brokers, modelledMost)}`,
    `kafka.topics={orders: ${topic}}`,
    `kafka.uncleanElection=${uncleanElection ? "on" : "off"}`,
    ...(profiles?.kafka === undefined ? [] : [`kafka.profile=${profiles.kafka}`]),
    "budgets.brokerCrashes=3",
    ...(metadata.kind === "zookeeper" ? [`zookeeper.servers=${metadata.servers}`] : []),
  ]
  const scenario = metadata.kind === "zookeeper" ? "smallest" : "usual-faults-kraft"
  const engine = metadata.kind === "zookeeper" ? [] : ["--engine", "exhaustive"]
  return commandLine(
    program,
    "check",
    scenario,
    ...engine,
    "--budget",
    "10m",
    ...settings.flatMap((one) => ["--set", one]),
  )
}
