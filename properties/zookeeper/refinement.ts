import type { EnabledStep } from "../../src/engine/index.ts"
import { type ZooKeeperState, zooKeeper, zooKeeperConfig } from "../../src/model/zookeeper/index.ts"
import { checkTraceInclusion, type InclusionResult } from "../trace-inclusion.ts"

type Given = Readonly<Record<string, unknown>>

/**
 * Two models to compare: their common configuration, a wrong choice of the finer one, and what the coarser one needs in
 * addition.
 */
export interface GrainComparison {
  readonly grain: "zab" | "server"
  readonly given: Given
  readonly wrong?: Given
  /** A leader that is only slow corresponds to one that is cut off for a while with `grain: atomic`. */
  readonly besides?: Given
}

const modelOf = (given: Given) => zooKeeper(zooKeeperConfig.parse({ clients: 1, attachedTo: 1, ...given }))

/** The finest choices that can be searched completely. */
const coarser = { election: "oracleWithEpoch", newLeaderSteps: "atOnce", snapshotTransfer: "atOnce" } as const

/**
 * Whether clients can see nothing with the finer level of detail that they cannot also see with `grain: atomic`. If so,
 * what is proved with `grain: atomic`, also about Kafka, holds for the finer level too. Both levels allow what
 * ZooKeeper does not guarantee to prevent: a deposed leader that has not noticed answers reads and syncs from old data.
 */
export const compareGrains = ({ grain, given, wrong = {}, besides = {} }: GrainComparison): InclusionResult =>
  checkTraceInclusion(
    modelOf({ ...given, zookeeper: { ...coarser, grain, ...wrong } }),
    modelOf({ ...given, budgets: { ...(given.budgets as Given), ...besides } }),
    observeClients,
  )

type ClientStep = { readonly client: string }

/** Values that differ between levels of detail, such as session ids. */
const hidden = new Set(["zxid", "czxid", "mzxid", "pzxid", "session", "ephemeralOwner", "armed"])

/**
 * What clients see of an ensemble: their requests, the responses and events that they receive, and lost connections.
 * They do not see which server they are connected to, or what servers do among themselves.
 */
function observeClients(before: ZooKeeperState, { action, choice }: EnabledStep<ZooKeeperState>): string | null {
  const { client } = choice as ClientStep
  const known = before.zkClients[client]
  if (known === undefined || action === "ServeRequest" || action.startsWith("Expire")) return null
  if (action === "ClientConnects") return null
  if (action === "ClientDisconnects") return known.phase === "connected" ? `${client} is disconnected` : null
  if (action !== "ClientReceives") return `${client}: ${action}`
  const message = before.zkChannels[`zk${known.server}>${client}`]?.[0]
  return `${client} hears ${JSON.stringify(message, (key, value) => (hidden.has(key) ? undefined : value))}`
}
