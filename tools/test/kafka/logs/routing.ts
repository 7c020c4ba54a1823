// Sends the parts of a request to the leaders of their partitions, and finds each partition in the responses.

import { DecodeError } from "../../../wire/decode-error.ts"
import { uuid } from "../../../wire/kafka/fields.ts"
import { type Api, namedVersions } from "../../../wire/kafka/messages.ts"
import type { KafkaRunLink } from "../link.ts"

/** The id of the topic, if the server has given it one. */
export const topicIdOf = ({ seen }: KafkaRunLink): string | undefined =>
  seen?.topicId === uuid.fallback ? undefined : seen?.topicId

/** Without an id, a request needs a version that takes the name of the topic. */
export const newestUsableVersion = (link: KafkaRunLink, api: Api): number =>
  (topicIdOf(link) === undefined ? namedVersions[api] : undefined) ?? Number.POSITIVE_INFINITY

/** Sends one request to each leader, and returns the results in the order of the items. */
export async function sendToLeaders<Item extends { readonly partition: number }, Result>(
  link: KafkaRunLink,
  items: readonly Item[],
  send: (leader: number, items: readonly Item[]) => Promise<readonly Result[]>,
): Promise<readonly Result[]> {
  const results: Result[] = []
  for (const leader of new Set(items.map(({ partition }) => link.leader(partition)))) {
    const own = items.filter(({ partition }) => link.leader(partition) === leader)
    const answered = await send(leader, own)
    for (const [at, item] of own.entries()) results[items.indexOf(item)] = answered[at] as Result
  }
  return results
}

/** The part of a response for a partition that the request has named. */
export function findPartition<Part>(partition: number, parts: readonly Part[], indexOf: (part: Part) => number): Part {
  const part = parts.find((one) => indexOf(one) === partition)
  if (part === undefined) throw new DecodeError(`the response has no entry for partition ${partition}`)
  return part
}
