import type { ZooKeeperEnsemble } from "../../tools/real-servers/zookeeper-ensemble.ts"
import { addressOf } from "../../tools/real-servers/zookeeper-server.ts"
import { ZooKeeperWorkload } from "../../tools/test/zookeeper/concurrent/index.ts"
import { HistoryRecorder } from "../../tools/wire/recorder/history.ts"
import { type HistoryPlan, recordPhase } from "../faults.ts"

/** Clients work below a new node while servers fail. Once all of them are back, everything is read at each server. */
export async function recordZooKeeper(ensemble: ZooKeeperEnsemble, recording: HistoryPlan): Promise<HistoryRecorder> {
  const history = new HistoryRecorder("zookeeper", {}, { release: "zookeeper-3.9.4", ...recording })
  const place = {
    addresses: ensemble.servers.map(addressOf),
    forms: { create2: true, getChildren2: true },
    root: `/history${recording.seed}`,
  }
  await recordPhase(
    history,
    recording,
    (assignment) => new ZooKeeperWorkload(place, assignment),
    async () => ensemble,
  )
  return history
}
