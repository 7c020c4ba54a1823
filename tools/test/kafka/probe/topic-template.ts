// Finds out how the test can create topics on this cluster: a partition count and a replication factor that its policy
// accepts, and the settings on which the model relies.

import { resourceTypes } from "../../../wire/kafka/field-codes.ts"
import { ownPrefix } from "../../options.ts"
import { BlockedError } from "../../server.ts"
import type { TopicTemplate } from "../constraints/constraints.ts"
import { above, below, DescribedConfigs } from "../constraints/settings.ts"
import type { KafkaRunLink } from "../link.ts"
import { awaitServed } from "../logs/new-topic.ts"
import { sendCreate } from "../logs/topics.ts"
import { toRejection } from "../refusal.ts"

type RequiredConfig = readonly [name: string, value: string | number, isUnsuited: (value: string) => boolean]

const hour = 3_600_000
const day = 86_400_000
const mebibyte = 2 ** 20

/** Bytes that hold the largest batch of a run. */
export const largestBatch = mebibyte / 4

const exactly = (name: string, wanted: string): RequiredConfig => [
  name,
  wanted,
  (value) => value.toLowerCase() !== wanted.toLowerCase(),
]

/** The settings of a topic on which the model relies. */
const listRequiredConfigs = (replicationFactor: number): readonly RequiredConfig[] => [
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
  ["min.insync.replicas", Math.min(2, replicationFactor), above(replicationFactor)],
]

/**
 * The forms to try, in order: the one that the test prefers, the server's defaults (−1), and those that policies often
 * demand. Undefined as the partition count leaves it to each run.
 */
function listTemplates(usual: TopicTemplate, brokers: number): readonly TopicTemplate[] {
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

/**
 * Sends CreateTopics. With `other`, it only validates the request. Returns the form with the numbers that the server
 * chose, or the blocker, or the name of another error.
 */
async function attempt(
  link: KafkaRunLink,
  form: TopicTemplate,
  other?: string,
): Promise<TopicTemplate | BlockedError | string> {
  const validateOnly = other !== undefined
  try {
    const topic = await sendCreate(link, { ...form, partitions: form.partitions ?? 2, other, validateOnly })
    return (
      toRejection(topic.errorCode)?.error ?? {
        ...form,
        ...(form.partitions === -1 && { partitions: topic.numPartitions }),
        ...(form.replicationFactor === -1 && { replicationFactor: topic.replicationFactor }),
      }
    )
  } catch (error) {
    if (error instanceof BlockedError) return error
    throw error
  }
}

/** A partition count that is still −1 means that the response did not show the server's choice, so the form cannot be used. */
const isAccepted = (result: TopicTemplate | BlockedError | string): result is TopicTemplate =>
  typeof result !== "string" && !(result instanceof BlockedError) && result.partitions !== -1

/**
 * Finds a form of topic that the server accepts. With `creates`, the topic of the link exists afterwards. Returns false
 * if the server fails for no valid reason, which the runs will report. Throws `BlockedError`.
 */
export async function probeTemplate(link: KafkaRunLink, creates: boolean): Promise<boolean> {
  const { constraints, ids } = link.brokers
  // A suffix such as `form` makes the request a validation of another topic, which creates nothing.
  const first = await attempt(link, constraints.form, creates ? undefined : "form")
  if (isAccepted(first)) return true
  const isCordoned =
    first === "INVALID_REPLICATION_FACTOR" &&
    constraints.settings.blame("cordoned.log.dirs", Boolean, "leaves too few brokers")
  const cause = first instanceof BlockedError ? first : isCordoned
  if (!cause) return false
  for (const form of listTemplates(constraints.form, ids.length)) {
    const result = await attempt(link, form, "form")
    if (!isAccepted(result)) continue
    constraints.form = result
    constraints.notes.add(`The test changed how it creates its topics, because ${cause.message}`)
    return !creates || isAccepted(await attempt(link, result))
  }
  throw cause
}

/** Replaces each setting of a new topic that does not suit the test, as far as the server allows. */
export async function probeConfigs(link: KafkaRunLink, exists: boolean): Promise<void> {
  const { constraints } = link.brokers
  const settings = exists ? await readTopicSettings(link) : new DescribedConfigs([], "a topic that it can delete")
  const wanted = listRequiredConfigs(constraints.form.replicationFactor).filter(
    ([name, , isUnsuited]) => settings.areHidden || settings.shown(name, isUnsuited),
  )
  const refused: string[] = []
  for (const [name, value] of wanted) {
    const result = await attempt(
      link,
      { ...constraints.form, configs: { ...constraints.form.configs, [name]: `${value}` } },
      name.replaceAll(".", "-"),
    )
    if (isAccepted(result)) constraints.form = result
    // Each release lacks one of the limits on timestamps, and calls it invalid.
    else if (!settings.areHidden || result instanceof BlockedError) refused.push(name)
  }
  constraints.unsuited = settings.only(refused)
  const set = Object.entries(constraints.form.configs).map(([name, value]) => `${name}=${value}`)
  if (set.length > 0) constraints.notes.add(`The test set on its topics: ${set.join(", ")}`)
}

async function readTopicSettings(link: KafkaRunLink): Promise<DescribedConfigs> {
  await awaitServed(link, 1)
  const resources = [{ resourceType: resourceTypes.topic, resourceName: link.topic }]
  const response = await (await link.connection(link.leader(0))).call("DescribeConfigs", { resources })
  return DescribedConfigs.from(
    typeof response === "string" ? [] : response.results,
    `DescribeConfigs on the topics ${ownPrefix}*`,
  )
}
