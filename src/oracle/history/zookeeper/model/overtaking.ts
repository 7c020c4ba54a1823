// Pipelined requests in the reference model of ZooKeeper. A request is overtaken if the history records the response to
// a later request of its session first. It must then be checked against what its client had seen before that response.

import { join, type OrderPosition, placeAfter } from "./order.ts"
import { clientOf, type VisibleRequest, type VisibleZooKeeper } from "./state.ts"

/** Whether `one` was sent earlier in the same session. A server handles the requests of a session in that order. */
export const isEarlier = (one: VisibleRequest, { session, id }: VisibleRequest): boolean =>
  one.session === session && one.id < id

/** The state when a request is answered. The earlier ones of its session have been done by now. */
export function markOvertaken(state: VisibleZooKeeper, request: VisibleRequest): VisibleZooKeeper {
  const { at } = clientOf(state, request.client)
  // `overtakenAt` comes before the spread, so that a request which was overtaken earlier keeps that place.
  const open = state.open.map((one) => (isEarlier(one, request) ? { overtakenAt: at, ...one } : one))
  return { ...state, open }
}

/** What a request sees at least: all that its client has seen, and the earlier writes of its session. */
export function floorOf(state: VisibleZooKeeper, request: VisibleRequest): OrderPosition {
  const { order, open } = state
  const changes = open.flatMap((one) => (isEarlier(one, request) ? (one.change ?? []) : []))
  const seen = request.overtakenAt ?? clientOf(state, request.client).at
  return changes.reduce((sum, change) => join(order, sum, placeAfter(order, change)), seen)
}
