import type { Line } from "../../read/line.ts"
import { answerOf, noticeOf } from "../answers.ts"
import type { ZooKeeperEvent } from "../events.ts"
import type { Ids } from "../ids.ts"
import { type Answer, isMissing, isRead, isSameSession, type Operation, writesOf } from "../model/operations.ts"
import type { Rules } from "../model/state.ts"
import { isFreshSync } from "../model/sync.ts"
import { operationOf } from "../requests.ts"
import { answered } from "./answered.ts"
import { type ClientWatches, newClientWatches } from "./client-watches.ts"
import { blankStep, none, partOf, type Session, type Step, vanishing, withoutAnswer } from "./step.ts"

/** What the lines so far say about a client. */
interface Client {
  readonly name: string
  readonly watches: ClientWatches
  session: Session
  /** When its session began. A new session knows all that had happened. */
  since: number
  tellsConnections: boolean
  /** The events since its last response. Another server may know no more than that answer. */
  events: readonly number[]
}

interface Open {
  readonly step: Step
  readonly operation: Operation
  /** The newest zxid in any response when it was sent. */
  readonly known: number
}

/** The steps of a history, in the order in which they were sent. */
export function stepsIn(lines: Iterable<Line<ZooKeeperEvent>>, rules: Rules, ids: Ids): readonly Step[] {
  const steps: Step[] = []
  const clients = new Map<string, Client>()
  const open = new Map<number, Open>()
  let known = 0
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

  function sends(client: Client, request: Line<ZooKeeperEvent>): void {
    const operation = operationOf(request.event)
    const parts = writesOf(operation).map(partOf)
    const step = { ...stepOf(client, request), parts, isWrite: parts.length > 0 }
    open.set(request.number, { step, operation, known })
  }

  function hasNoAnswer(client: Client, { step, operation }: Open): void {
    steps.push(...withoutAnswer(step, false))
    if (!isRead(operation) || operation.watch !== true) return
    tellsWatches = true
    client.watches.maySet(operation)
  }

  function receives(client: Client, request: Open, line: Line<ZooKeeperEvent>, answer: Answer): void {
    const { step, operation } = request
    const shown = answered(operation, step, answer)
    known = Math.max(known, answer.zxid ?? 0)
    if (shown === undefined) {
      if (isRead(operation)) hasNoAnswer(client, request)
      return
    }
    const isWatching = isRead(operation) && operation.watch === true
    const watch = isWatching && client.watches.set(operation, !isMissing(answer), line.number, !client.tellsConnections)
    tellsWatches ||= isRead(operation) && operation.watch !== undefined
    steps.push({
      ...step,
      zxid: answer.zxid,
      ...shown,
      source: line.request && { request: line.request, answer: line },
      line: line.number,
      after: isFresh(request, answer, rules) ? step.sent : step.after,
      watches: watch ? [watch] : none,
      awaits: client.events,
    })
    client.events = none
    if (operation.f === "close") renew(client, line.number + 1, line.number + 1)
  }

  function isTold(client: Client, line: Line<ZooKeeperEvent>): void {
    const { number, event } = line
    const step = { ...stepOf(client, line), line: number }
    const notice = noticeOf(event, ids)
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
      if (line.event.type === "event") isTold(client, line)
      else sends(client, line)
      continue
    }
    open.delete(request.step.sent)
    const answer = answerOf(line.event, ids)
    if (answer === undefined) hasNoAnswer(client, request)
    else if (request.operation.f !== "connect") receives(client, request, line, answer)
    else if (answer.error === undefined) connect(client, request.step.sent, line.number, answer)
  }
  for (const { step } of open.values()) steps.push(...withoutAnswer(step, false))
  steps.sort((a, b) => a.sent - b.sent)
  return [...endsOfOldNodes(steps), ...steps]
}

const stepOf = ({ name, session, since }: Client, request: Line<ZooKeeperEvent>): Step => ({
  ...blankStep,
  source: { request, answer: undefined },
  client: name,
  session,
  sent: request.number,
  after: since,
})

/** Whether a response shows everything that had happened when its request was sent. */
function isFresh({ operation, known }: Open, { zxid }: Answer, rules: Rules): boolean {
  if (isRead(operation)) return operation.final === true
  return operation.f !== "sync" || isFreshSync(rules, known, zxid)
}

function connect(client: Client, sent: number, line: number, { session: name }: Answer): void {
  if (isSameSession(name, client.session.name)) move(client, line)
  else {
    renew(client, sent, line)
    client.session = { ...(name && { name }) }
    client.tellsConnections = true
  }
}

function move(client: Client, line: number): void {
  client.watches.loosen(line)
  client.events = none
  client.tellsConnections = true
}

function renew(client: Client, since: number, line: number): void {
  client.watches.clear(line)
  client.events = none
  client.session = {}
  client.since = since
}

/** An ephemeral node that is older than the history can go at any time. */
function endsOfOldNodes(steps: readonly Step[]): readonly Step[] {
  const created = new Set<string>()
  const old = new Set<string>()
  for (const { parts, needs } of steps) {
    for (const { write } of parts) if (write.f === "create" && write.ephemeral) created.add(write.path)
    for (const { path, facts } of needs)
      if (facts.ephemeral && !created.has(path) && !created.has(path.slice(0, -10))) old.add(path)
  }
  return [...old].map((path) => vanishing(partOf({ f: "delete", path })))
}
