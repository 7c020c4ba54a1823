/** Sequences of calls that the model takes as one step, or not at all: a whole election, and the way to its start state. */

import { upTo } from "../../../src/model/up-to.ts"
import { parentPath, sharedPath } from "../../../src/model/zookeeper/data/paths.ts"
import type { ZooKeeperConfig } from "../../../src/model/zookeeper/index.ts"
import type { Facts } from "../runner.ts"
import type { EnsembleStatus, RealEnsemble } from "./ensemble.ts"

type Call = readonly [op: string, fields: Facts]

/** Far more than five servers need to start. */
const callsMax = 1000

async function callUntilNoneIsLeft(
  real: RealEnsemble,
  list: (status: EnsembleStatus) => readonly Call[],
): Promise<void> {
  for (let count = 0; count < callsMax; count += 1) {
    const [next] = list(real.status)
    if (next === undefined) return
    await real.call(...next)
  }
  throw new Error(`ZooKeeper still has work after ${callsMax} calls`)
}

/** One to agree on the round, one to agree on the vote, and one for servers that have missed the end. */
const electionRounds = 3

/** Some servers exchange their votes, and hear from no others. Whom they elect is up to ZooKeeper. */
export async function electAmong(real: RealEnsemble, voters: readonly number[]): Promise<void> {
  const listDeliveries = ({ notifications }: EnsembleStatus): readonly Call[] =>
    voters.flatMap((server) =>
      voters
        .filter((from) => `${from}>${server}` in notifications)
        .map((from): Call => ["receiveNotification", { server, from }]),
    )
  for (let round = 0; round < electionRounds; round += 1) {
    for (const server of voters) {
      const { state, isDecided } = real.status.servers[server] ?? {}
      if (state === "looking" && !isDecided) await real.call("resendNotification", { server })
    }
    await callUntilNoneIsLeft(real, listDeliveries)
    for (const server of voters)
      if (real.status.servers[server]?.isDecided) await real.call("concludeElection", { server })
  }
}

/** Learners connect to their leader, and agree on its epoch. */
export async function discoverEpoch(real: RealEnsemble, learners: readonly number[]): Promise<void> {
  for (const op of ["connect", "deliverToLeader", "deliverToLearner", "deliverToLeader"])
    for (const server of learners) await real.call(op, { server })
}

/** Held threads go on before any packet arrives, so that its receiver reads. */
function listWork({ servers }: EnsembleStatus): readonly Call[] {
  const all = Object.entries(servers).map(([id, status]) => ({ server: Number(id), ...status }))
  return [
    ...all.flatMap(({ server, gates }) => Object.keys(gates).map((gate): Call => ["open", { server, gate }])),
    ...all.flatMap(({ server, connection }): Call[] =>
      connection?.toLearner.length ? [["deliverToLearner", { server }]] : [],
    ),
    ...all.flatMap(({ server, connection }): Call[] =>
      connection?.toLeader.length ? [["deliverToLeader", { server }]] : [],
    ),
  ]
}

/** Servers with empty disks elect a leader, create the model's two nodes, and write snapshots. */
export async function reachStartState(
  real: RealEnsemble,
  { servers: size, zookeeper }: ZooKeeperConfig,
): Promise<void> {
  // A factor of 0 sets no limit, and a negative one never lets a leader send its log.
  const snapshotSizeFactor = zookeeper.logOnDisk === "sent" ? 0 : -1
  await real.call("reset", { size, commitLogCount: zookeeper.commitLogCount, snapshotSizeFactor })
  for (const server of upTo(size)) await real.call("start", { server })
  await electAmong(real, upTo(size))
  await discoverEpoch(real, upTo(size - 1))
  await callUntilNoneIsLeft(real, listWork)
  for (const path of [sharedPath, parentPath])
    await real.call("submit", { server: size, operation: { op: "create", path } })
  await callUntilNoneIsLeft(real, listWork)
  for (const server of upTo(size)) await real.call("takeSnapshot", { server })
}
