// Finds the constraints of a cluster before the first run: the settings, quotas and ACLs that limit the test.

import { DecodeError } from "../../../wire/decode-error.ts"
import { resourceTypes } from "../../../wire/kafka/field-codes.ts"
import type { Api, KafkaRequests, KafkaResponses } from "../../../wire/kafka/messages.ts"
import { BlockedError, MissingResponseError, NotOfferedError, TestStoppedError } from "../../server.ts"
import type { TestedBrokers } from "../brokers.ts"
import { createCalls, type KafkaCalls } from "../calls.ts"
import type { ClusterConstraints } from "../constraints/constraints.ts"
import { below, DescribedConfigs } from "../constraints/settings.ts"
import type { KafkaRunLink } from "../link.ts"
import { probeGroups, probeTransactions } from "./coordinators.ts"
import { largestBatch, probeConfigs, probeTemplate } from "./topic-template.ts"

/**
 * Reads the settings of a cluster, and tries out what they do not tell. It creates at most one topic, and deletes it.
 */
export async function probeConstraints(brokers: TestedBrokers, shouldStop: () => boolean): Promise<void> {
  const { constraints } = brokers
  const { blockers } = constraints
  const link = brokers.newLink(shouldStop)
  const calls = createCalls(link)
  const tryDeleting = async (other?: string): Promise<void> => {
    const blocker = await findBlocker(() => deleteTopic(link, calls, other))
    blockers.deletion ??= blocker && `${blocker}, and each run would leave a topic`
  }
  try {
    await findBlocker(() => readSettings(link))
    // Deleting a topic that does not exist shows whether the user may delete. If not, the probe only validates its
    // requests, so that it leaves no topic behind.
    await tryDeleting("missing")
    const creates = blockers.deletion === undefined
    blockers.creation = await findBlocker(async () => {
      if (await probeTemplate(link, creates)) await probeConfigs(link, creates)
    })
    if (blockers.creation !== undefined) return
    blockers.records = await findBlocker(() => tryRecords(link, calls))
    blockers.largeRecords = findLargeRecordsBlocker(constraints)
    const [groups, transactions] = await Promise.all([
      findBlocker(() => probeGroups(link, calls)),
      findBlocker(() => probeTransactions(link, calls)),
    ])
    blockers.groups = groups
    blockers.transactions = transactions
    if (link.seen !== undefined) await tryDeleting()
  } finally {
    await link.close()
  }
}

/**
 * The setting, quota or ACL that blocks some requests. Other failures are ignored, because the runs will report them.
 */
async function findBlocker(work: () => Promise<unknown>): Promise<string | undefined> {
  try {
    await work()
  } catch (error) {
    if (error instanceof BlockedError) return error.isHarmless ? undefined : error.message
    if (![MissingResponseError, NotOfferedError, TestStoppedError, DecodeError].some((kind) => error instanceof kind))
      throw error
  }
  return undefined
}

async function readSettings(link: KafkaRunLink): Promise<void> {
  const { ids, first, constraints } = link.brokers
  const ask = async <A extends Api>(
    broker: number,
    api: A,
    request: KafkaRequests[A],
  ): Promise<KafkaResponses[A] | undefined> => {
    const response = await (await link.connection(broker)).call(api, request)
    return typeof response === "string" ? undefined : response
  }
  const configs = await Promise.all(
    ids.map((id) =>
      ask(id, "DescribeConfigs", { resources: [{ resourceType: resourceTypes.broker, resourceName: `${id}` }] }),
    ),
  )
  // Kafka lists the quotas of addresses only if it is asked for them alone. Match type 2 means any name.
  const filters = [[], [{ entityType: "ip", matchType: 2 }]]
  const quotas = await Promise.all(filters.map((components) => ask(first, "DescribeClientQuotas", { components })))
  constraints.settings = DescribedConfigs.from(
    configs.flatMap((response) => response?.results ?? []),
    "DescribeConfigs on the cluster",
    quotas
      .flatMap((response) => response?.entries ?? [])
      .flatMap(({ values }) => values.map(({ key, value }) => [key, `${value}`] as const)),
  )
}

async function deleteTopic(link: KafkaRunLink, calls: KafkaCalls, other: string | undefined): Promise<void> {
  const { error } = await calls.deleteTopic({ other })
  // Versions below 3 have no error of their own for this.
  if (error === "INVALID_REQUEST" && link.version("DeleteTopics") < 3)
    throw new BlockedError("delete.topic.enable=false")
}

/**
 * Throws `BlockedError` if new topics would drop or reject records, or if an ACL forbids writing or reading. A write
 * with acks=0 cannot show why it is refused, so this must be known before.
 */
async function tryRecords({ brokers: { constraints, hasAuthorizer } }: KafkaRunLink, calls: KafkaCalls): Promise<void> {
  const { unsuited } = constraints
  const stays = "and the server does not let the test change it"
  const loss =
    unsuited.blame("cleanup.policy", (value) => /compact/i.test(value), `compacts new topics, ${stays}`) ??
    unsuited.blame("retention.ms", below(120_000), `deletes new records, ${stays}`) ??
    unsuited.blame("retention.bytes", below(16 * largestBatch), `deletes new records, ${stays}`) ??
    unsuited.blame("max.message.bytes", below(512), `rejects small batches, ${stays}`) ??
    unsuited.blame("message.timestamp.before.max.ms", below(120_000), `rejects the records of a run, ${stays}`) ??
    unsuited.blame("min.insync.replicas", Boolean, `is above the replication factor of a topic, ${stays}`)
  if (loss !== undefined) throw loss
  if (!hasAuthorizer) return
  await calls.produce({ partition: 0, acks: "1", records: [{ key: "probe", value: "probe", headers: [], time: 0 }] })
  await calls.fetch({ partition: 0, offset: 0, isolation: "read_uncommitted", wait: 0 })
}

/** One large batch can use up a low quota for minutes. */
function findLargeRecordsBlocker({ settings, unsuited }: ClusterConstraints): string | undefined {
  const effect = "is too low for the largest requests of the test"
  if (settings.areHidden)
    return `the largest requests may exceed a limit or a quota. To read those, the user needs ${settings.missingPermission}`
  const limits = [
    "socket.request.max.bytes",
    "max.decompressed.message.bytes",
    "producer_byte_rate",
    "consumer_byte_rate",
  ]
  return [
    ...limits.map((name) => settings.blame(name, below(largestBatch), effect)),
    ...["max.message.bytes", "segment.bytes"].map((name) => unsuited.blame(name, below(largestBatch), effect)),
  ].find(Boolean)?.message
}
