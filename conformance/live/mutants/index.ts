import type { ServerMutant } from "../server-mutant.ts"
import { classicGroupMutants } from "./classic-groups.ts"
import { committedOffsetMutants } from "./committed-offsets.ts"
import { consumerGroupMutants } from "./consumer-groups.ts"
import { fetchMutants } from "./fetch.ts"
import { idempotenceMutants } from "./idempotence.ts"
import { isolationMutants } from "./isolation.ts"
import { metadataMutants } from "./metadata.ts"
import { offsetMutants } from "./offsets.ts"
import { produceMutants } from "./produce.ts"
import { protocolMutants } from "./protocol.ts"
import { topicMutants } from "./topics.ts"
import { transactionMutants } from "./transactions.ts"

/** At least one for each rule of the Kafka model. */
export const serverMutants: readonly ServerMutant[] = [
  ...protocolMutants,
  ...metadataMutants,
  ...topicMutants,
  ...produceMutants,
  ...fetchMutants,
  ...offsetMutants,
  ...isolationMutants,
  ...idempotenceMutants,
  ...transactionMutants,
  ...committedOffsetMutants,
  ...classicGroupMutants,
  ...consumerGroupMutants,
]
