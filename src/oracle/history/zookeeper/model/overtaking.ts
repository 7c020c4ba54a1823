import { join, type Place, placeAfter } from "./order.ts"
import { clientOf, type Request, type VisibleZooKeeper } from "./state.ts"

/**
 * A server does the requests of a session in their order, and answers them in that order. A recorder may still write a later
 * answer first.
 */

export const isEarlier = (one: Request, { session, id }: Request): boolean => one.session === session && one.id < id

/** The state when a request is answered. The earlier ones of its session have been done by now. */
export function overtaking(state: VisibleZooKeeper, request: Request): VisibleZooKeeper {
  const { at } = clientOf(state, request.client)
  const open = state.open.map((one) => (isEarlier(one, request) ? { overtakenAt: at, ...one } : one))
  return { ...state, open }
}

/** What a request sees at least: all that its client has seen, and the earlier writes of its session. */
export function floorOf(state: VisibleZooKeeper, request: Request): Place {
  const { order, open } = state
  const changes = open.flatMap((one) => (isEarlier(one, request) ? (one.change ?? []) : []))
  const seen = request.overtakenAt ?? clientOf(state, request.client).at
  return changes.reduce((sum, change) => join(order, sum, placeAfter(order, change)), seen)
}
