import type { RunLog } from "./log.ts"

/*
 * Looks for well-known errors in the application's log. They only choose the advice in a message, and never the
 * verdict.
 */

/** How runtimes, Spring, Quarkus, Kafka Streams and embedded stores say that another process is in the way. */
const conflictPattern =
  /EADDRINUSE|address (already |is )?in use|port.* already (in use|bound)|only one usage of each socket|multiple instances|lock.* (held by|another process)|LOCK: Resource temporarily/i

/** How runtimes and Kafka clients say that they have reached no server. */
const connectionErrorPattern =
  /ECONNREFUSED|ENOTFOUND|EAI_AGAIN|ETIMEDOUT|connect(ion)? ?(refused|error|exception|time)|(not|failed to|unable to) (connect|bootstrap)|failed to resolve '|could not be established|no resolvable bootstrap|UnknownHost|no such host|name or service not known|NoBrokersAvailable|out of available brokers|brokers are down|broker transport failure|dial tcp/i

/** The source of the lines in which the cluster says why it has refused a request. */
export const clusterLogSource = "kafka"

export interface LogHints {
  readonly hasConflict?: boolean
  readonly hasConnectionError?: boolean
  readonly refusal?: string | undefined
}

export const readLogHints = (log: Pick<RunLog, "lines">): LogHints => ({
  hasConflict: log.lines.some(({ line }) => conflictPattern.test(line)),
  hasConnectionError: log.lines.some(({ line }) => connectionErrorPattern.test(line)),
  refusal: log.lines.find(({ source }) => source === clusterLogSource)?.line,
})
