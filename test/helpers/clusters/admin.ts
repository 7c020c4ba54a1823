import type { AdminRequest } from "../../../src/model/broker/requests.ts"
import { administer, type ClusterState, cluster, clusterConfig, noBudgets } from "../../../src/model/zk-mode/index.ts"
import { runUntil } from "./cluster.ts"
import { run } from "./zookeeper.ts"

type Event = AdminRequest | { readonly kill: number } | { readonly start: number }

/** Four brokers with ZooKeeper that come to rest after each event. Broker 1 is the controller, and the topic is `orders`. */
export function adminDriver(choices: object = {}) {
  const topics = { orders: { exists: false, expandsTo: 2, replicationFactor: 1, minInsyncReplicas: 1 } }
  const config = clusterConfig.parse({
    zookeeper: { servers: 1 },
    kafka: { brokers: 4, clients: 0, topics, altersUncleanElection: true, ...choices },
    start: "settled",
    budgets: { ...noBudgets, brokerCrashes: 9 },
  })
  const model = cluster(config)

  function ask(before: ClusterState, request: AdminRequest): { state: ClusterState; answer: string } {
    const answered = administer(config, before, "orders", request)
    const state = runUntil(model, answered.state)
    return { state, answer: answered.timesOut?.(state) ? "REQUEST_TIMED_OUT" : answered.answer }
  }

  function playOne(state: ClusterState, event: Event): ClusterState {
    if ("is" in event) return ask(state, event).state
    const [name, broker] = "kill" in event ? ["CrashBroker", event.kill] : ["RestartBroker", event.start]
    return runUntil(model, run(model, state, [name, { broker }]))
  }

  const perform = (state: ClusterState, ...events: readonly Event[]): ClusterState => events.reduce(playOne, state)
  const created = (replicas: readonly number[], uncleanElection = false): ClusterState =>
    perform(model.initial, { is: "create", assignment: [replicas], minInsyncReplicas: 1, uncleanElection })
  return { ask, perform, created }
}
