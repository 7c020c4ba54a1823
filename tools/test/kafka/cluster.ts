// Connects to a Kafka cluster, and presents it to the test as a `TestedServer`.

import type { ExchangeFields } from "../../strict/core/pattern.ts"
import type { KafkaCapabilities } from "../../strict/kafka/state.ts"
import { DecodeError } from "../../wire/decode-error.ts"
import type { Address } from "../../wire/dial.ts"
import type { TestConnectOptions } from "../server.ts"
import { MissingResponseError, type TestedServer, type TestRunClient } from "../server.ts"
import { TestedBrokers } from "./brokers.ts"
import { createCalls, type KafkaCalls } from "./calls.ts"
import { KafkaWorkload } from "./concurrent/index.ts"
import { findConcurrentBlocker, findTestBlocker } from "./constraints/constraints.ts"
import { findExemption, lacksConsumer } from "./constraints/exemptions.ts"
import { discoverCluster } from "./discovery.ts"
import type { KafkaRunLink } from "./link.ts"
import { probeConstraints } from "./probe/probe.ts"
import { removeAll } from "./removal.ts"

export async function connectToKafka(
  addresses: readonly Address[],
  connectOptions: TestConnectOptions,
): Promise<TestedServer<KafkaCapabilities>> {
  const brokers = new TestedBrokers(await discoverCluster(addresses, connectOptions), connectOptions)
  await probeConstraints(brokers, connectOptions.shouldStop ?? (() => false))
  const { ids, constraints, throttled } = brokers
  return {
    about: ids.length === 1 ? "1 broker" : `${ids.length} brokers`,
    offer: {
      ...brokers.offer,
      partitions: constraints.form.partitions,
      isConsumerProtocolOff:
        constraints.settings.shown("group.coordinator.rebalance.protocols", lacksConsumer) !== undefined,
    },
    blockers: (feature) => findTestBlocker(constraints, feature),
    concurrentBlockers: (feature) => findConcurrentBlocker(constraints, feature),
    notes: () => [
      ...constraints.notes,
      ...(throttled.size === 0
        ? []
        : [`Quotas slowed the test down. They throttled ${[...throttled].sort().join(", ")}`]),
    ],
    newClient: (isOver, without) => brokers.limiter.queue(() => createClient(brokers.newLink(isOver, without)), isOver),
    createWorkload: (context) => new KafkaWorkload(brokers, context),
    async isAlive() {
      const tries = await Promise.allSettled(ids.map(async (broker) => (await brokers.connect(broker)).close()))
      return tries.every(({ status }) => status === "fulfilled")
    },
    versions: () => brokers.versions(),
    async close() {
      await brokers.prejoinedGroups.close()
      return removeAll(brokers)
    },
  }
}

/** Sends the requests of one run. */
export function createClient(link: KafkaRunLink): TestRunClient {
  const calls = createCalls(link)
  link.brokers.created.topics.add(link.topic)
  return {
    async send(f, request, age) {
      link.age = age
      link.via = undefined
      link.lastSent = undefined
      link.surplus = []
      try {
        const answer = (await calls[f as keyof KafkaCalls](request as never)) as ExchangeFields
        return { answer, via: link.via, surplus: link.surplus }
      } catch (error) {
        if (error instanceof DecodeError)
          throw new MissingResponseError(`${link.via ?? link.lastSent}: ${error.message}`, link.lastSent)
        throw error instanceof MissingResponseError ? new MissingResponseError(error.message, link.lastSent) : error
      }
    },
    findExemption: (violation) => findExemption(link, violation),
    close: () => link.close(),
  }
}
