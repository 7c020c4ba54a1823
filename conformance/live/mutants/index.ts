import type { WrongServer } from "../wrong-server.ts"
import { wrongClassicGroups } from "./classic-groups.ts"
import { wrongCommittedOffsets } from "./committed-offsets.ts"
import { wrongConsumerGroups } from "./consumer-groups.ts"
import { wrongFetch } from "./fetch.ts"
import { wrongIdempotence } from "./idempotence.ts"
import { wrongIsolation } from "./isolation.ts"
import { wrongMetadata } from "./metadata.ts"
import { wrongOffsets } from "./offsets.ts"
import { wrongProduce } from "./produce.ts"
import { wrongProtocol } from "./protocol.ts"
import { wrongTopics } from "./topics.ts"
import { wrongTransactions } from "./transactions.ts"

/** At least one for each rule of the Kafka model. */
export const wrongServers: readonly WrongServer[] = [
  ...wrongProtocol,
  ...wrongMetadata,
  ...wrongTopics,
  ...wrongProduce,
  ...wrongFetch,
  ...wrongOffsets,
  ...wrongIsolation,
  ...wrongIdempotence,
  ...wrongTransactions,
  ...wrongCommittedOffsets,
  ...wrongClassicGroups,
  ...wrongConsumerGroups,
]
