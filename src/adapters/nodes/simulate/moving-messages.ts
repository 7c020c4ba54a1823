// The messages that the next hops can deliver.
//
// They wait in one lane for each link and type, oldest first. A hop looks only at the ends of its open lanes, so it costs as much as
// it delivers, however many messages wait behind those or on closed links.

import { mixHash } from "../../../engine/index.ts"
import { cached } from "../../../support/collections.ts"
import type { MessageName, NodeStatus } from "../../protocol/node-types.ts"

export interface SentMessage extends Omit<MessageName, "position"> {
  /** Its place among all messages. */
  readonly serial: number
  readonly to: number
  readonly label: string
  readonly body: unknown
  /** The epoch and the role that its sender had when it sent the message. */
  readonly epoch: number
  readonly role: NodeStatus["role"]
  fate: "underWay" | "delivered" | "dropped"
}

/** Whether messages of a type can travel from one node to another. */
export type OpenLinks = (from: number, to: number, type: string) => boolean

export const linksWithin =
  (group: readonly number[], only: readonly string[] | undefined): OpenLinks =>
  (from, to, type) =>
    group.includes(from) && group.includes(to) && (only === undefined || only.includes(type))

/** The most messages in one batch of steps. Further ones wait for the next hop. */
export const messagesInHopMax = 200

/** With jitter, one link in so many delivers nothing in a hop. */
const stalledLinkOdds = 3

/** The waiting messages of one link and type. A lane is deleted once it is empty. The messages before `start` have left it. */
interface Lane extends Pick<SentMessage, "from" | "to" | "type"> {
  readonly key: string
  readonly messages: SentMessage[]
  start: number
}

type Order = (a: SentMessage, b: SentMessage) => number

const oldestFirst: Order = (a, b) => a.serial - b.serial

const lengthOf = ({ messages, start }: Lane): number => messages.length - start

export class MovingMessages {
  readonly #lanes = new Map<string, Lane>()

  add(message: SentMessage): void {
    const { from, to, type } = message
    const key = `${from} ${to} ${type}`
    cached(this.#lanes, key, (): Lane => ({ key, from, to, type, messages: [], start: 0 })).messages.push(message)
  }

  /** Keeps only the messages that are still under way. */
  removeDropped(): void {
    this.replaceAll([...this.#lanes.values()].flatMap(({ messages, start }) => messages.slice(start)))
  }

  replaceAll(messages: readonly SentMessage[]): void {
    this.#lanes.clear()
    for (const message of messages) if (message.fate === "underWay") this.add(message)
  }

  count(links: OpenLinks): number {
    return this.#listOpen(links).reduce((sum, lane) => sum + lengthOf(lane), 0)
  }

  /** Removes the oldest messages on these links. */
  takeInOrder(links: OpenLinks): readonly SentMessage[] {
    return this.#take(this.#listOpen(links), oldestFirst, false)
  }

  /** Removes messages link by link, in an order that `jitter` decides. Some links deliver nothing, unless no other has a message. */
  takeDisturbed(links: OpenLinks, jitter: number, isNewestFirst: boolean): readonly SentMessage[] {
    const rank = ({ from, to }: Pick<SentMessage, "from" | "to">): number => mixHash(mixHash(jitter, from), to) >>> 0
    const open = this.#listOpen(links)
    const flowing = open.filter((lane) => rank(lane) % stalledLinkOdds !== 0)
    const order: Order = (a, b) => rank(a) - rank(b) || (isNewestFirst ? oldestFirst(b, a) : oldestFirst(a, b))
    return this.#take(flowing.length > 0 ? flowing : open, order, isNewestFirst)
  }

  #listOpen(links: OpenLinks): readonly Lane[] {
    const open: Lane[] = []
    for (const lane of this.#lanes.values()) if (links(lane.from, lane.to, lane.type)) open.push(lane)
    return open
  }

  /**
   * Removes the first messages by `order`. They leave at the end of each lane if `isNewestFirst`, and else at its start,
   * so `order` must sort the messages of one lane in that direction.
   */
  #take(lanes: readonly Lane[], order: Order, isNewestFirst: boolean): readonly SentMessage[] {
    const candidates: { readonly message: SentMessage; readonly lane: Lane }[] = []
    for (const lane of lanes) {
      const count = Math.min(lengthOf(lane), messagesInHopMax)
      const first = isNewestFirst ? lane.messages.length - count : lane.start
      for (const message of lane.messages.slice(first, first + count)) candidates.push({ message, lane })
    }
    const due = candidates.sort((a, b) => order(a.message, b.message)).slice(0, messagesInHopMax)
    for (const { lane } of due) {
      if (isNewestFirst) lane.messages.pop()
      else lane.start += 1
      if (lengthOf(lane) === 0) this.#lanes.delete(lane.key)
    }
    return due.map(({ message }) => message)
  }
}
