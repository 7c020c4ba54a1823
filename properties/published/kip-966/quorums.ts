import { type Always, always, alwaysForEach } from "../../../src/engine/index.ts"
import {
  brokerIn,
  isApPending,
  type Kip966BrokerId,
  type Kip966Config,
  type Kip966State,
} from "../../../src/model/published/kip-966/index.ts"
import { brokersOf, isCurrentLeader } from "./brokers.ts"
import { isrChange, noElectableReplica } from "./situations.ts"

/** While the leader's ISR is too small, it commits nothing, so it need not wait for everybody. */
export const replicationQuorumSuperset = ({ minIsr }: Pick<Kip966Config, "minIsr">): Always<Kip966State> =>
  alwaysForEach<Kip966State, Kip966BrokerId>({
    name: "ReplicationQuorumSupersetProperty",
    exercisedBy: isrChange,
    says: "The current leader commits no record without all members of the controller's ISR and ELR",
    cites: ["published.kip-966-replication-quorum-superset"],
    each: brokersOf,
    broken(state, leader) {
      if (!isCurrentLeader(state, leader)) return null
      const broker = brokerIn(state, leader)
      const { isr, maximalIsr } = broker.metadata
      if (!isApPending(broker) && maximalIsr.join() !== isr.join()) return { leader, isr, maximalIsr }
      if (isr.length < minIsr) return null
      const missing = [...state.partition.isr, ...state.partition.elr].find((id) => !maximalIsr.includes(id))
      return missing === undefined ? null : { leader, maximalIsr, missing }
    },
  })

export const minIsrRecoveryQuorum = ({ minIsr }: Pick<Kip966Config, "minIsr">): Always<Kip966State> =>
  always<Kip966State>({
    name: "MinIsrRecoveryQuorum",
    exercisedBy: noElectableReplica,
    says: "If no replica can be elected, the controller knows as many former ELR members as the minimum ISR requires",
    cites: ["published.kip-966-min-isr-recovery-quorum"],
    broken({ partition: { isr, elr, lastKnownElr } }) {
      if (isr.length + elr.length > 0 || lastKnownElr.length === minIsr) return null
      return { lastKnownElr, minIsr }
    },
  })
