import type { WrongServer } from "../wrong-server.ts"
import { wrongClassicGroups } from "./classic-groups.ts"
import { wrongCommittedOffsets } from "./committed-offsets.ts"
import { wrongConsumerGroups } from "./consumer-groups.ts"
import { wrongIdempotence } from "./idempotence.ts"
import { wrongProtocol } from "./protocol.ts"
import { wrongTransactions } from "./transactions.ts"

/** At least one for each rule of the Kafka model. */
export const wrongServers: readonly WrongServer[] = [
  ...wrongProtocol,
  ...wrongIdempotence,
  ...wrongTransactions,
  ...wrongCommittedOffsets,
  ...wrongClassicGroups,
  ...wrongConsumerGroups,
]
