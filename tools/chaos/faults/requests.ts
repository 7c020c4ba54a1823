import type { KafkaFaultEffect, KafkaFaultGroup } from "./definition.ts"
import { delaySeconds } from "./definition.ts"

/* The faults that lose or delay one Kafka request or its response. */

const noRequest = "its request did not come"

const lose =
  (message: string): KafkaFaultEffect =>
  ({ request, broker }) =>
    request ? { message, lanes: [`broker ${broker}`], act: request.lose } : noRequest

const delay =
  (what: "request" | "response"): KafkaFaultEffect =>
  ({ request, broker, clock, fault: { seconds = delaySeconds } }) => {
    if (request === undefined) return noRequest
    return {
      message: `the ${what} takes ${seconds} s`,
      lanes: [`broker ${broker}`],
      seconds,
      act() {
        request.delay(1000 * seconds)
        return clock.sleep(1000 * seconds)
      },
    }
  }

export const requestFaults = {
  "lose-request": {
    description: "a request is lost, and its connection closes",
    family: "cluster",
    weight: 1,
    trigger: "request",
    moment: "received",
    prepare: lose("the connection closes before the broker gets it"),
  },
  "lose-response": {
    description: "a response is lost, and its connection closes",
    family: "cluster",
    weight: 3,
    trigger: "request",
    moment: "done",
    prepare: lose("the broker handles it, and the response is lost"),
  },
  "delay-request": {
    description: "a request is delayed",
    family: "cluster",
    weight: 1,
    trigger: "request",
    moment: "received",
    takesSeconds: true,
    prepare: delay("request"),
  },
  "delay-response": {
    description: "a response is delayed",
    family: "cluster",
    weight: 2,
    trigger: "request",
    moment: "done",
    takesSeconds: true,
    prepare: delay("response"),
  },
} satisfies KafkaFaultGroup
