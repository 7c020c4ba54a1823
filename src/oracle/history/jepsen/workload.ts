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

/** Jepsen's clients map a number to a topic and a partition, each in its own way. */
export const partitionOf = (key: unknown): string => (/^\d+$/.test(String(key)) ? `key-${key}` : `${key}-0`)

/**
 * How an operation ended. A client of Jepsen says `fail` only if it is sure, and names the reason in its own words. So an error
 * counts only if it is one of Kafka's, some of which say less than that.
 */
export function translateOutcome({ type, error }: JepsenOperation): ImportedEventFields {
  const name = Array.isArray(error) ? error[0] : error
  return typeof name === "string" && (type === "info" || isKnownError(name)) ? { type, error: name } : { type }
}
