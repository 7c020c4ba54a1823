// The reference model of ZooKeeper as its clients see it. It defines which histories are correct, and tests compare the
// fast checker (../checker.ts) with it.
//
// A state is not one tree. It has every version that each node has had (state.ts), and a partial order of the changes
// (order.ts), because a read from a lagging server may show the past. Each line adds constraints to that order, and a
// step is impossible if they contradict each other.

import type { Components, Model } from "../../../../engine/index.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import { functionAction } from "../../follow/function-action.ts"
import { applyWrite, applyWriteBefore } from "./changes.ts"
import { applyNotification, type RecordedNotification } from "./notices.ts"
import { assignName } from "./numbered-names.ts"
import { isRead, writesOf } from "./operations.ts"
import type { ChangeId } from "./order.ts"
import { type ReceivedTreeResponse, requestOf, type SentTreeRequest, sendRequest } from "./requests.ts"
import { applyResponse } from "./responses.ts"
import { changeServer, endSession, expireSession } from "./sessions.ts"
import { initialState, type VisibleRequest, type VisibleZooKeeper, type VisibleZooKeeperRules } from "./state.ts"
import { memoizeSuccessors } from "./successors.ts"
import { withPossibleWatch } from "./watches.ts"

export type VisibleZooKeeperConfig = VisibleZooKeeperRules & {
  /** The nodes that existed at the start. Without it, any may have existed. */
  readonly nodes?: readonly string[] | undefined
}

/** The event of a watch. */
export interface ClientNotification {
  readonly client: string
  readonly notice: RecordedNotification
}

/** One of the ways in which a line can have come about. */
export interface LineExplanation<C> {
  readonly line: C
  readonly way: number
}

/** A write that takes effect before anybody has a response: now, or before its node was deleted by another change. */
export interface HiddenWrite {
  readonly id: number
  readonly before?: ChangeId
}

const components = {
  order: "one",
  nodes: "one",
  others: "one",
  clients: "each",
  open: "one",
  lost: "one",
  tellsWatches: "one",
  rules: "one",
} as const satisfies Components<VisibleZooKeeper>

/**
 * What clients can see of a store like ZooKeeper. It has no servers. Its steps are the lines of a history, and two steps that
 * leave no line: a write takes effect before anybody has a response, and a session ends before its client knows.
 */
export function visibleZooKeeper(config: VisibleZooKeeperConfig): Model<VisibleZooKeeper> {
  return {
    name: "visible-zookeeper",
    initial: initialState(config),
    components,
    actions: [
      actionOf<SentTreeRequest>("Sends", sendRequest),
      actionOf<LineExplanation<ReceivedTreeResponse>>("Receives", (state, { line, way }) =>
        successorsOfResponse(state, line)(way),
      ),
      actionOf<SentTreeRequest>("LosesAnswer", loseResponse),
      actionOf<LineExplanation<ClientNotification>>("Notified", (state, { line, way }) =>
        successorsOfNotification(state, line)(way),
      ),
      actionOf<{ readonly client: string }>("ChangesServer", (state, { client }) => changeServer(state, client)),
      actionOf<{ readonly client: string }>("Expires", (state, { client }) => expireSession(state, client)),
      actionOf<HiddenWrite>("TakesEffect", takesEffect),
      actionOf<{ readonly from: ZnodePath; readonly to: ZnodePath }>("GetsName", (state, { from, to }) =>
        assignName(state, from, to),
      ),
      actionOf<string>("SessionEnds", endSession),
    ],
  }
}

const actionOf = <C>(name: string, after: (state: VisibleZooKeeper, choice: C) => VisibleZooKeeper | undefined) =>
  functionAction<VisibleZooKeeper, C>(name, "protocol", [], after)

/** The states after a response, one for each moment at which a server can have given it. */
export const successorsOfResponse = memoizeSuccessors<ReceivedTreeResponse>((state, received) => {
  const request = requestOf(state, received)
  return request === undefined ? [] : applyResponse(state, request, received.answer)
})

/** The states after the event of a watch, one for each change that it can have announced. */
export const successorsOfNotification = memoizeSuccessors<ClientNotification>((state, { client, notice }) =>
  applyNotification(state, client, notice),
)

const canChange = ({ operation, change }: VisibleRequest): boolean =>
  change === undefined && (operation.f === "close" || writesOf(operation).length > 0)

function takesEffect(state: VisibleZooKeeper, { id, before }: HiddenWrite): VisibleZooKeeper | undefined {
  const request = [...state.open, ...state.lost].find((one) => one.id === id)
  if (request === undefined || !canChange(request)) return undefined
  const changed = before === undefined ? applyWrite(state, request) : applyWriteBefore(state, request, before)
  if (changed === undefined) return undefined
  const { state: next, change, results } = changed
  return {
    ...next,
    open: next.open.map((one) => (one.id === id ? { ...one, change, results } : one)),
    lost: next.lost.filter((one) => one.id !== id),
  }
}

/** Nobody will know what became of a request. */
function loseResponse(state: VisibleZooKeeper, sent: SentTreeRequest): VisibleZooKeeper | undefined {
  const request = requestOf(state, sent)
  if (request === undefined) return undefined
  const open = state.open.filter((one) => one !== request)
  if (isRead(request.operation)) return withPossibleWatch({ ...state, open }, request.client, request.operation)
  return { ...state, open, lost: canChange(request) ? [...state.lost, request] : state.lost }
}
