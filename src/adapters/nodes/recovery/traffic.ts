// Delivers the messages of a recovery, and tells a flood from a burst.
//
// A hop delivers all messages that were under way when it began, however many they are. Otherwise a heartbeat would wait behind a
// burst while the clocks run, and the stall would be Quorate's own. So a burst only takes longer, and only a flood needs a limit.

import { groupBy } from "../../../support/collections.ts"
import { formatList, formatNumber } from "../../../support/text.ts"
import { RuleViolation } from "../../protocol/rules.ts"
import { messagesInHopMax, type OpenLinks } from "../simulate/moving-messages.ts"
import { hopsMax } from "../simulate/perform.ts"
import type { EventRecord, Simulation } from "../simulate/simulation.ts"

/** For each election timeout that a recovery would wait: how many messages the nodes may send while a backlog waits. */
const floodMessagesPerTimeout = 10_000

/** A report names each type that has this share of a flood. */
const namedShare = 0.2

export class Traffic {
  readonly #simulation: Simulation
  readonly #record: EventRecord
  readonly #floodSize: number
  /** The messages that were sent while more than one batch was waiting. */
  #sentInBacklog = 0
  readonly #firstSerial: number

  /** `patience` is in election timeouts. */
  constructor(simulation: Simulation, record: EventRecord, patience: number) {
    this.#simulation = simulation
    this.#record = record
    this.#floodSize = patience * floodMessagesPerTimeout
    this.#firstSerial = simulation.network.sentCount
  }

  /** Throws a `RuleViolation` for a flood. */
  async exchange(links: OpenLinks, hops = hopsMax): Promise<void> {
    const { network } = this.#simulation
    for (let hop = 0; hop < hops; hop += 1) {
      const backlog = network.countMoving(links)
      if (backlog === 0) return
      if (backlog > messagesInHopMax) await this.#deliverBacklog(links, backlog)
      else await this.#simulation.deliver(network.takeHop(links, undefined))
    }
  }

  /** A backlog that shrinks will end, so it is no flood. */
  async #deliverBacklog(links: OpenLinks, backlog: number): Promise<void> {
    const { network, limits } = this.#simulation
    for (let left = backlog; left > 0 && !limits.shouldStop(); left -= messagesInHopMax) {
      const { sentCount } = network
      await this.#simulation.deliver(network.takeHop(links, undefined))
      this.#sentInBacklog += network.sentCount - sentCount
      if (this.#sentInBacklog > this.#floodSize && network.countMoving(links) >= backlog) this.#reportFlood(links)
    }
  }

  #reportFlood(links: OpenLinks): never {
    const { network } = this.#simulation
    const sent = network.listSentSince(this.#firstSerial)
    const byType = [...groupBy(sent, ({ type }) => type)].sort(([, a], [, b]) => b.length - a.length)
    const named = byType.filter(([, { length }], at) => at === 0 || length >= namedShare * sent.length)
    const problem = `The nodes flood each other with ${formatList(named.map(([type]) => type).sort())}.`
    const counts = `Since the faults stopped, they have sent ${formatNumber(sent.length)} messages. ${formatNumber(network.countMoving(links))} are still under way, and that backlog does not shrink.`
    this.#record.stall = { firstDelivery: 0, middleDelivery: this.#record.deliveries.length >> 1 }
    throw new RuleViolation("no-flood", `${problem} ${counts}`, problem)
  }
}
