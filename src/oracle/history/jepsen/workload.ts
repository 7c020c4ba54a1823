import { isKnownError } from "../kafka/responses.ts"
import type { JepsenOperation } from "./operation.ts"

/** An event of ours, without its process. */
export type ImportedEventFields = Readonly<Record<string, unknown>>

/** How the operations of a workload of Jepsen become events of Kafka. */
export interface JepsenWorkload {
  readonly config: ImportedEventFields
  /** Nothing where the operation cannot be judged. */
  invoked(operation: JepsenOperation): readonly ImportedEventFields[] | undefined
  completed(operation: JepsenOperation, invocation: JepsenOperation): readonly ImportedEventFields[]
}

/**
 * The name of the partition for a key. Each of Jepsen's clients maps keys to topics and partitions in its own way, so
 * this makes up a name in the form `topic-number`.
 */
export const partitionOf = (key: unknown): string => (/^\d+$/.test(String(key)) ? `key-${key}` : `${key}-0`)

/**
 * How an operation ended. A client of Jepsen says `fail` only if it is sure that nothing happened, but names the reason
 * in its own words, and the checker would treat an unknown error as an unknown outcome. So the error of a `fail` is kept
 * only if it is a known one. Some of those, such as a timeout, do leave the outcome open.
 */
export function translateOutcome({ type, error }: JepsenOperation): ImportedEventFields {
  const name = Array.isArray(error) ? error[0] : error
  return typeof name === "string" && (type === "info" || isKnownError(name)) ? { type, error: name } : { type }
}
