// Lists the replicas of the partitions that matter to an incident. A result shows them, because it holds only for that
// placement.

import { storedMetadata } from "../../../../properties/kafka/stored-partitions.ts"
import type { Where } from "../../../engine/index.ts"
import { topicOf } from "../../../model/broker/index.ts"
import { listAssigned } from "../../../model/broker/partition-ids.ts"
import { cached } from "../../../support/collections.ts"
import { isKafkaState } from "../../events/states.ts"
import type { IncidentPlan } from "../../run/plan.ts"
import { resolveEvent } from "../../run/resolved-event.ts"
import type { Loss } from "../losses/losses.ts"
import type { Trouble } from "./trouble.ts"

export interface ListedReplicas {
  readonly partition: string
  /** The first is the preferred leader. */
  readonly brokers: readonly number[]
}

/** Each timing of a plan has the same events. */
const subjectsByPlan = new WeakMap<IncidentPlan, readonly Where[]>()

/** The partitions that the events name, also by default or through their topic. */
export function selectNamedPartitions(plan: IncidentPlan, all: readonly string[]): readonly string[] {
  const named = cached(subjectsByPlan, plan, () =>
    plan.events.map(
      (event): Where =>
        event.step === undefined ? { ...resolveEvent(plan.start.after, event) } : (event.step.choice as Where),
    ),
  )
  return all.filter((one) =>
    named.some(({ partition, topic }) => (partition === undefined ? topic === topicOf(one) : partition === one)),
  )
}

/** First the partitions with a loss, then those that the events name, and then those with a trouble. */
export function listReplicas(
  plan: IncidentPlan,
  state: object,
  lost: readonly Loss[],
  troubles: readonly Trouble[],
): readonly ListedReplicas[] {
  if (!isKafkaState(state)) return []
  const all = Object.entries(storedMetadata(state).topics).flatMap(([topic, stored]) =>
    listAssigned(topic, stored).map(([partition, brokers]) => ({ partition, brokers })),
  )
  const names = new Set([
    ...lost.map(({ partition }) => partition),
    ...selectNamedPartitions(
      plan,
      all.map(({ partition }) => partition),
    ),
    ...troubles.filter(({ kind }) => kind !== "degraded").map(({ subject }) => subject),
    ...troubles.map(({ subject }) => subject),
  ])
  const reduction = plan.setup.reduction
  const byName = new Map(all.map((one) => [one.partition, one]))
  // A reduced model may have moved a partition to other brokers. The result shows its real replicas.
  for (const one of reduction?.partitions.values() ?? []) {
    const brokers = reduction?.real.partitions.get(one.name)?.replicas ?? []
    if (brokers !== one.replicas) byName.set(one.name, { partition: one.name, brokers })
  }
  return [...names].flatMap((name) => byName.get(name ?? "") ?? [])
}
