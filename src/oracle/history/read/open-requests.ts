// Pairs the responses of a history with their requests. A response belongs to the newest open request of the same
// process that has the same `f` and `op`, as far as the response gives them.

import type { HistoryEvent, HistoryLine } from "./line.ts"

/** A request that waits for its response. */
export interface OpenRequest<E extends HistoryEvent> {
  readonly line: HistoryLine<E>
  /** False for a request that the checker does not get. It is kept so that its response is skipped too. */
  readonly isJudged: boolean
}

/** An open request, in a doubly linked list with the other open requests of its process that have the same `f`. */
interface Entry<E extends HistoryEvent> extends OpenRequest<E> {
  older: Entry<E> | undefined
  newer: Entry<E> | undefined
}

interface Client<E extends HistoryEvent> {
  /** The end of the list of each operation. */
  readonly newest: Map<string, Entry<E> | undefined>
  /** The open requests by `op`, the id with which a recorder ties a response to its request. Oldest first. */
  readonly byOp: Map<string, Entry<E>[]>
}

export interface OpenRequests<E extends HistoryEvent> {
  add(line: HistoryLine<E>, isJudged: boolean): void
  /** The newest request of the process that fits a response. It is no longer open then. */
  take(process: string, f: string | undefined, op: string | undefined): OpenRequest<E> | undefined
}

/** Finds the request of a response without a search, however many are open. */
export function newOpenRequests<E extends HistoryEvent>(): OpenRequests<E> {
  const clients = new Map<string, Client<E>>()
  return {
    add(line, isJudged) {
      const { process, f, op } = line.event
      let client = clients.get(process)
      if (client === undefined) {
        client = { newest: new Map(), byOp: new Map() }
        clients.set(process, client)
      }
      const entry: Entry<E> = { line, isJudged, older: client.newest.get(f), newer: undefined }
      if (entry.older !== undefined) entry.older.newer = entry
      client.newest.set(f, entry)
      if (op === undefined) return
      const same = client.byOp.get(op)
      if (same === undefined) client.byOp.set(op, [entry])
      else same.push(entry)
    },
    take(process, f, op) {
      const client = clients.get(process)
      const entry = client && newestOf(client, f, op)
      if (client !== undefined && entry !== undefined) remove(client, entry)
      return entry
    },
  }
}

function newestOf<E extends HistoryEvent>(
  { newest, byOp }: Client<E>,
  f: string | undefined,
  op: string | undefined,
): Entry<E> | undefined {
  if (op !== undefined) return byOp.get(op)?.findLast(({ line }) => f === undefined || line.event.f === f)
  if (f !== undefined) return newest.get(f)
  let found: Entry<E> | undefined
  for (const entry of newest.values()) if (entry && entry.line.number > (found?.line.number ?? 0)) found = entry
  return found
}

function remove<E extends HistoryEvent>({ newest, byOp }: Client<E>, entry: Entry<E>): void {
  const { older, newer, line } = entry
  const { f, op } = line.event
  if (older !== undefined) older.newer = newer
  if (newer === undefined) newest.set(f, older)
  else newer.older = older
  if (op === undefined) return
  const same = byOp.get(op) as Entry<E>[]
  if (same.length === 1) byOp.delete(op)
  else same.splice(same.lastIndexOf(entry), 1)
}
