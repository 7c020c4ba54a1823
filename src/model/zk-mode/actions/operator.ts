import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/state.ts"
import { type Ensemble, leaderServer, writeThroughLeader } from "../../zookeeper/index.ts"
import type { ZkBehaviour, ZkKafka } from "../kafka.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"

/** What an operator does directly in ZooKeeper, on purpose or by mistake. */
export function operatorActions(kafka: ZkKafka, ensemble: Ensemble): Action<ClusterState>[] {
  const deleteControllerNode = action<ClusterState, Record<string, never>>("DeleteControllerNode", {
    kind: "fault",
    spends: "controllerMoves",
    cites: ["kafka.controller-election"],
    choices: [{}],
    guard: (state) => {
      const leader = leaderServer(state)
      return leader !== null && state.servers[leader]?.tree.nodes[paths.controller] !== undefined
    },
    effect: (draft) => writeThroughLeader(draft, ensemble, null, { op: "delete", path: paths.controller, version: -1 }),
  })

  /**
   * The second process itself is not modelled. If it is refused, it stops. If it takes over the id, it answers nobody.
   */
  const startSecondBroker = action<ClusterState, { broker: BrokerId }>("StartSecondBroker", {
    kind: "fault",
    spends: "secondBrokers",
    cites: ["kafka.broker-registration"],
    choices: kafka.brokers.map((broker) => ({ broker })),
    guard: (state, { broker }) => {
      const leader = leaderServer(state)
      return leader !== null && state.servers[leader]?.tree.nodes[paths.brokerId(broker)] !== undefined
    },
    effect(draft, { broker }) {
      const path = paths.brokerId(broker)
      const create = { op: "create", path, data: { broker } } as const
      const isRefused = writeThroughLeader(draft, ensemble, null, create)?.ok === false
      if (!isRefused || !deletesRegistration(kafka.behaviour)) return
      writeThroughLeader(draft, ensemble, null, { op: "delete", path, version: -1 })
      if (takesOverId(kafka.behaviour)) writeThroughLeader(draft, ensemble, null, create)
    },
  })

  return [deleteControllerNode, startSecondBroker]
}

/** A wrong model: the second process registers in place of the first. */
const takesOverId = ({ brokerRegistration }: ZkBehaviour): boolean => brokerRegistration === "overwrite"

/** With KAFKA-1971, and in the wrong model, the second process deletes the registration of the first. */
const deletesRegistration = ({ brokerRegistration }: ZkBehaviour): boolean => brokerRegistration !== "exclusive"
