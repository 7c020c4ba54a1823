import type * as z from "zod"
import { fixedInKraft } from "../broker/behaviour/fixed-in-kraft.ts"
import { brokersAndClients, type Kafka } from "../broker/config.ts"
import { administrationSettings } from "./behaviour/administration.ts"
import { brokersBehaviour } from "./behaviour/brokers.ts"
import { controlRequestsBehaviour } from "./behaviour/control-requests.ts"
import { controllerBehaviour } from "./behaviour/controller.ts"
import { isrBehaviour } from "./behaviour/isr.ts"
import { reassignmentBehaviour } from "./behaviour/reassignment.ts"
import { sessionsBehaviour } from "./behaviour/sessions.ts"
import { topicsBehaviour } from "./behaviour/topics.ts"

/**
 * The key `kafka` of the model `cluster`: the shared keys, and the choices of the ZooKeeper mode. `fixedInKraft` has choices
 * about the shared broker that only this mode offers.
 */
export const kafkaConfig = brokersAndClients.extend({
  ...fixedInKraft,
  ...isrBehaviour,
  ...controllerBehaviour,
  ...controlRequestsBehaviour,
  ...brokersBehaviour,
  ...sessionsBehaviour,
  ...topicsBehaviour,
  ...reassignmentBehaviour,
  ...administrationSettings,
})

export type ZkBehaviour = z.output<typeof kafkaConfig>

/** The Kafka part of a cluster with ZooKeeper, as its actions use it. */
export type ZkKafka = Kafka<ZkBehaviour>
