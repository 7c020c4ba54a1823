// Sending a request in the reference model of ZooKeeper. It only becomes open, and remembers when it was sent.

import type { VisibleTreeOperation, VisibleTreeResponse } from "./operations.ts"
import { clientOf, sessionOf, type VisibleRequest, type VisibleZooKeeper, withClient } from "./state.ts"

/** A request with a number that is larger than those before. */
export interface SentTreeRequest {
  readonly client: string
  readonly id: number
  readonly operation: VisibleTreeOperation
}

/** A response to a request. */
export interface ReceivedTreeResponse extends SentTreeRequest {
  readonly answer: VisibleTreeResponse
}

export const requestOf = ({ open }: VisibleZooKeeper, { id }: SentTreeRequest): VisibleRequest | undefined =>
  open.find((one) => one.id === id)

/** The state after a client has sent a request. */
export function sendRequest(
  state: VisibleZooKeeper,
  { client: name, id, operation }: SentTreeRequest,
): VisibleZooKeeper {
  const client = clientOf(state, name)
  const request: VisibleRequest = {
    id,
    client: name,
    session: sessionOf(name, client),
    operation,
    since: state.order.now,
  }
  // `first` is the id of the first request in the client's session.
  const next = client.first === undefined ? withClient(state, name, { ...client, first: id }) : state
  return { ...next, open: [...state.open, request] }
}
