import { type Answer, isRead, type Operation } from "./operations.ts"
import { start } from "./order.ts"
import { clientOf, type Request, sessionOf, type VisibleZooKeeper, withClient } from "./state.ts"

/** A request with a number that is larger than those before. */
export interface Sent {
  readonly client: string
  readonly id: number
  readonly operation: Operation
}

/** An answer to a request. Reads need not be sent before, because it does not matter when that was. */
export interface Received extends Sent {
  readonly answer: Answer
}

/** A request that was sent, or a read as it is answered. */
export function requestOf(state: VisibleZooKeeper, { client, id, operation }: Sent): Request | undefined {
  const sent = state.open.find((one) => one.id === id)
  if (sent !== undefined || !isRead(operation)) return sent
  return { id, client, session: sessionOf(client, clientOf(state, client)), operation, since: start.clock }
}

/** The state after a client has sent a request. */
export function sends(state: VisibleZooKeeper, { client: name, id, operation }: Sent): VisibleZooKeeper {
  const client = clientOf(state, name)
  const request: Request = { id, client: name, session: sessionOf(name, client), operation, since: state.order.now }
  const next = client.first === undefined ? withClient(state, name, { ...client, first: id }) : state
  return { ...next, open: [...state.open, request] }
}
