import { type Action, action } from "../../../engine/model.ts"
import { intersect, replicaSet, subsets, without } from "../kafka/replica-sets.ts"
import { eachLeader } from "./choices.ts"
import type { Kip966Config } from "./config.ts"
import { changePartition, type Kip966ElectedLeader, nextElr } from "./partition-change.ts"
import { type BrokerSet, brokerIds, type Kip966Partition, type Kip966State } from "./state.ts"

interface Reassignment {
  readonly adding: BrokerSet
  readonly removing: BrokerSet
  readonly elected: Kip966ElectedLeader
}

type Next = Omit<Kip966Partition, "lastKnownElr" | "leader">

/**
 * The partition after its reassignment, with another leader epoch. `elr` is the set of eligible leader replicas of
 * KIP-966.
 */
export function completeReassignment(
  partition: Kip966Partition,
  isr: BrokerSet,
  replicas: BrokerSet,
  config: Kip966Config,
): Next {
  return {
    replicas,
    isr,
    elr: nextElr(partition, isr, replicas, config),
    leaderEpoch: partition.leaderEpoch + 1,
    partitionEpoch: partition.partitionEpoch + 1,
    adding: [],
    removing: [],
  }
}

/** The leaders that the controller can choose for a new ISR. Null is the present one, which stays if it can. */
export const leadersFor = ({ leader }: Kip966Partition, { isr }: Pick<Next, "isr">): readonly Kip966ElectedLeader[] =>
  leader !== null && isr.includes(leader) ? [null] : isr

/** An operator adds and removes replicas. The controller removes them at once if no new one has to catch up. */
export function reassignmentActions(config: Kip966Config): readonly Action<Kip966State>[] {
  const some = subsets(brokerIds(config))

  function next(partition: Kip966Partition, { adding, removing }: Reassignment): Next {
    const all = replicaSet([...partition.replicas, ...adding])
    const replicas = without(all, removing)
    const isr = without(partition.isr, removing)
    const isComplete = without(adding, isr).length === 0 && isr.length >= config.minIsr && replicas.length > 0
    if (isComplete) return completeReassignment(partition, isr, replicas, config)
    return { ...partition, replicas: all, partitionEpoch: partition.partitionEpoch + 1, adding, removing }
  }

  const reassign = action<Kip966State, Reassignment>("PerformPartitionReassignment", {
    kind: "workload",
    cites: ["published.kip-966-perform-partition-reassignment"],
    choices: some.flatMap((adding) =>
      some
        .filter((removing) => adding.length + removing.length > 0 && intersect(adding, removing).length === 0)
        .flatMap((removing) => eachLeader(config).map((elected) => ({ adding, removing, elected }))),
    ),
    guard({ counters, partition }, choice) {
      if (counters.reassignment >= config.reassignmentLimit) return false
      const { adding, removing, elected } = choice
      const { replicas } = partition
      return (
        partition.adding.length + partition.removing.length === 0 &&
        replicas.length + adding.length - removing.length >= config.minIsr &&
        intersect(adding, replicas).length === 0 &&
        without(removing, replicas).length === 0 &&
        leadersFor(partition, next(partition, choice)).includes(elected)
      )
    },
    effect(draft, choice) {
      const partition = draft.partition as Kip966Partition
      draft.counters.reassignment += 1
      changePartition(draft, { ...next(partition, choice), leader: choice.elected ?? partition.leader }, config)
    },
  })

  return [reassign]
}
