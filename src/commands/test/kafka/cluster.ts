import type { Fields } from "../../../oracle/strict/core/pattern.ts"
import type { Offer } from "../../../oracle/strict/kafka/state.ts"
import type { Address } from "../../../wire/dial.ts"
import { Garbled } from "../../../wire/garbled.ts"
import { KafkaWorkload } from "../concurrent/kafka/index.ts"
import type { Reach } from "../server.ts"
import { type Client, NoAnswer, type Server } from "../server.ts"
import { Brokers } from "./brokers.ts"
import { type Calls, callsOn } from "./calls.ts"
import { contact } from "./contact.ts"
import type { Link } from "./link.ts"
import { removeAll } from "./removal.ts"
import { excuseFor, lacksConsumer } from "./terms/excuses.ts"
import { learnTerms } from "./terms/learn.ts"
import { barToTesting, barToUsingTogether } from "./terms/terms.ts"

export async function connectToKafka(addresses: readonly Address[], reach: Reach): Promise<Server<Offer>> {
  const brokers = new Brokers(await contact(addresses, reach), reach)
  await learnTerms(brokers, reach.shouldStop ?? (() => false))
  const { ids, terms, throttled } = brokers
  return {
    about: ids.length === 1 ? "1 broker" : `${ids.length} brokers`,
    offer: {
      ...brokers.offer,
      partitions: terms.form.partitions,
      isConsumerProtocolOff: terms.settings.shown("group.coordinator.rebalance.protocols", lacksConsumer) !== undefined,
    },
    bars: (feature) => barToTesting(terms, feature),
    barsTogether: (feature) => barToUsingTogether(terms, feature),
    notes: () => [
      ...terms.notes,
      ...(throttled.size === 0
        ? []
        : [`Quotas slowed the test down. They throttled ${[...throttled].sort().join(", ")}`]),
    ],
    newClient: (isOver, without) => brokers.turns.queue(() => clientOn(brokers.newLink(isOver, without)), isOver),
    together: (assignment) => new KafkaWorkload(brokers, assignment),
    async isAlive() {
      const tries = await Promise.allSettled(ids.map(async (broker) => (await brokers.connect(broker)).close()))
      return tries.every(({ status }) => status === "fulfilled")
    },
    versions: () => brokers.versions(),
    async close() {
      await brokers.openings.close()
      return removeAll(brokers)
    },
  }
}

/** Sends the requests of one run. */
export function clientOn(link: Link): Client {
  const calls = callsOn(link)
  link.brokers.created.topics.add(link.topic)
  return {
    async send(f, request, age) {
      link.age = age
      link.via = undefined
      link.lastSent = undefined
      link.surplus = []
      try {
        const answer = (await calls[f as keyof Calls](request as never)) as Fields
        return { answer, via: link.via, surplus: link.surplus }
      } catch (error) {
        if (error instanceof Garbled)
          throw new NoAnswer(`${link.via ?? link.lastSent}: ${error.message}`, link.lastSent)
        throw error instanceof NoAnswer ? new NoAnswer(error.message, link.lastSent) : error
      }
    },
    excuse: (breach) => excuseFor(link, breach),
    close: () => link.close(),
  }
}
