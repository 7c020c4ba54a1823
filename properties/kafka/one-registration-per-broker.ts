import { always } from "../../src/engine/index.ts"
import { brokerProcess } from "../../src/model/broker/index.ts"
import type { ClusterState } from "../../src/model/zk-mode/index.ts"
import { paths } from "../../src/model/zk-mode/index.ts"
import { authoritativeTree } from "../../src/model/zookeeper/index.ts"
import { brokerReturn } from "./situations.ts"
import { upBrokers } from "./stored-partitions.ts"

/** The node of its id belongs to its session. A broker that has given up a session replaces the node itself. */
export const oneRegistrationPerBroker = always<ClusterState>({
  name: "one-registration-per-broker",
  exercisedBy: brokerReturn,
  says: "A broker stays registered under its ID as long as it keeps its session",
  cites: ["kafka.broker-registration", "kafka.session-expiry"],
  broken(state) {
    const { nodes, sessions } = authoritativeTree(state)
    for (const broker of upBrokers(state)) {
      const session = state.brokers[broker]?.registeredSession ?? null
      if (session === null || sessions[session] === undefined) continue
      if (state.zkClients[brokerProcess(broker)]?.session !== session) continue
      const owner = nodes[paths.brokerId(broker)]?.ephemeralOwner ?? null
      if (owner !== session) return { broker, session, registeredTo: owner }
    }
    return null
  },
})

/**
 * For the controller, a broker that registers again is another broker. Requests for the earlier registration must not
 * affect the later one.
 */
export const requestsReachTheLifeTheyAreMeantFor = always<ClusterState>({
  name: "requests-reach-the-life-they-are-meant-for",
  exercisedBy: brokerReturn,
  says: "A re-registered broker ignores controller requests meant for its earlier registration",
  cites: ["kafka.broker-epoch-check", "kafka.bounce-detection"],
  broken: ({
    history: {
      misdirected: [request],
    },
  }) => (request ? { ...request } : null),
})
