// Converts responses and watch notifications, as the history records them, to the form that both the checker and the
// reference model use. A field that was not recorded stays absent, and so constrains nothing.

import { classifyError, type ZooKeeperErrorClass } from "./errors.ts"
import type { ZooKeeperEvent } from "./events.ts"
import type { ZooKeeperIdReader } from "./ids.ts"
import type { RecordedNotification } from "./model/notices.ts"
import type { ObservedNodeFields, VisibleTreeResponse } from "./model/operations.ts"

/** What a response says, as far as it was recorded. Undefined if nobody knows whether the request was done. */
export function readResponse(event: ZooKeeperEvent, ids: ZooKeeperIdReader): VisibleTreeResponse | undefined {
  const { type, f, path, value, exists, children, results, session } = event
  if (type === "info") return undefined
  const zxid = ids.zxid(event.zxid)
  if (type === "fail") {
    const error = classifyRejection(event)
    return error === "unanswered" ? undefined : { error, ...(zxid !== undefined && { zxid }) }
  }
  const node = readNodeFields(event, ids)
  const response: { -readonly [F in keyof VisibleTreeResponse]: VisibleTreeResponse[F] } = {
    node: f === "get" && value !== undefined ? { value, ...node } : node,
  }
  if (zxid !== undefined) response.zxid = zxid
  if (path !== undefined) response.path = path
  if (exists !== undefined) response.exists = exists
  if (event.stat === null && f === "exists") response.exists ??= false
  if (children !== undefined) response.children = children
  if (f === "multi" && results !== undefined)
    response.results = results.map((one) => ({ ...(one.path && { path: one.path }), node: readNodeFields(one, ids) }))
  if (session !== undefined) response.session = { name: String(session), id: ids.session(session) }
  return response
}

/** A recorder that names no error is taken at its word. An error that is not known may mean anything. */
const classifyRejection = ({ error }: ZooKeeperEvent): ZooKeeperErrorClass =>
  error === undefined ? "other" : (classifyError(error) ?? "unanswered")

function readNodeFields(
  { version, stat }: Pick<ZooKeeperEvent, "version" | "stat">,
  ids: ZooKeeperIdReader,
): ObservedNodeFields {
  const shown: { -readonly [F in keyof ObservedNodeFields]: ObservedNodeFields[F] } = {}
  const show = <F extends keyof ObservedNodeFields>(field: F, given: ObservedNodeFields[F] | undefined): void => {
    if (given !== undefined) shown[field] = given
  }
  show("version", version ?? stat?.version)
  if (!stat) return shown
  for (const field of ["czxid", "mzxid", "pzxid"] as const) show(field, ids.zxid(stat[field]))
  show("cversion", stat.cversion)
  show("numChildren", stat.numChildren)
  if (stat.ephemeralOwner === undefined) return shown
  const owner = ids.owner(stat.ephemeralOwner)
  show("ephemeral", owner !== "0")
  if (owner !== "0") show("owner", owner)
  return shown
}

/** The event of a watch, if this is one. */
export function readNotification(
  { type, f, path, event, zxid }: ZooKeeperEvent,
  ids: ZooKeeperIdReader,
): RecordedNotification | undefined {
  if (type !== "event" || f !== "watch" || path === undefined || event === undefined) return undefined
  const number = ids.zxid(zxid)
  return { type: event, path, ...(number !== undefined && { zxid: number }) }
}
