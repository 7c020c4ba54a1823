import type { BrokerId } from "../../broker/index.ts"
import { those } from "../../story-parts.ts"
import { listsDeletedTopic } from "../controller/elr-index.ts"
import { hasRemovedLastLeader } from "../controller/lock-outs.ts"
import type { Metadata } from "../state.ts"

/** Why the controller may throw at the requests of a broker that cannot join. */
export const lockOutReasons = (metadata: Metadata, broker: BrokerId): readonly string[] => [
  ...those([
    listsDeletedTopic(metadata, broker),
    `The controller's index of eligible replicas still lists broker ${broker} for a deleted topic.`,
  ]),
  ...Object.entries(metadata.partitions)
    .filter(([, partition]) => hasRemovedLastLeader(partition))
    .map(
      ([name, { lastLeader }]) =>
        `Broker ${lastLeader} is the last known leader of ${name}, but is not one of its replicas.`,
    ),
]
