import type { BrokerId } from "../../model/broker/ids.ts"

/** Requests from outside that wait for a response of the model, each at a broker. */
export class Tickets<Key, Result> {
  readonly waiting = new Map<Key, { readonly broker: BrokerId; readonly resolve: (result: Result) => void }>()

  wait(key: Key, broker: BrokerId): Promise<Result> {
    return new Promise((resolve) => this.waiting.set(key, { broker, resolve }))
  }

  answer(key: Key, result: Result): void {
    this.waiting.get(key)?.resolve(result)
    this.waiting.delete(key)
  }

  answerAllAt(broker: BrokerId, result: Result): void {
    for (const [key, ticket] of this.waiting) if (ticket.broker === broker) this.answer(key, result)
  }
}
