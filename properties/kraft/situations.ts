// What exercises the properties of KRaft's active controller.

import { sameData } from "../../src/engine/data.ts"
import type { KraftCluster } from "../../src/model/kraft/index.ts"
import { inState, inStep } from "../define-situation.ts"
import { storedPartitions } from "../kafka/stored-partitions.ts"
import { findMetadataChange } from "./metadata-change.ts"

const newestVersion = ({ metadataLog }: KraftCluster) => metadataLog.versions.at(-1)

export const uncommittedMetadata = inState<KraftCluster>(
  "metadata that is not committed yet",
  (state) => (newestVersion(state)?.offset ?? 0) > state.metadataLog.committed,
)

export const inactiveBroker = inState<KraftCluster>("a broker that is fenced or shutting down", (state) =>
  Object.values(newestVersion(state)?.metadata.brokers ?? {}).some((broker) => broker.isFenced || broker.isStopping),
)

export const eligibleReplica = inState<KraftCluster>("an eligible leader replica", (state) =>
  [...Object.values(newestVersion(state)?.metadata.partitions ?? {}), ...storedPartitions(state)].some(
    ({ elr = [] }) => elr.length > 0,
  ),
)

export const replicaRemoval = inStep<KraftCluster>("a reassignment that removes a replica", (before, after) => {
  const change = findMetadataChange(before, after)
  return Object.entries(change?.is.partitions ?? {}).some(([partition, { replicas }]) =>
    change?.was.partitions[partition]?.replicas.some((broker) => !replicas.includes(broker)),
  )
})

export const registrationChange = inStep<KraftCluster>(
  "a new controller, or a broker that registers or is fenced",
  (before, after, { action }) =>
    action === "RegisterAgain" ||
    before.controller.epoch !== after.controller.epoch ||
    !sameData(newestVersion(before)?.metadata.brokers, newestVersion(after)?.metadata.brokers),
)
