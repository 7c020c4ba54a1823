import { ownPrefix } from "../../options.ts"
import { Hindered } from "../../server.ts"
import type { Link } from "../link.ts"
import { awaitServed } from "../logs/new-topic.ts"
import { sendCreate } from "../logs/topics.ts"
import { refusal } from "../refusal.ts"
import { above, below, Settings } from "./settings.ts"
import type { TopicForm } from "./terms.ts"

type Wish = readonly [name: string, value: string | number, isUnsuited: (value: string) => boolean]

const hour = 3_600_000
const day = 86_400_000
const mebibyte = 2 ** 20

/** Bytes that hold the largest batch of a run. */
export const largestBatch = mebibyte / 4

const exactly = (name: string, wanted: string): Wish => [
  name,
  wanted,
  (value) => value.toLowerCase() !== wanted.toLowerCase(),
]

/** The settings of a topic on which the model relies. */
const wishes = (copies: number): readonly Wish[] => [
  exactly("cleanup.policy", "delete"),
  exactly("message.timestamp.type", "CreateTime"),
  exactly("compression.type", "producer"),
  ["retention.ms", day, below(hour)],
  ["retention.bytes", 1024 * mebibyte, below(64 * mebibyte)],
  ["max.message.bytes", mebibyte, below(largestBatch)],
  ["segment.bytes", 64 * mebibyte, below(mebibyte)],
  ["segment.ms", day, below(hour)],
  ["message.timestamp.before.max.ms", day, below(hour)],
  ["message.timestamp.after.max.ms", hour, below(hour)],
  ["message.timestamp.difference.max.ms", day, below(hour)],
  ["min.insync.replicas", Math.min(2, copies), above(copies)],
]

/** The form that the test prefers, the server's own, and those that policies often demand. */
function formsFrom(usual: TopicForm, brokers: number): readonly TopicForm[] {
  const factors = [...new Set([usual.replicationFactor, -1, Math.min(2, brokers), 1])]
  const stated = {
    "min.insync.replicas": `${Math.min(2, brokers)}`,
    "retention.ms": `${day}`,
    "cleanup.policy": "delete",
  }
  return factors.flatMap((replicationFactor) =>
    [{}, stated].flatMap((configs) =>
      [undefined, -1, 3, 1, 6, 12].map((partitions) => ({
        replicationFactor,
        configs,
        ...(partitions && { partitions }),
      })),
    ),
  )
}

/** The form with the numbers that the server chose, or its refusal. */
async function attempt(link: Link, form: TopicForm, other?: string): Promise<TopicForm | Hindered | string> {
  const validateOnly = other !== undefined
  try {
    const topic = await sendCreate(link, { ...form, partitions: form.partitions ?? 2, other, validateOnly })
    return (
      refusal(topic.errorCode)?.error ?? {
        ...form,
        ...(form.partitions === -1 && { partitions: topic.numPartitions }),
        ...(form.replicationFactor === -1 && { replicationFactor: topic.replicationFactor }),
      }
    )
  } catch (error) {
    if (error instanceof Hindered) return error
    throw error
  }
}

const isAccepted = (result: TopicForm | Hindered | string): result is TopicForm =>
  typeof result !== "string" && !(result instanceof Hindered) && result.partitions !== -1

/**
 * Finds a form of topic that the server accepts. With `creates`, the topic of the link exists afterwards. Returns false if the server
 * fails for no valid reason, which the runs will report. Throws `Hindered`.
 */
export async function learnForm(link: Link, creates: boolean): Promise<boolean> {
  const { terms, ids } = link.brokers
  const first = await attempt(link, terms.form, creates ? undefined : "form")
  if (isAccepted(first)) return true
  const isCordoned =
    first === "INVALID_REPLICATION_FACTOR" &&
    terms.settings.blame("cordoned.log.dirs", Boolean, "leaves too few brokers")
  const cause = first instanceof Hindered ? first : isCordoned
  if (!cause) return false
  for (const form of formsFrom(terms.form, ids.length)) {
    const result = await attempt(link, form, "form")
    if (!isAccepted(result)) continue
    terms.form = result
    terms.notes.add(`The test changed how it creates its topics, because ${cause.message}`)
    return !creates || isAccepted(await attempt(link, result))
  }
  throw cause
}

/** Replaces each setting of a new topic that does not suit the test, as far as the server allows. */
export async function learnConfigs(link: Link, exists: boolean): Promise<void> {
  const { terms } = link.brokers
  const settings = exists ? await settingsOfTopic(link) : new Settings([], "a topic that it can delete")
  const wanted = wishes(terms.form.replicationFactor).filter(
    ([name, , isUnsuited]) => settings.areHidden || settings.shown(name, isUnsuited),
  )
  const refused: string[] = []
  for (const [name, value] of wanted) {
    const result = await attempt(
      link,
      { ...terms.form, configs: { ...terms.form.configs, [name]: `${value}` } },
      name.replaceAll(".", "-"),
    )
    if (isAccepted(result)) terms.form = result
    // Each release lacks one of the limits on timestamps, and calls it invalid.
    else if (!settings.areHidden || result instanceof Hindered) refused.push(name)
  }
  terms.unsuited = settings.only(refused)
  const set = Object.entries(terms.form.configs).map(([name, value]) => `${name}=${value}`)
  if (set.length > 0) terms.notes.add(`The test set on its topics: ${set.join(", ")}`)
}

async function settingsOfTopic(link: Link): Promise<Settings> {
  await awaitServed(link, 1)
  const resources = [{ resourceType: 2, resourceName: link.topic }]
  const answer = await (await link.connection(link.leader(0))).call("DescribeConfigs", { resources })
  return Settings.from(typeof answer === "string" ? [] : answer.results, `DescribeConfigs on the topics ${ownPrefix}*`)
}
