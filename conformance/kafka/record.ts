import { setTimeout as sleep } from "node:timers/promises"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { connectToKafka } from "../../tools/test/kafka/cluster.ts"
import { type FaultRound, ownPrefix } from "../../tools/test/options.ts"
import { HistoryRecorder } from "../../tools/wire/recorder/history.ts"
import { parseUrl } from "../../tools/wire/url.ts"
import { type FaultableServers, type HistoryPlan, recordPhase } from "../faults.ts"
import { findMissingKinds } from "./operations.ts"
import { createFaultTarget } from "./roles.ts"

/** Lets the clients work until they have done each kind of operation, or for a minute. */
async function untilAllKinds(history: HistoryRecorder): Promise<void> {
  for (let left = 120; left > 0 && findMissingKinds(history.lines).length > 0; left -= 1) await sleep(500)
}

/** Clients work on new topics while servers fail. Once all of them are back, everything is read to its end. */
export async function recordKafka(cluster: RealKafkaCluster, recording: HistoryPlan): Promise<HistoryRecorder> {
  const history = new HistoryRecorder("kafka", {}, { release: cluster.plan.release, ...recording })
  const reach = { prefix: `${ownPrefix}history${recording.seed}`, timeout: 15_000, access: {} }
  const server = await connectToKafka(parseUrl(cluster.url).addresses, {
    ...reach,
    allowAdvertised: false,
    allowShared: false,
  })
  const target = async ({ leader }: FaultRound): Promise<FaultableServers> => {
    await untilAllKinds(history)
    return createFaultTarget(cluster, leader?.id)
  }
  await recordPhase(history, recording, server.createWorkload, target).finally(server.close)
  return history
}
