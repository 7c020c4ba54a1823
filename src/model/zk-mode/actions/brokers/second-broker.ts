import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { isServing } from "../../../broker/liveness.ts"
import { brokerProcess } from "../../../broker/names.ts"
import { replaceProcess } from "../../../broker/replaced-process.ts"
import type { BrokerId } from "../../../broker/state.ts"
import {
  connect,
  type EnsembleSetup,
  leaderServer,
  newestTreeOf,
  writeThroughLeader,
} from "../../../zookeeper/index.ts"
import type { ZkBehaviour, ZkKafka } from "../../kafka.ts"
import { paths } from "../../paths.ts"
import type { ClusterState } from "../../state.ts"
import { processesWithZooKeeper } from "./lifecycle.ts"

/** A second process starts with the id of a broker. It gets the id if the session of the first process has expired. */
export const startSecondBroker = (kafka: ZkKafka, ensemble: EnsembleSetup): Action<ClusterState> =>
  action<ClusterState, { broker: BrokerId }>("StartSecondBroker", {
    kind: "fault",
    spends: "secondBrokers",
    cites: ["kafka.broker-registration", "kafka.replaced-broker"],
    choices: kafka.brokers.map((broker) => ({ broker })),
    guard(state, { broker }) {
      const leader = leaderServer(state, "majority", ensemble.replacedRules)
      return leader !== null && (isRegistered(state, leader, broker) || isServing(state, broker))
    },
    effect(draft, { broker }) {
      const leader = leaderServer(draft, "majority", ensemble.replacedRules) as number
      if (isRegistered(draft, leader, broker)) return registerTwice(kafka, ensemble, draft, broker)
      replaceProcess(kafka, draft, broker, processesWithZooKeeper(kafka))
      connect(draft, brokerProcess(broker), leader)
    },
  })

const isRegistered = (state: Visible<ClusterState>, leader: number, broker: BrokerId): boolean =>
  newestTreeOf(state, leader).nodes[paths.brokerId(broker)] !== undefined

/**
 * The id is in use, so ZooKeeper rejects the second process, and in today's Kafka nothing changes. The model keeps no
 * state for that process. It only makes the writes by which an old release deletes the registration, or a mutant takes
 * it over.
 */
function registerTwice(
  { behaviour }: ZkKafka,
  ensemble: EnsembleSetup,
  draft: Draft<ClusterState>,
  broker: BrokerId,
): void {
  const path = paths.brokerId(broker)
  const create = { op: "create", path, data: { broker } } as const
  const isRefused = writeThroughLeader(draft, ensemble, null, create)?.ok === false
  if (!isRefused || !deletesRegistration(behaviour)) return
  writeThroughLeader(draft, ensemble, null, { op: "delete", path, version: -1 })
  if (takesOverId(behaviour)) writeThroughLeader(draft, ensemble, null, create)
}

/** A mutant: the second process registers in place of the first. */
const takesOverId = ({ brokerRegistration }: ZkBehaviour): boolean => brokerRegistration === "overwrite"

/** With KAFKA-1971, and in the mutant, the second process deletes the registration of the first. */
const deletesRegistration = ({ brokerRegistration }: ZkBehaviour): boolean => brokerRegistration !== "exclusive"
