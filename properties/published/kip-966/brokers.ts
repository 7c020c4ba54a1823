import { type BrokerId, brokerIn, type Kip966State } from "../../../src/model/published/kip-966/index.ts"

export const brokersOf = ({ brokers }: Kip966State): readonly BrokerId[] => Object.keys(brokers).map(Number)

/** Whether a broker leads in the current leader epoch. Earlier leaders may not know yet that they were replaced. */
export function isCurrentLeader(state: Kip966State, id: BrokerId): boolean {
  const { partitionStatus, metadata } = brokerIn(state, id)
  return partitionStatus === "Leader" && metadata.leaderEpoch === state.partition.leaderEpoch
}
