import { runFairly } from "../../src/engine/healing.ts"
import { trackerIfLarge } from "../../src/engine/incremental/step-tracker.ts"
import { applyEffect, type Model, type Step } from "../../src/engine/index.ts"
import { listEnabledSteps, take } from "../../src/engine/walk.ts"
import {
  type BrokerId,
  clientProcess,
  type KafkaClientState,
  newClient,
  type PartitionName,
  replicaName,
} from "../../src/model/broker/index.ts"
import { isServing } from "../../src/model/broker/liveness.ts"
import { connected } from "../../src/model/network/channels.ts"
import type { KafkaClusterState } from "./stored-partitions.ts"

/** A client that starts in a settled cluster, to find out what the cluster still does. */
export interface ProbeClient {
  /** The leader of a partition, if the client finds and reaches it. */
  leaderOf(partition: PartitionName): BrokerId | null
  /** Whether a record that the client sends with acks=all is acknowledged. */
  canWrite(partition: PartitionName): boolean
  /** Whether the client reads a new record. It may skip the first one, as it does after an offset reset. */
  canRead(partition: PartitionName): boolean
}

/** Which client starts, and which broker it asks about the cluster. */
export interface ProbeStart {
  readonly client: number
  readonly bootstrap: BrokerId
  /** Whether it forgets what it knew. By default it does. */
  readonly forgets?: boolean
}

/** Ends a run that never settles. It is far more than one request needs, also if a consumer reads each earlier record first. */
const limitSteps = ({ counters }: KafkaClusterState): number => Math.max(2_000, 20 * counters.records)

/**
 * Starts one of the clients again, which asks one broker about the cluster. A real client asks others once a request has timed
 * out. Only protocol steps follow, so that all faults stay.
 */
export function startClient<S extends KafkaClusterState>(
  model: Model<S>,
  settled: S,
  { client, bootstrap, forgets = true }: ProbeStart,
): ProbeClient {
  const name = clientProcess(client)
  const stepsMax = limitSteps(settled)
  const protocol = model.actions.filter(({ kind }) => kind === "protocol")
  const started = applyEffect(settled, (draft) => {
    const { clients, budgets, clientChannels } = draft as KafkaClusterState as unknown as Changeable
    budgets.records = 2
    // A real consumer returns from its preferred follower to the leader after metadata.max.age.ms.
    for (const [process, one] of Object.entries(clients)) clients[process] = { ...one, preferred: {} }
    if (!forgets) return
    clients[name] = newClient
    for (const link of Object.keys(clientChannels)) if (link.split(">").includes(name)) clientChannels[link] = []
  })
  const mayRun = ({ action, choice }: Step): boolean =>
    action !== "RequestMetadata" || (choice as { readonly broker: BrokerId }).broker === bootstrap
  const limits = { mayRun, isPure: true, tracker: trackerIfLarge(model) }
  const informed = runFairly(protocol, started, stepsMax, limits).state
  /** The state after the client has sent a record and the cluster has run on, or null if the client cannot send. */
  const write = (from: S, partition: PartitionName, until: (state: S) => boolean): S | null => {
    const produce = model.actions.filter((action) => action.name === "Produce")
    const isWanted = (choice: unknown) => {
      const { client: sender, partition: to } = choice as { readonly client: number; readonly partition: string }
      return sender === client && to === partition
    }
    const step = listEnabledSteps(produce, from).find(({ choice }) => isWanted(choice))
    return step === undefined ? null : runFairly(protocol, take(from, step), stepsMax, { ...limits, until }).state
  }
  return {
    leaderOf(partition) {
      const leader = informed.clients[name]?.metadata?.partitions[partition]?.leader ?? null
      if (leader === null || !isServing(informed, leader)) return null
      const leads = informed.replicas[replicaName(leader, partition)]?.leadership != null
      return leads && connected(informed.links, name, `broker${leader}`) ? leader : null
    },
    canWrite(partition) {
      const isAcknowledged = ({ history, counters }: S): boolean =>
        history.acknowledged[partition]?.some(({ value }) => value === counters.records) === true
      const after = write(informed, partition, isAcknowledged)
      return after !== null && isAcknowledged(after)
    },
    canRead(partition) {
      const isRead = ({ history }: S): boolean =>
        (history.lastRead[`${name}/${partition}`]?.value ?? 0) > informed.counters.records
      const first = write(informed, partition, isRead)
      const last = first === null || isRead(first) ? first : write(first, partition, isRead)
      return last !== null && isRead(last)
    },
  }
}

interface Changeable {
  readonly clients: Record<string, KafkaClientState>
  readonly budgets: { records: number }
  readonly clientChannels: Record<string, readonly unknown[]>
}
