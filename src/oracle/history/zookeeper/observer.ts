import type { Care, Observer, ShownStep } from "../follow/index.ts"
import type { Line } from "../read/line.ts"
import { answerOf, noticeOf } from "./answers.ts"
import type { ZooKeeperEvent } from "./events.ts"
import type { Ids } from "./ids.ts"
import { waysAfterAnswer, waysAfterNotice } from "./model/model.ts"
import { isRead } from "./model/operations.ts"
import { type Received, type Sent, sends } from "./model/requests.ts"
import type { VisibleZooKeeper } from "./model/state.ts"
import { unseenBeforeAnswer, unseenBeforeExpiry, unseenBeforeNotice } from "./model/unseen.ts"
import type { Ways } from "./model/ways.ts"
import { operationOf } from "./requests.ts"

/** How the lines of a history are steps of the visible model. */
export function zooKeeperObserver(ids: Ids): Observer<VisibleZooKeeper, Line<ZooKeeperEvent>> {
  /** The responses of the last lines, which are needed once for each possible state. */
  const answers = new WeakMap<ZooKeeperEvent, Received | undefined>()

  /** Undefined where the line tells nothing about the request. */
  function receivedIn({ event, request }: Line<ZooKeeperEvent>): Received | undefined {
    if (request !== undefined && !answers.has(event)) {
      const sent = sentBy(request)
      const answer = answerOf(event, ids)
      answers.set(
        event,
        answer && !(answer.error === "other" && isRead(sent.operation)) ? { ...sent, answer } : undefined,
      )
    }
    return answers.get(event)
  }

  return {
    shows(line, state, care) {
      const { event, request } = line
      if (event.type === "event") return stepsOfNotice(event, ids, state, care)
      if (request === undefined) return [{ action: "Sends", choice: sentBy(line), after: sends(state, sentBy(line)) }]
      const received = receivedIn(line)
      if (received === undefined) return [{ action: "LosesAnswer", choice: sentBy(request) }]
      return stepsOf(care, "Receives", received, waysAfterAnswer(state, received))
    },
    hidden(line, state) {
      const notice = noticeOf(line.event, ids)
      const received = receivedIn(line)
      if (line.event.f === "expired") return unseenBeforeExpiry(state, line.event.process)
      if (notice !== undefined) return unseenBeforeNotice(state, notice)
      return received === undefined ? [] : unseenBeforeAnswer(state, received)
    },
  }
}

const sentBy = ({ number, event }: Line<ZooKeeperEvent>): Sent => ({
  client: event.process,
  id: number,
  operation: operationOf(event),
})

function stepsOfNotice(
  event: ZooKeeperEvent,
  ids: Ids,
  state: VisibleZooKeeper,
  care: Care,
): Iterable<ShownStep<VisibleZooKeeper>> | undefined {
  const { f, process: client } = event
  if (f === "expired") return [{ action: "Expires", choice: { client } }]
  if (f === "connected" || f === "disconnected") return [{ action: "ChangesServer", choice: { client } }]
  const notice = noticeOf(event, ids)
  if (notice === undefined) return undefined
  const told = { client, notice }
  return stepsOf(care, "Notified", told, waysAfterNotice(state, told))
}

/** One step for each way in which a line can have come about. */
function* stepsOf(care: Care, action: string, line: object, ways: Ways): Iterable<ShownStep<VisibleZooKeeper>> {
  for (let way = 0, after = ways(0); after !== undefined; way += 1, after = ways(way)) {
    yield { action, choice: { line, way }, after }
    if (care === "quick") return
  }
}
