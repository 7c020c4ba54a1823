// The messages of one run. A message that no event delivers is delayed forever, so loss and network partitions need no state.
//
// Invariants: an ordered link delivers each message at most once, and in order. It loses messages only when its connection breaks, and
// then all that are under way. Any other link can deliver each message that was ever sent, at any time and any number of times.

import { mixHash } from "../../../engine/index.ts"
import { cached } from "../../../support/collections.ts"
import { invariant } from "../../../support/errors.ts"
import type { MessageName, NodeStatus } from "../../protocol/node-types.ts"
import { addCount } from "../../result/finished-run.ts"

export interface SentMessage extends Omit<MessageName, "position"> {
  /** Its place among all messages. */
  readonly serial: number
  readonly to: number
  readonly label: string
  readonly body: unknown
  /** Those of its sender. */
  readonly epoch: number
  readonly role: NodeStatus["role"]
  fate: "underWay" | "delivered" | "dropped"
}

/** Nodes may respond to each message with several. The rest of such a flood waits for the next hop. */
const messagesInHopMax = 200

/** With jitter, one link in so many delivers nothing in a hop. */
const stalledLinkOdds = 3

/** Whether messages of a type can travel from one node to another. */
export type OpenLinks = (from: number, to: number, type: string) => boolean

export const linksWithin =
  (group: readonly number[], only: readonly string[] | undefined): OpenLinks =>
  (from, to, type) =>
    group.includes(from) && group.includes(to) && (only === undefined || only.includes(type))

/** A type of message is common once it has this share of all that were sent. */
const commonShare = 0.04

export class Network {
  readonly #all: SentMessage[] = []
  /** What the next hops can deliver, oldest first. */
  #moving: SentMessage[] = []
  /** The moving messages that the links of the last hop have blocked. A long recovery would otherwise look at them in each hop. */
  #blocked: SentMessage[] = []
  #links: OpenLinks | undefined
  /** Without those that were dropped. */
  readonly #byReceiver = new Map<number, SentMessage[]>()
  /** For each ordered link, the serial of the last message that it has delivered. */
  readonly #lastDelivered = new Map<string, number>()
  readonly #typeCounts = new Map<string, number>()
  readonly #isOrdered: boolean

  constructor(isOrdered: boolean) {
    this.#isOrdered = isOrdered
  }

  get sentCount(): number {
    return this.#all.length
  }

  send(message: SentMessage): void {
    this.#all.push(message)
    addCount(this.#typeCounts, message.type)
    this.#moving.push(message)
    cached(this.#byReceiver, message.to, (): SentMessage[] => []).push(message)
  }

  markDelivered(message: SentMessage): void {
    message.fate = "delivered"
    if (!this.#isOrdered) return
    const link = `${message.from} ${message.to}`
    const last = this.#lastDelivered.get(link) ?? -1
    invariant(message.serial > last, "an ordered link has repeated or reordered a message")
    this.#lastDelivered.set(link, message.serial)
  }

  hasSentSince(node: number, serial: number): boolean {
    return this.#all.slice(serial).some(({ from }) => from === node)
  }

  /** Lets later messages overtake all that are under way, if the links allow that. */
  delayAll(): void {
    if (this.#isOrdered) return
    this.#moving = []
    this.#blocked = []
  }

  releaseDelayed(): void {
    this.#moving = this.#all.filter(({ fate }) => fate === "underWay")
    this.#blocked = []
  }

  /** Returns how many messages were lost. */
  drop(isLost: (message: SentMessage) => boolean): number {
    const lost = this.#all.filter((message) => message.fate === "underWay" && isLost(message))
    for (const message of lost) message.fate = "dropped"
    this.#moving = this.#moving.filter(({ fate }) => fate === "underWay")
    this.#blocked = this.#blocked.filter(({ fate }) => fate === "underWay")
    for (const [to, some] of this.#byReceiver)
      this.#byReceiver.set(
        to,
        some.filter(({ fate }) => fate !== "dropped"),
      )
    return lost.length
  }

  /** Removes the messages that arrive in the next hop. It is empty only if none is left on these links. */
  takeHop(links: OpenLinks, jitter: number | undefined): readonly SentMessage[] {
    const waiting = links === this.#links ? [] : this.#blocked.splice(0)
    const candidates =
      waiting.length === 0 ? this.#moving : [...waiting, ...this.#moving].sort((a, b) => a.serial - b.serial)
    this.#links = links
    const possible: SentMessage[] = []
    for (const message of candidates)
      (links(message.from, message.to, message.type) ? possible : this.#blocked).push(message)
    const due = (jitter === undefined ? possible : this.#disturb(possible, jitter)).slice(0, messagesInHopMax)
    this.#moving = due.length === possible.length ? [] : possible.filter((message) => !due.includes(message))
    return due
  }

  listCommonTypes(): readonly string[] {
    return [...this.#typeCounts].flatMap(([type, count]) => (count >= commonShare * this.#all.length ? type : []))
  }

  /** The messages to a node that could arrive now, on links without an order. */
  listArrivable(node: number): readonly SentMessage[] {
    return this.#isOrdered ? [] : (this.#byReceiver.get(node) ?? [])
  }

  nameOf(message: SentMessage): MessageName {
    const { from, type, sentIn } = message
    return { from, type, sentIn, position: this.#listNamesakes(message.to, message).indexOf(message) }
  }

  /** A shrunk event may send fewer messages than before, and then the last one takes the place. */
  find(to: number, name: MessageName): SentMessage | undefined {
    const namesakes = this.#listNamesakes(to, name)
    return namesakes[name.position] ?? namesakes.at(-1)
  }

  #listNamesakes(to: number, { from, type, sentIn }: Omit<MessageName, "position">): readonly SentMessage[] {
    return this.listArrivable(to).filter((one) => one.sentIn === sentIn && one.from === from && one.type === type)
  }

  #disturb(messages: readonly SentMessage[], jitter: number): readonly SentMessage[] {
    const rank = ({ from, to }: SentMessage): number => mixHash(mixHash(jitter, from), to) >>> 0
    const flowing = messages.filter((message) => rank(message) % stalledLinkOdds !== 0)
    const due = flowing.length > 0 ? flowing : messages
    return (this.#isOrdered ? due : due.toReversed()).toSorted((a, b) => rank(a) - rank(b))
  }
}
