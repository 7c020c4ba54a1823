import type { BrokerId, DataPlane } from "./state.ts"

/** Whether a broker's process is running. */
export const isUp = (state: Pick<DataPlane, "brokers">, broker: BrokerId): boolean =>
  state.brokers[broker]?.status === "up"

/** Whether a broker accepts requests. It does from its first registration on, even after its session has expired. */
export const isServing = (state: Pick<DataPlane, "brokers">, broker: BrokerId): boolean =>
  isUp(state, broker) && state.brokers[broker]?.brokerEpoch !== null && state.brokers[broker]?.isStarting !== true
