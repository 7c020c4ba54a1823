import { brokerIn, type Kip966BrokerId, type Kip966State } from "../../../src/model/published/kip-966/index.ts"

export const brokersOf = ({ brokers }: Kip966State): readonly Kip966BrokerId[] => Object.keys(brokers).map(Number)

/** Whether a broker leads in the current leader epoch. Earlier leaders may not know yet that they were replaced. */
export function isCurrentLeader(state: Kip966State, id: Kip966BrokerId): boolean {
  const { partitionStatus, metadata } = brokerIn(state, id)
  return partitionStatus === "Leader" && metadata.leaderEpoch === state.partition.leaderEpoch
}
