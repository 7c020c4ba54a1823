import type { ClassicOperations, ConsumerOperations } from "../../../strict/kafka/operations/groups.ts"
import type { OffsetOperations } from "../../../strict/kafka/operations/offsets.ts"
import type { KafkaCalls } from "../calls.ts"
import type { KafkaRunLink } from "../link.ts"
import { createClassicCalls } from "./classic.ts"
import { createConsumerCalls } from "./consumers.ts"
import { GroupRegistry } from "./group.ts"
import { createOffsetCalls } from "./offsets.ts"

/** The requests about groups: their offsets, and their members in both protocols. */
export function createGroupCalls(
  link: KafkaRunLink,
): KafkaCalls<keyof (OffsetOperations & ClassicOperations & ConsumerOperations)> {
  const registry = new GroupRegistry(link)
  return {
    ...createOffsetCalls(link, registry),
    ...createClassicCalls(link, registry),
    ...createConsumerCalls(link, registry),
  }
}
