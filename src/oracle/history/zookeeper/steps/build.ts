// The first stage of the ZooKeeper checker: turns the lines of a history into the steps that the search must order.
//
// An answered operation becomes one step, with what its response requires of the tree. A write without a response
// becomes a hidden step, which the search may place or omit, and a read without one is dropped. Sessions, reconnects
// and watches follow from each client's own lines, so they are resolved here, and the search need not guess them.

import type { HistoryLine } from "../../read/line.ts"
import type { ZooKeeperEvent } from "../events.ts"
import type { ZooKeeperIdReader } from "../ids.ts"
import {
  isMissing,
  isRead,
  isSameSession,
  type VisibleTreeOperation,
  type VisibleTreeResponse,
  writesOf,
} from "../model/operations.ts"
import type { VisibleZooKeeperRules } from "../model/state.ts"
import { isFreshSync } from "../model/sync.ts"
import { toOperation } from "../requests.ts"
import { readNotification, readResponse } from "../responses.ts"
import { type ClientWatches, newClientWatches } from "./client-watches.ts"
import { interpretResponse } from "./responses.ts"
import {
  blankStep,
  newEphemeralRemoval,
  none,
  type OrderingSession,
  type OrderingStep,
  partOf,
  withoutResponse,
} from "./step.ts"

/** What the lines so far say about a client. */
interface Client {
  readonly name: string
  readonly watches: ClientWatches
  session: OrderingSession
  /** When its session began. A new session knows all that had happened. */
  since: number
  /**
   * Whether the history records its reconnects. If not, it may change servers at any time, so its watches are loose.
   */
  tellsConnections: boolean
  /**
   * The lines of its notifications since its last response. The next response must come after their changes. A
   * reconnect clears them, because the new server need only know what the last response showed.
   */
  events: readonly number[]
}

interface Open {
  readonly step: OrderingStep
  readonly operation: VisibleTreeOperation
  /** The newest zxid in any response when it was sent. */
  readonly known: number
}

/** The steps of a history, in the order in which they were sent. */
export function buildSteps(
  lines: Iterable<HistoryLine<ZooKeeperEvent>>,
  rules: VisibleZooKeeperRules,
  ids: ZooKeeperIdReader,
): readonly OrderingStep[] {
  const steps: OrderingStep[] = []
  const clients = new Map<string, Client>()
  const open = new Map<number, Open>()
  let known = 0
  /** Whether some read has recorded if it sets a watch. Until then, notifications cannot be checked. */
  let tellsWatches = false

  function clientOf(name: string): Client {
    const client = clients.get(name) ?? {
      name,
      watches: newClientWatches(),
      session: {},
      since: 0,
      tellsConnections: false,
      events: none,
    }
    clients.set(name, client)
    return client
  }

  function onRequest(client: Client, request: HistoryLine<ZooKeeperEvent>): void {
    const operation = toOperation(request.event)
    const parts = writesOf(operation).map(partOf)
    const step = { ...createStep(client, request), parts, isWrite: parts.length > 0 }
    open.set(request.number, { step, operation, known })
  }

  function onNoResponse(client: Client, { step, operation }: Open): void {
    steps.push(...withoutResponse(step, false))
    if (!isRead(operation) || operation.watch !== true) return
    tellsWatches = true
    client.watches.maySet(operation)
  }

  function onResponse(
    client: Client,
    request: Open,
    line: HistoryLine<ZooKeeperEvent>,
    response: VisibleTreeResponse,
  ): void {
    const { step, operation } = request
    const shown = interpretResponse(operation, step, response)
    known = Math.max(known, response.zxid ?? 0)
    if (shown === undefined) {
      if (isRead(operation)) onNoResponse(client, request)
      return
    }
    const isWatching = isRead(operation) && operation.watch === true
    const watch =
      isWatching && client.watches.set(operation, !isMissing(response), line.number, !client.tellsConnections)
    tellsWatches ||= isRead(operation) && operation.watch !== undefined
    steps.push({
      ...step,
      zxid: response.zxid,
      ...shown,
      source: line.request && { request: line.request, answer: line },
      line: line.number,
      after: isFresh(request, response, rules) ? step.sent : step.after,
      watches: watch ? [watch] : none,
      awaits: client.events,
    })
    client.events = none
    if (operation.f === "close") renew(client, line.number + 1, line.number + 1)
  }

  function onEvent(client: Client, line: HistoryLine<ZooKeeperEvent>): void {
    const { number, event } = line
    const step = { ...createStep(client, line), line: number }
    const notice = readNotification(event, ids)
    if (event.f === "expired") {
      if (rules.expiry !== "announced") steps.push({ ...step, kind: "change", ends: true, awaits: client.events })
      renew(client, number + 1, number)
    } else if (notice === undefined) move(client, number)
    else if (tellsWatches) {
      const watches = client.watches.fire(notice, number)
      if (watches === undefined) return
      steps.push({ ...step, kind: "event", watches })
      if (client.tellsConnections) client.events = [...client.events, number]
    }
  }

  for (const line of lines) {
    const client = clientOf(line.event.process)
    const request = line.request && open.get(line.request.number)
    if (request === undefined) {
      if (line.event.type === "event") onEvent(client, line)
      else onRequest(client, line)
      continue
    }
    open.delete(request.step.sent)
    const response = readResponse(line.event, ids)
    if (response === undefined) onNoResponse(client, request)
    else if (request.operation.f !== "connect") onResponse(client, request, line, response)
    else if (response.error === undefined) connect(client, request.step.sent, line.number, response)
  }
  for (const { step } of open.values()) steps.push(...withoutResponse(step, false))
  steps.sort((a, b) => a.sent - b.sent)
  return [...endsOfOldNodes(steps), ...steps]
}

const createStep = ({ name, session, since }: Client, request: HistoryLine<ZooKeeperEvent>): OrderingStep => ({
  ...blankStep,
  source: { request, answer: undefined },
  client: name,
  session,
  sent: request.number,
  after: since,
})

/** Whether a response shows everything that had happened when its request was sent. */
function isFresh({ operation, known }: Open, { zxid }: VisibleTreeResponse, rules: VisibleZooKeeperRules): boolean {
  if (isRead(operation)) return operation.final === true
  return operation.f !== "sync" || isFreshSync(rules, known, zxid)
}

function connect(client: Client, sent: number, line: number, { session: name }: VisibleTreeResponse): void {
  if (isSameSession(name, client.session.name)) move(client, line)
  else {
    renew(client, sent, line)
    client.session = { ...(name && { name }) }
    client.tellsConnections = true
  }
}

/** The client has lost its connection or reconnected, and keeps its session. */
function move(client: Client, line: number): void {
  client.watches.loosen(line)
  client.events = none
  client.tellsConnections = true
}

/** The client's session ends at `line`. Its next one sees all that was answered before the line `since`. */
function renew(client: Client, since: number, line: number): void {
  client.watches.clear(line)
  client.events = none
  client.session = {}
  client.since = since
}

/**
 * An ephemeral node that is older than the history can go at any time, so each gets a hidden removal. A node is that old
 * if a read shows it before any create of its path was sent, with or without a sequence number.
 */
function endsOfOldNodes(steps: readonly OrderingStep[]): readonly OrderingStep[] {
  const created = new Set<string>()
  const old = new Set<string>()
  for (const { parts, preconditions } of steps) {
    for (const { write } of parts) if (write.f === "create" && write.ephemeral) created.add(write.path)
    for (const { path, facts } of preconditions)
      if (facts.ephemeral && !created.has(path) && !created.has(path.slice(0, -10))) old.add(path)
  }
  return [...old].map((path) => newEphemeralRemoval(partOf({ f: "delete", path })))
}
