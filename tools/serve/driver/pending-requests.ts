import type { BrokerId } from "../../../src/model/broker/ids.ts"

/** Requests from outside that wait for a response of the model, each at a broker. */
export class PendingRequests<Key, Result> {
  readonly waiting = new Map<Key, { readonly broker: BrokerId; readonly resolve: (result: Result) => void }>()

  wait(key: Key, broker: BrokerId): Promise<Result> {
    return new Promise((resolve) => this.waiting.set(key, { broker, resolve }))
  }

  respond(key: Key, result: Result): void {
    this.waiting.get(key)?.resolve(result)
    this.waiting.delete(key)
  }

  respondToAllAt(broker: BrokerId, result: Result): void {
    for (const [key, request] of this.waiting) if (request.broker === broker) this.respond(key, result)
  }
}
