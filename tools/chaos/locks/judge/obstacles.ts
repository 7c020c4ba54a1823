import { describeExit } from "../../core/events.ts"
import type { LogHints } from "../../core/log-hints.ts"
import type { LockEvents } from "./events.ts"

const reportHint =
  'For each piece of work as the leader, print {"quorate":"leading"} and flush the output, or match a log line with --leading. If it logs only changes of leadership, match those with --elected and --revoked'

/** Why an application cannot be tested, from a run without faults that has not passed. */
export function explainUntestable(
  { up, exit, report, request, node }: LockEvents,
  { hasConflict, hasConnectionError }: LogHints = {},
  port?: number,
): string | undefined {
  const crash = exit.find(({ isRequested, error }) => !isRequested && error !== undefined)
  const how = crash ? `: ${describeExit(crash)}` : ""
  if (crash && hasConflict && report.length === 0)
    return "instances clash over a port or a file. Give each its own, as in --env PORT={port} or {dir}/{instance}"
  if (crash && up.length === 0 && !hasConnectionError) return `the application crashed at its start${how}`
  if (up.length === 0 && port)
    return `the application never connected${how}. The first server listens on 127.0.0.1:${port} (--port). Check that the application uses this address, or pass --env NAME={zookeeper}`
  if (up.length === 0)
    return `the application never connected${how}. ZOOKEEPER_CONNECT has a comma-separated list of servers. For another variable pass --env NAME={zookeeper}, and for a fixed address --port`
  if (report.length === 1)
    return `the application reported only once, so nothing shows how long it leads. ${reportHint}`
  if (report.length > 0) return undefined
  const unknown = request.find(({ error }) => error === "Unimplemented")
  if (unknown) return `no instance led${how}. It sent ${unknown.api}, which the served ensemble does not implement`
  const missing = node.length === 0 && request.findLast(({ error }) => error === "NoNode")
  return missing
    ? `no instance led${how}. Its ${missing.api} of ${missing.path} failed with NoNode. Each ensemble starts empty, so create a chroot or a parent node with --before-run`
    : `no instance reported any work${how}. ${reportHint}`
}
