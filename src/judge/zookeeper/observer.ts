import type { Care, Observer, ShownStep } from "../follow/index.ts"
import type { Line } from "../read/line.ts"
import { answerOf, isUnanswered, longOf } from "./answers.ts"
import type { ZooKeeperEvent } from "./events.ts"
import { waysAfterAnswer, waysAfterNotice } from "./model/model.ts"
import type { Notice } from "./model/notices.ts"
import { isRead } from "./model/operations.ts"
import { type Received, type Sent, sends } from "./model/requests.ts"
import type { VisibleZooKeeper } from "./model/state.ts"
import { unseenBeforeAnswer, unseenBeforeNotice } from "./model/unseen.ts"
import type { Ways } from "./model/ways.ts"
import { operationOf } from "./requests.ts"

/** How the lines of a history are steps of the visible model. */
export const zooKeeperObserver: Observer<VisibleZooKeeper, Line<ZooKeeperEvent>> = {
  shows(line, state, care) {
    const { event, request } = line
    if (event.type === "event") return stepsOfNotice(event, state, care)
    if (event.type === "invoke") {
      const sent = sentBy(line)
      if (isRead(sent.operation) && sent.operation.final !== true) return undefined
      return [{ action: "Sends", choice: sent, after: sends(state, sent) }]
    }
    if (request === undefined) return undefined
    if (isUnanswered(event)) return [{ action: "LosesAnswer", choice: sentBy(request) }]
    const received = receivedBy(request, event)
    return stepsOf(care, "Receives", received, waysAfterAnswer(state, received))
  },
  hidden({ event, request }, state) {
    const notice = noticeOf(event)
    if (notice !== undefined) return unseenBeforeNotice(state, notice)
    return request === undefined || isUnanswered(event) ? [] : unseenBeforeAnswer(state, receivedBy(request, event))
  },
}

const sentBy = ({ number, event }: Line<ZooKeeperEvent>): Sent => ({
  client: event.process,
  id: number,
  operation: operationOf(event),
})

/** The answers of the last lines, which are needed once for each possible state. */
const answers = new WeakMap<ZooKeeperEvent, Received>()

function receivedBy(request: Line<ZooKeeperEvent>, event: ZooKeeperEvent): Received {
  const known = answers.get(event)
  if (known !== undefined) return known
  const received = { ...sentBy(request), answer: answerOf(event) }
  answers.set(event, received)
  return received
}

function stepsOfNotice(
  event: ZooKeeperEvent,
  state: VisibleZooKeeper,
  care: Care,
): Iterable<ShownStep<VisibleZooKeeper>> | undefined {
  const { f, process: client } = event
  if (f === "expired") return [{ action: "Expires", choice: { client } }]
  if (f === "connected" || f === "disconnected") return [{ action: "ChangesServer", choice: { client } }]
  const notice = noticeOf(event)
  if (notice === undefined) return undefined
  const told = { client, notice }
  return stepsOf(care, "Notified", told, waysAfterNotice(state, told))
}

function noticeOf({ type, f, path, event, zxid }: ZooKeeperEvent): Notice | undefined {
  if (type !== "event" || f !== "watch" || path === undefined || event === undefined) return undefined
  const number = longOf(zxid)
  return { type: event, path, ...(number !== undefined && { zxid: number }) }
}

/** One step for each way in which a line can have come about. */
function* stepsOf(care: Care, action: string, line: object, ways: Ways): Iterable<ShownStep<VisibleZooKeeper>> {
  for (let way = 0, after = ways(0); after !== undefined; way += 1, after = ways(way)) {
    yield { action, choice: { line, way }, after }
    if (care === "quick") return
  }
}
