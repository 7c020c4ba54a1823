import { type KafkaEvent, kafkaEvents } from "./events.ts"
import { visiblePartition } from "./model/partition.ts"
import { partitionObserver } from "./observer.ts"
import { kafkaSettings } from "./settings.ts"

/**
 * The reference model of one Kafka partition as clients see it, without transactions and groups, together with all that
 * is needed to run it along a history. Tests compare the fast checker with it. `end` is a line that they append, so
 * that the model can check the final reads.
 */
export const kafkaDefinition = {
  ...kafkaEvents,
  end: { process: "", type: "event", f: "end" } as KafkaEvent,
  settings: kafkaSettings,
  model: visiblePartition,
  observer: partitionObserver,
}
