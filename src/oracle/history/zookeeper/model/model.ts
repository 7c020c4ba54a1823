import type { Components, Model } from "../../../../engine/index.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import { functionAction } from "../../follow/function-action.ts"
import { answered } from "./answers.ts"
import { changedBefore, changedBy } from "./changes.ts"
import { type Notice, notified } from "./notices.ts"
import { named } from "./numbered-names.ts"
import { isRead, writesOf } from "./operations.ts"
import type { ChangeId } from "./order.ts"
import { type Received, requestOf, type Sent, sends } from "./requests.ts"
import { expired, moved, sessionEnded } from "./sessions.ts"
import { initialState, type Request, type Rules, type VisibleZooKeeper } from "./state.ts"
import { withPossibleWatch } from "./watches.ts"
import { remembering } from "./ways.ts"

export type VisibleZooKeeperConfig = Rules & {
  /** The nodes that existed at the start. Without it, any may have existed. */
  readonly nodes?: readonly string[] | undefined
}

/** The event of a watch. */
export interface Told {
  readonly client: string
  readonly notice: Notice
}

/** One of the ways in which a line can have come about. */
export interface Way<C> {
  readonly line: C
  readonly way: number
}

/** A write that takes effect before anybody has a response: now, or before its node was deleted by another change. */
export interface Unseen {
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
      actionOf<Sent>("Sends", sends),
      actionOf<Way<Received>>("Receives", (state, { line, way }) => waysAfterAnswer(state, line)(way)),
      actionOf<Sent>("LosesAnswer", losesAnswer),
      actionOf<Way<Told>>("Notified", (state, { line, way }) => waysAfterNotice(state, line)(way)),
      actionOf<{ readonly client: string }>("ChangesServer", (state, { client }) => moved(state, client)),
      actionOf<{ readonly client: string }>("Expires", (state, { client }) => expired(state, client)),
      actionOf<Unseen>("TakesEffect", takesEffect),
      actionOf<{ readonly from: ZnodePath; readonly to: ZnodePath }>("GetsName", (state, { from, to }) =>
        named(state, from, to),
      ),
      actionOf<string>("SessionEnds", sessionEnded),
    ],
  }
}

const actionOf = <C>(name: string, after: (state: VisibleZooKeeper, choice: C) => VisibleZooKeeper | undefined) =>
  functionAction<VisibleZooKeeper, C>(name, "protocol", [], after)

/** The states after a response, one for each moment at which a server can have given it. */
export const waysAfterAnswer = remembering<Received>((state, received) => {
  const request = requestOf(state, received)
  return request === undefined ? [] : answered(state, request, received.answer)
})

/** The states after the event of a watch, one for each change that it can have announced. */
export const waysAfterNotice = remembering<Told>((state, { client, notice }) => notified(state, client, notice))

const canChange = ({ operation, change }: Request): boolean =>
  change === undefined && (operation.f === "close" || writesOf(operation).length > 0)

function takesEffect(state: VisibleZooKeeper, { id, before }: Unseen): VisibleZooKeeper | undefined {
  const request = [...state.open, ...state.lost].find((one) => one.id === id)
  if (request === undefined || !canChange(request)) return undefined
  const changed = before === undefined ? changedBy(state, request) : changedBefore(state, request, before)
  if (changed === undefined) return undefined
  const { state: next, change, results } = changed
  return {
    ...next,
    open: next.open.map((one) => (one.id === id ? { ...one, change, results } : one)),
    lost: next.lost.filter((one) => one.id !== id),
  }
}

/** Nobody will know what became of a request. */
function losesAnswer(state: VisibleZooKeeper, sent: Sent): VisibleZooKeeper | undefined {
  const request = requestOf(state, sent)
  if (request === undefined) return undefined
  const open = state.open.filter((one) => one !== request)
  if (isRead(request.operation)) return withPossibleWatch({ ...state, open }, request.client, request.operation)
  return { ...state, open, lost: canChange(request) ? [...state.lost, request] : state.lost }
}
