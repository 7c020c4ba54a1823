import { type KafkaEvent, kafkaEvents } from "./events.ts"
import { visiblePartition } from "./model/partition.ts"
import type { VisiblePartitionRules } from "./model/state.ts"
import { partitionObserver } from "./observer.ts"
import { kafkaSettings } from "./settings.ts"

/** What a correct partition can show its clients, without transactions and groups. The checker is compared with this. */
export const kafkaDefinition = {
  ...kafkaEvents,
  end: { process: "", type: "event", f: "end" } as KafkaEvent,
  settings: kafkaSettings.transform(
    (given): VisiblePartitionRules => ({ ...given, compaction: given.compaction ?? given.gaps }),
  ),
  model: visiblePartition,
  observer: partitionObserver,
}
