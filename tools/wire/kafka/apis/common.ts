/**
 * Field types that many Kafka APIs share. `.or(value)` sets the value of a field that is absent, and `.since` and
 * `.until` limit the API versions that have it.
 */
import { int16, int32, string, uuid } from "../fields.ts"

export const text = string.nullable()
export const error = { errorCode: int16, errorMessage: text }
export const timeoutMs = int32.or(60_000)
/** The operations that an ACL allows, as bits. The fallback means that the request did not ask for them. */
export const operations = int32.or(-(2 ** 31))

/** Later versions name a topic by its id (KIP-516). */
export function topicWithIdSince(version: number) {
  return { name: string.until(version - 1), topicId: uuid.since(version) }
}
