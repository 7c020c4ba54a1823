import type { MessageFields } from "../../serve/index.ts"
import type { ObservedRequest } from "../cluster/interface.ts"
import type { PreparedFault } from "../core/injector.ts"
import type { KafkaFaultContext, KafkaFaultEffect, KafkaFaultGroup } from "./definition.ts"

/*
 * The faults that make one record slow or fail. They hit the application's call of `work`. If it never makes that call,
 * they delay or reject one of its Produce requests instead.
 */

const noRecord = "no record was being processed"

function describeWrite({ instance }: KafkaFaultContext, request: ObservedRequest): string {
  const [topic] = (request.body.topicData as MessageFields[]).map(request.topicName)
  return `a write by ${instance?.name} to ${topic}`
}

/**
 * A fault in a call of `work` needs no action or message here: `KafkaTriggers.work` throws or waits, and records its
 * own event.
 */
const atWork = ({ isWork, instance }: KafkaFaultContext, more?: Partial<PreparedFault>): PreparedFault | string =>
  isWork && instance ? { lanes: [instance.name], ...more } : noRecord

const slow: KafkaFaultEffect = (context) => {
  const { request, takeTime } = context
  const seconds = context.setup.slow
  if (request === undefined) return atWork(context, { seconds, act: () => takeTime(seconds) })
  return {
    message: `${describeWrite(context, request)} takes ${seconds} s`,
    lanes: [`broker ${request.broker}`],
    seconds,
    act() {
      const delay = takeTime(seconds)
      request.hold(delay)
      return delay
    },
  }
}

const fail: KafkaFaultEffect = (context) => {
  const { request } = context
  if (request === undefined) return atWork(context)
  return {
    message: `${describeWrite(context, request)} is rejected as too large`,
    lanes: [`broker ${request.broker}`],
    act: () => context.cluster.faults.rejectWrite(request),
  }
}

export const recordFaults = {
  slow: {
    description: "processing one record is slow",
    family: "application",
    weight: 2,
    trigger: "record",
    moment: "received",
    prepare: slow,
  },
  fail: {
    description: "processing one record fails once",
    family: "application",
    weight: 3,
    trigger: "record",
    moment: "received",
    prepare: fail,
  },
  poison: {
    description: "one record always fails, and all others must still be processed",
    family: "on request",
    weight: 4,
    trigger: "record",
    moment: "received",
    prepare: atWork,
  },
} satisfies KafkaFaultGroup
