import { describe, expect, test } from "vitest"
import {
  clusterOf,
  controllerOf,
  recordsAt,
  runUntil,
  threeReplicas,
} from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { replicaName } from "../../broker/index.ts"
import type { ClusterState } from "../state.ts"

const partition = "orders-0"

/** One partition with one record, on broker 1 of two. */
function written(stopReplicaEpoch: string, budgets: Record<string, number>) {
  const topics = { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
  const kafka = { brokers: 2, clients: 1, topics, stopReplicaEpoch }
  const model = clusterOf({ zookeeper: { servers: 1 }, kafka }, { records: 1, reassignments: 2, ...budgets })
  return {
    model,
    state: runUntil(model, run(model, model.initial, ["Produce", { client: 1, partition, acks: "all" }])),
  }
}

const move = (from: number, to: number, state: ClusterState) =>
  ["ReassignReplica", { broker: controllerOf(state), partition, from, to }] as const

describe("a late request to delete a replica that has been added again", () => {
  function handledLate(stopReplicaEpoch: string) {
    const { model, state } = written(stopReplicaEpoch, { stopReplicasResent: 1 })
    const link = `broker${controllerOf(state)}>broker1`
    const requested = runUntil(model, run(model, state, [...move(1, 2, state)]), {
      until: ({ controlChannels }) => {
        const next = controlChannels[link]?.[0]
        return next?.kind === "StopReplica" && next.partitions.every(({ deletePartition }) => deletePartition)
      },
    })
    const again = run(model, requested, ["ResendStopReplica", { broker: 1, controller: controllerOf(state) }])
    const hold = ({ action }: { readonly action: string }) => action === "HandleLateStopReplica"
    const gone = runUntil(model, again, { hold })
    expect(gone.replicas[replicaName(1, partition)]).toBeNull()
    const back = runUntil(model, run(model, gone, [...move(2, 1, gone)]), { hold })
    expect(recordsAt(back, 1, partition)).toEqual([1])
    return run(model, back, ["HandleLateStopReplica", { broker: 1 }])
  }

  test("is refused, because its leader epoch is below that of the replica", () => {
    expect(recordsAt(handledLate("notBelow"), 1, partition)).toEqual([1])
    expect(recordsAt(handledLate("above"), 1, partition)).toEqual([1])
  })

  test("deletes the only copy of the records if the epoch is not checked", () => {
    expect(handledLate("none").replicas[replicaName(1, partition)]).toBeNull()
  })
})

describe("a request to delete a replica, in the leader epoch in which it was added", () => {
  function cancelled(stopReplicaEpoch: string) {
    const { model, state } = written(stopReplicaEpoch, {})
    const hold = ({ action }: { readonly action: string }) => action === "HandleFetch"
    const under = runUntil(model, run(model, state, [...move(1, 2, state)]), { hold })
    const cancel = ["CancelReassignment", { broker: controllerOf(under), partition }] as const
    return runUntil(model, run(model, under, [...cancel])).replicas[replicaName(2, partition)]
  }

  test("is accepted", () => {
    expect(cancelled("notBelow")).toBeNull()
    expect(cancelled("none")).toBeNull()
  })

  test("was refused when the epoch had to be higher", () => {
    expect(cancelled("above")).toMatchObject({ leader: 1, leaderEpoch: 1 })
  })
})

test.each([
  ["refused", [{ kind: "ProduceResponse", error: "NOT_LEADER" }]],
  ["unanswered", []],
])(
  "a produce request that waits at a deleted replica is %s, and the producer goes on",
  (waitingAtStoppedReplica, answers) => {
    const model = clusterOf(threeReplicas({ waitingAtStoppedReplica }), { records: 1, topicsDeleted: 1 })
    const hold = ({ action }: { readonly action: string }) => action === "HandleFetch"
    const waiting = runUntil(model, run(model, model.initial, ["Produce", { client: 1, partition, acks: "all" }]), {
      hold,
    })
    const deleting = run(model, waiting, ["DeleteTopic", { broker: controllerOf(waiting), topic: "orders" }])
    const deleted = runUntil(model, deleting, {
      hold,
      until: ({ replicas }) => replicas[replicaName(1, partition)] === null,
    })
    expect(deleted.clientChannels["broker1>client1"]).toMatchObject(answers)
    expect(runUntil(model, deleted).clients.client1?.pipeline.requests).toEqual([])
  },
)
