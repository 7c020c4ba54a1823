import { createAsk } from "../../core/exchange.ts"
import type { ClassicOperations, ConsumerOperations } from "./groups.ts"
import type { LogOperations } from "./logs.ts"
import type { OffsetOperations } from "./offsets.ts"
import type { ProducerOperations } from "./producers.ts"
import type { TopicOperations } from "./topics.ts"

/** The requests that the model can send, with the fields of their responses. */
export interface StrictKafkaOperations
  extends LogOperations,
    TopicOperations,
    ProducerOperations,
    OffsetOperations,
    ClassicOperations,
    ConsumerOperations {}

export const ask = createAsk<StrictKafkaOperations>()
