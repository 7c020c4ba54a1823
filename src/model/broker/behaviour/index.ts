import { administrationSettings } from "../../zk-mode/behaviour/administration.ts"
import { brokersBehaviour } from "../../zk-mode/behaviour/brokers.ts"
import { controlRequestsBehaviour } from "../../zk-mode/behaviour/control-requests.ts"
import { controllerBehaviour } from "../../zk-mode/behaviour/controller.ts"
import { reassignmentBehaviour } from "../../zk-mode/behaviour/reassignment.ts"
import { sessionsBehaviour } from "../../zk-mode/behaviour/sessions.ts"
import { clientsBehaviour } from "./clients.ts"
import { diskBehaviour } from "./disk.ts"
import { isrBehaviour } from "./isr.ts"
import { replicationBehaviour } from "./replication.ts"
import { topicsBehaviour } from "./topics.ts"

/** Every choice between the current behaviour of Kafka and that of an older version, or a wrong one. */
export const behaviourChoices = {
  ...replicationBehaviour,
  ...isrBehaviour,
  ...diskBehaviour,
  ...controllerBehaviour,
  ...controlRequestsBehaviour,
  ...brokersBehaviour,
  ...sessionsBehaviour,
  ...topicsBehaviour,
  ...reassignmentBehaviour,
  ...clientsBehaviour,
  ...administrationSettings,
}
