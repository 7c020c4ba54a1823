import type { ClusterServer } from "../server.ts"
import type { BrokerSetting } from "../settings.ts"
import type { ServerTimer } from "../timers.ts"
import { topicsAt } from "../topic-index.ts"
import { isInternal } from "../topics.ts"
import { compactIfDirty, deleteOldSegments, expireProducers, type RunningLog, runningLogs } from "./logs.ts"
import { expireOffsets } from "./offsets.ts"

/** The periodic tasks of the brokers. */
export function* cleanupTimers(server: ClusterServer): Iterable<ServerTimer> {
  const every = (key: BrokerSetting, fire: () => void): ServerTimer => ({
    kind: "cleanup",
    key,
    ms: server.number(key),
    fire,
  })
  if (server.plan.settings.flag("log.cleaner.enable"))
    yield every("log.cleaner.backoff.ms", () => onEachLog(server, compactIfDirty))
  yield every("log.retention.check.interval.ms", () => onEachLog(server, deleteOldSegments))
  yield every("producer.id.expiration.check.interval.ms", () => onEachLog(server, expireProducers))
  yield every("offsets.retention.check.interval.ms", () => expireOffsets(server))
}

function onEachLog(server: ClusterServer, task: (log: RunningLog) => void): void {
  for (const topic of topicsAt(server).byName.values())
    if (!isInternal(topic.name)) for (const log of runningLogs(server, topic)) task(log)
}
