import type { Draft } from "immer"
import { replicaName } from "../../broker/names.ts"
import type { BrokerId, DataPlane } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"

/** Logs take over changed settings. Before KAFKA-8813 a log that did not exist yet kept the settings that were read for it. */
export const refreshLogSettings = ({ behaviour }: ZkKafka, draft: Draft<DataPlane>, id: BrokerId): void =>
  dropSettings(draft, id, (hasLog) => hasLog || behaviour.configInLogCreation === "refreshed")

/** Drops the settings of logs that a request has deleted, or has not created after all. */
export const dropUnusedLogSettings = (draft: Draft<DataPlane>, id: BrokerId): void =>
  dropSettings(draft, id, (hasLog) => !hasLog)

function dropSettings(draft: Draft<DataPlane>, id: BrokerId, isDropped: (hasLog: boolean) => boolean): void {
  const broker = draft.brokers[id]
  if (!broker?.logSettings) return
  for (const partition of Object.keys(broker.logSettings))
    if (isDropped(draft.replicas[replicaName(id, partition)] != null)) delete broker.logSettings[partition]
  if (Object.keys(broker.logSettings).length === 0) delete broker.logSettings
}
