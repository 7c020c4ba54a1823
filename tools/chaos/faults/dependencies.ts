import type { ProxyExchange } from "../context/proxy.ts"
import type { PreparedFault } from "../core/injector.ts"
import type { KafkaFaultContext, KafkaFaultEffect, KafkaFaultGroup } from "./definition.ts"

/* The faults that hit a database or another dependency behind `--proxy`. */

const needsProxy = { triggers: ["dependency"], otherwise: "no request goes through a --proxy" }

const onExchange =
  (prepare: (exchange: ProxyExchange, context: KafkaFaultContext) => Omit<PreparedFault, "lanes">): KafkaFaultEffect =>
  (context) => {
    const { exchange } = context
    if (exchange === undefined) return "no request to a dependency came"
    const prepared = prepare(exchange, context)
    return { ...prepared, message: `the ${exchange.lane} ${prepared.message}`, lanes: [exchange.lane] }
  }

export const dependencyFaults = {
  "dependency-down": {
    description: "a dependency refuses connections for a while",
    family: "dependency",
    weight: 4,
    trigger: "dependency",
    moment: "received",
    needs: needsProxy,
    takesSeconds: true,
    prepare: onExchange(({ lose, refuse }, { clock, setup, fault: { seconds = setup.outage } }) => ({
      message: `refuses connections for ${seconds} s`,
      seconds,
      act() {
        lose()
        return refuse(clock.sleep(1000 * seconds))
      },
    })),
  },
  "dependency-drop": {
    description: "a request to a dependency is lost, and its connection closes",
    family: "dependency",
    weight: 3,
    trigger: "dependency",
    moment: "received",
    needs: needsProxy,
    prepare: onExchange(({ lose }) => ({ message: "drops a connection before a request arrives", act: lose })),
  },
  "dependency-lose-response": {
    description: "a dependency's response is lost, and its connection closes",
    family: "dependency",
    weight: 3,
    trigger: "dependency",
    moment: "done",
    needs: needsProxy,
    prepare: onExchange(({ lose }) => ({ message: "handles a request, and the response is lost", act: lose })),
  },
  "dependency-slow": {
    description: "a request to a dependency is slow",
    family: "dependency",
    weight: 2,
    trigger: "dependency",
    moment: "received",
    needs: needsProxy,
    takesSeconds: true,
    prepare: onExchange(({ hold }, { takeTime, setup, fault: { seconds = setup.slow } }) => ({
      message: `takes ${seconds} s for a request`,
      seconds,
      act() {
        const delay = takeTime(seconds)
        hold(delay)
        return delay
      },
    })),
  },
} satisfies KafkaFaultGroup
