// Removes the transactions, groups and topics that a test has created: after each run, and once more at the end.

import { DecodeError } from "../../wire/decode-error.ts"
import { only } from "../../wire/kafka/messages.ts"
import { BlockedError, MissingResponseError, NotOfferedError, TestStoppedError } from "../server.ts"
import type { TestedBrokers } from "./brokers.ts"
import type { KafkaRunLink } from "./link.ts"
import { toRejection } from "./refusal.ts"

const auxiliary = { isAuxiliary: true } as const

/** The errors with which a server says that something does not exist. */
const absent = ["UNKNOWN_TOPIC_OR_PARTITION", "GROUP_ID_NOT_FOUND"]

const isGone = (error: string | undefined): boolean => error === undefined || absent.includes(error)

/** Does some work as far as the server allows. Undefined if it did not come to its end. */
async function attempt<Result>({ brokers }: KafkaRunLink, work: () => Promise<Result>): Promise<Result | undefined> {
  try {
    return await work()
  } catch (error) {
    if (error instanceof MissingResponseError || error instanceof DecodeError) brokers.isRemovalStuck = true
    else if (![BlockedError, NotOfferedError, TestStoppedError].some((kind) => error instanceof kind)) throw error
    return undefined
  }
}

/** With ZooKeeper, only the controller deletes topics. */
async function deleteTopics(link: KafkaRunLink, names: readonly string[]): Promise<void> {
  const { ids, created, timeout } = link.brokers
  for (const broker of ids) {
    const left = names.filter((name) => created.topics.has(name))
    if (left.length === 0) return
    const request = { topicNames: left, topics: left.map((name) => ({ name })), timeoutMs: timeout / 2 }
    const { responses } = await link.call(broker, "DeleteTopics", request, auxiliary)
    for (const { name, errorCode } of responses)
      if (isGone(toRejection(errorCode)?.error)) created.topics.delete(name ?? "")
  }
}

async function deleteGroups(link: KafkaRunLink, names: readonly string[]): Promise<void> {
  // This throws if the server lacks the API, before any coordinator is looked up in vain.
  link.version("DeleteGroups")
  link.require("groups")
  for (const name of names) {
    const { error } = await link.atCoordinator("group", name, async (broker) => {
      const { results } = await link.call(broker, "DeleteGroups", { groupsNames: [name] }, auxiliary)
      return { error: toRejection(only(results).errorCode)?.error }
    })
    if (isGone(error)) link.brokers.created.groups.delete(name)
  }
}

async function remove(link: KafkaRunLink, prefix: string): Promise<void> {
  const { topics, groups } = link.brokers.created
  const own = (names: ReadonlySet<string>): readonly string[] => [...names].filter((name) => name.startsWith(prefix))
  await attempt(link, () => deleteTopics(link, own(topics)))
  await attempt(link, () => deleteGroups(link, own(groups)))
}

/** Ends the transactions and memberships of a run, and removes its topics and groups. */
export async function undo(link: KafkaRunLink): Promise<void> {
  for (const cleanup of link.cleanups.toReversed()) await cleanup().catch(() => {})
  if (!link.brokers.isRemovalStuck) await remove(link, link.topic)
}

/** The topics and groups of the test that the brokers list. */
async function listLeftovers(link: KafkaRunLink): Promise<{ readonly topics: string[]; readonly groups: string[] }> {
  const { ids, prefix, offer, created } = link.brokers
  const topics: string[] = []
  const groups = offer.versions.ListGroups === undefined ? [...created.groups] : []
  for (const broker of ids) {
    const metadata = await link.call(broker, "Metadata", { topics: null }, { ...auxiliary, minVersion: 1 })
    topics.push(...metadata.topics.map(({ name }) => name ?? "").filter((name) => name.startsWith(prefix)))
    if (offer.versions.ListGroups === undefined) continue
    const response = await link.call(broker, "ListGroups", {}, auxiliary)
    groups.push(...response.groups.map(({ groupId }) => groupId).filter((name) => name.startsWith(prefix)))
  }
  return { topics: [...new Set(topics)], groups: [...new Set(groups)] }
}

/** Removes all that the test has left, and returns what the brokers still list afterwards. */
export async function removeAll(brokers: TestedBrokers): Promise<readonly string[]> {
  const { created, offer, timeout } = brokers
  const start = performance.now()
  const link: KafkaRunLink = brokers.newLink(() => performance.now() > start + timeout + link.pool.waited)
  let left = { topics: [...created.topics], groups: [...created.groups] }
  const round = async (): Promise<void> => {
    await remove(link, brokers.prefix)
    // This value is reported if the listing below throws.
    left = { topics: [...created.topics], groups: [...created.groups] }
    left = await listLeftovers(link)
    for (const kind of ["topics", "groups"] as const) for (const name of left[kind]) created[kind].add(name)
  }
  // A broker may list a deleted topic for a moment, and a group is empty only once its members have timed out.
  const isDone = (): boolean =>
    (left.topics.length === 0 ||
      offer.versions.DeleteTopics === undefined ||
      brokers.constraints.blockers.deletion !== undefined) &&
    (left.groups.length === 0 || offer.versions.DeleteGroups === undefined)
  await attempt(link, () => link.until(round, isDone))
  link.disconnect()
  return [...left.topics.map((name) => `topic ${name}`), ...left.groups.map((name) => `group ${name}`)]
}
