import type { AdminRequest, AdminTopicSettings } from "../../../src/model/broker/requests.ts"
import type { PartitionRegistration } from "../../../src/model/kraft/controller/partition.ts"
import {
  administer,
  committedVersion,
  type KraftCluster,
  kraftCluster,
  kraftClusterConfig,
  noKraftBudgets,
} from "../../../src/model/kraft/index.ts"
import { runUntil } from "./kraft.ts"
import { run } from "./zookeeper.ts"

/** A cluster at rest. Each event returns the cluster when it is at rest again. */
interface Administered {
  readonly state: KraftCluster
  /** The answer to the last event, if that was a request. */
  readonly answer: string | undefined
  partition(index?: number): PartitionRegistration | undefined
  ask(request: AdminRequest): Administered
  does(action: string, choice: object): Administered
  kill(broker: number): Administered
}

/** For tests: three brokers with KRaft, and a new topic with one partition on these replicas. */
export function administered(
  replicas: readonly number[],
  settings: Partial<AdminTopicSettings> = {},
  { kraft = {}, kafka = {} }: { readonly kraft?: object; readonly kafka?: object } = {},
): Administered {
  const config = kraftClusterConfig.parse({
    kraft,
    kafka: { consumer: "idle", topics: { orders: { exists: false, expandsTo: 2 } }, ...kafka },
    start: "settled",
    budgets: { ...noKraftBudgets, brokerCrashes: 2, lostDisks: 1, records: 1, freeReassignments: 1 },
  })
  const model = kraftCluster(config)
  function atRest(from: KraftCluster, answer?: string): Administered {
    const state = runUntil(model, from)
    const does = (action: string, choice: object): Administered => atRest(run(model, state, [action, choice]))
    return {
      state,
      answer,
      partition: (index = 0) => committedVersion(state).metadata.partitions[`orders-${index}`],
      ask(request) {
        const answered = administer(config, state, "orders", request)
        return atRest(answered.state, answered.answer)
      },
      does,
      kill: (broker) => does("CrashBroker", { broker }),
    }
  }
  const standard = { minInsyncReplicas: 1, uncleanElection: false }
  return atRest(model.initial).ask({ is: "create", assignment: [replicas], ...standard, ...settings })
}
