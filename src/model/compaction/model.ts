import type { Model } from "../../engine/model.ts"
import { withDeliveries } from "../network/prompt.ts"
import { inFixedOrder } from "../schedule.ts"
import { upTo } from "../up-to.ts"
import { cleanupActions } from "./cleanup.ts"
import { clientActions } from "./clients.ts"
import type { CompactionConfig } from "./config.ts"
import { compactionTimeline } from "./descriptions.ts"
import { emptyLog } from "./log.ts"
import { replicationActions } from "./replication.ts"
import type { CompactedPartition } from "./state.ts"

/**
 * The model `compaction`: one partition whose replicas compact and delete their logs independently. Broker 1 leads at the start,
 * in epoch 0. The actions are sorted by name, because their schedule is empty. With `prompt: [fetches]`, `Replicate` happens
 * within the step that enables it. It waits for no message, so it has no `carriers`.
 */
export function compaction(config: CompactionConfig): Model<CompactedPartition> {
  const brokers = upTo(config.kafka.replicationFactor)
  const actions = inFixedOrder([...clientActions(config), ...replicationActions(config), ...cleanupActions(config)], [])
  const model: Model<CompactedPartition> = {
    name: "compaction",
    components: { logs: "each", budgets: "each", history: "each" },
    initial: {
      logs: {
        ...Object.fromEntries(brokers.map((id) => [id, emptyLog()])),
        1: { ...emptyLog(), epochs: [{ epoch: 0, startOffset: 0 }] },
      },
      leader: 1,
      isr: brokers,
      down: [],
      now: 0,
      written: [],
      consumer: null,
      budgets: config.budgets,
      history: { committed: 0, deletedBelow: 0, lastSent: {}, overdue: [] },
    },
    actions,
    story: compactionTimeline,
    symmetry: { none: "the first member of the ISR succeeds a crashed leader" },
  }
  const prompt = actions.filter(({ name }) => name === "Replicate" && config.prompt.includes("fetches"))
  return withDeliveries(
    model,
    prompt.map((action) => ({ action, carriers: null })),
  )
}
