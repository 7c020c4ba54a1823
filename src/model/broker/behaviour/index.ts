import { clientsBehaviour } from "./clients.ts"
import { diskBehaviour } from "./disk.ts"
import { isrBehaviour } from "./isr.ts"
import { replicationBehaviour } from "./replication.ts"
import { topicsBehaviour } from "./topics.ts"

/** The choices about brokers and clients that both modes offer. */
export const sharedChoices = {
  ...replicationBehaviour,
  ...isrBehaviour,
  ...diskBehaviour,
  ...topicsBehaviour,
  ...clientsBehaviour,
}
