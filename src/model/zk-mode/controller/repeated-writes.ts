/**
 * A write whose response was lost is sent again, and refused for its version. Kafka then reads the state and starts over, without
 * noticing that the state is its own (PartitionStateMachine.electLeaderForPartitions). So it elects the same leader in one more epoch.
 * A replica that has left the ISR needs no second write, but the last member never leaves it.
 *
 * The model does this only with `makesRedundantWrites`. Otherwise the controller goes on with the state that it finds.
 */

import type { Draft } from "immer"
import { sameData } from "../../../engine/data.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"
import { startTask } from "./event-queue.ts"
import type { ReadResults } from "./read-results.ts"
import type { PartitionTransition, StateWrite, ZkController } from "./state.ts"
import { isElection, stateInNewEpoch } from "./transitions.ts"

export const transitionsOf = (task: StateWrite): readonly PartitionTransition[] =>
  task.kind === "writing" ? task.transitions : [task.transition]

/** Reads the states of the partitions whose writes in a task were refused. */
export function readRefused(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  refused: StateWrite,
  partitions: readonly PartitionName[],
): void {
  const reading = { kind: "reading", event: "states", partitions } as const
  startTask(kafka, draft, me, kafka.behaviour.makesRedundantWrites ? { ...reading, refused } : reading)
}

/** The task that repeats those of the refused writes that turn out to be stored. Undefined if there are none. */
export function planRepetition(
  kafka: ZkKafka,
  controller: ZkController,
  refused: StateWrite,
  found: ReadResults,
): StateWrite | undefined {
  const transitions = transitionsOf(refused).flatMap((transition) => {
    const { partition, next } = transition
    const { data, version } = found.get(paths.state(partition)) ?? {}
    if (version === undefined || !sameData(data, next) || !isRepeated(controller, transition)) return []
    return [{ partition, next: stateInNewEpoch(kafka, controller, { ...next, version }, next), expected: version }]
  })
  const [transition] = transitions
  if (transition === undefined) return undefined
  return refused.kind === "writing" ? { ...refused, transitions } : { ...refused, transition }
}

/** Whether Kafka makes a stored write again: an election, or a write that has left the ISR as large as it was. */
const isRepeated = (controller: ZkController, transition: PartitionTransition): boolean =>
  isElection(controller, transition) ||
  transition.next.isr.length === controller.states[transition.partition]?.isr.length
