// Connects the lines of a ZooKeeper history with the reference model in model/, for `follow`. A response can often be
// explained in several ways, such as by different moments for a read, and each way is a step of its own.

import type { Care, Observer, ShownStep } from "../follow/index.ts"
import type { HistoryLine } from "../read/line.ts"
import type { ZooKeeperEvent } from "./events.ts"
import type { ZooKeeperIdReader } from "./ids.ts"
import { listHiddenBeforeExpiry, listHiddenBeforeNotification, listHiddenBeforeResponse } from "./model/hidden-steps.ts"
import { successorsOfNotification, successorsOfResponse } from "./model/model.ts"
import { isRead } from "./model/operations.ts"
import { type ReceivedTreeResponse, type SentTreeRequest, sendRequest } from "./model/requests.ts"
import type { VisibleZooKeeper } from "./model/state.ts"
import type { SuccessorLookup } from "./model/successors.ts"
import { toOperation } from "./requests.ts"
import { readNotification, readResponse } from "./responses.ts"

/** How the lines of a history are steps of the visible model. */
export function zooKeeperObserver(ids: ZooKeeperIdReader): Observer<VisibleZooKeeper, HistoryLine<ZooKeeperEvent>> {
  /** Caches the parsed response of each line, because it is needed once for each possible state. */
  const responses = new WeakMap<ZooKeeperEvent, ReceivedTreeResponse | undefined>()

  /**
   * Undefined where the line tells nothing about the request. That includes a read with an error that says nothing about
   * the tree (`other`).
   */
  function receivedIn({ event, request }: HistoryLine<ZooKeeperEvent>): ReceivedTreeResponse | undefined {
    if (request !== undefined && !responses.has(event)) {
      const sent = sentBy(request)
      const answer = readResponse(event, ids)
      responses.set(
        event,
        answer && !(answer.error === "other" && isRead(sent.operation)) ? { ...sent, answer } : undefined,
      )
    }
    return responses.get(event)
  }

  return {
    shows(line, state, care) {
      const { event, request } = line
      if (event.type === "event") return stepsOfNotice(event, ids, state, care)
      if (request === undefined)
        return [{ action: "Sends", choice: sentBy(line), after: sendRequest(state, sentBy(line)) }]
      const received = receivedIn(line)
      if (received === undefined) return [{ action: "LosesAnswer", choice: sentBy(request) }]
      return stepsOf(care, "Receives", received, successorsOfResponse(state, received))
    },
    hidden(line, state) {
      const notice = readNotification(line.event, ids)
      const received = receivedIn(line)
      if (line.event.f === "expired") return listHiddenBeforeExpiry(state, line.event.process)
      if (notice !== undefined) return listHiddenBeforeNotification(state, notice)
      return received === undefined ? [] : listHiddenBeforeResponse(state, received)
    },
  }
}

const sentBy = ({ number, event }: HistoryLine<ZooKeeperEvent>): SentTreeRequest => ({
  client: event.process,
  id: number,
  operation: toOperation(event),
})

function stepsOfNotice(
  event: ZooKeeperEvent,
  ids: ZooKeeperIdReader,
  state: VisibleZooKeeper,
  care: Care,
): Iterable<ShownStep<VisibleZooKeeper>> | undefined {
  const { f, process: client } = event
  if (f === "expired") return [{ action: "Expires", choice: { client } }]
  if (f === "connected" || f === "disconnected") return [{ action: "ChangesServer", choice: { client } }]
  const notice = readNotification(event, ids)
  if (notice === undefined) return undefined
  const notification = { client, notice }
  return stepsOf(care, "Notified", notification, successorsOfNotification(state, notification))
}

/** One step for each way in which a line can have come about. */
function* stepsOf(
  care: Care,
  action: string,
  line: object,
  ways: SuccessorLookup,
): Iterable<ShownStep<VisibleZooKeeper>> {
  for (let way = 0, after = ways(0); after !== undefined; way += 1, after = ways(way)) {
    yield { action, choice: { line, way }, after }
    if (care === "quick") return
  }
}
