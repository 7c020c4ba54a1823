import { Garbled } from "../../../../wire/garbled.ts"
import type { Answers, Api, Requests } from "../../../../wire/kafka/messages.ts"
import { Hindered, NoAnswer, NotOffered, Stopped } from "../../server.ts"
import type { Brokers } from "../brokers.ts"
import { type Calls, callsOn } from "../calls.ts"
import type { Link } from "../link.ts"
import { learnGroups, learnTransactions } from "./coordinators.ts"
import { below, Settings } from "./settings.ts"
import type { Terms } from "./terms.ts"
import { largestBatch, learnConfigs, learnForm } from "./topic-form.ts"

/** Reads the settings of a cluster, and tries out what they do not tell. It creates at most one topic, and deletes it. */
export async function learnTerms(brokers: Brokers, shouldStop: () => boolean): Promise<void> {
  const { terms } = brokers
  const { bars } = terms
  const link = brokers.newLink(shouldStop)
  const calls = callsOn(link)
  const tryDeleting = async (other?: string): Promise<void> => {
    const bar = await barTo(() => deleteTopic(link, calls, other))
    bars.deletion ??= bar && `${bar}, and each run would leave a topic`
  }
  try {
    await barTo(() => readSettings(link))
    await tryDeleting("missing")
    const creates = bars.deletion === undefined
    bars.creation = await barTo(async () => {
      if (await learnForm(link, creates)) await learnConfigs(link, creates)
    })
    if (bars.creation !== undefined) return
    bars.records = await barTo(() => tryRecords(link, calls))
    bars.largeRecords = barToLargeRecords(terms)
    const [groups, transactions] = await Promise.all([
      barTo(() => learnGroups(link, calls)),
      barTo(() => learnTransactions(link, calls)),
    ])
    bars.groups = groups
    bars.transactions = transactions
    if (link.seen !== undefined) await tryDeleting()
  } finally {
    await link.close()
  }
}

/** The setting, quota or ACL that blocks some requests. Other failures are ignored, because the runs will report them. */
async function barTo(work: () => Promise<unknown>): Promise<string | undefined> {
  try {
    await work()
  } catch (error) {
    if (error instanceof Hindered) return error.isHarmless ? undefined : error.message
    if (![NoAnswer, NotOffered, Stopped, Garbled].some((kind) => error instanceof kind)) throw error
  }
  return undefined
}

async function readSettings(link: Link): Promise<void> {
  const { ids, first, terms } = link.brokers
  const ask = async <A extends Api>(broker: number, api: A, request: Requests[A]): Promise<Answers[A] | undefined> => {
    const answer = await (await link.connection(broker)).call(api, request)
    return typeof answer === "string" ? undefined : answer
  }
  const configs = await Promise.all(
    ids.map((id) => ask(id, "DescribeConfigs", { resources: [{ resourceType: 4, resourceName: `${id}` }] })),
  )
  // Kafka lists the quotas of addresses only if it is asked for them alone.
  const filters = [[], [{ entityType: "ip", matchType: 2 }]]
  const quotas = await Promise.all(filters.map((components) => ask(first, "DescribeClientQuotas", { components })))
  terms.settings = Settings.from(
    configs.flatMap((answer) => answer?.results ?? []),
    "DescribeConfigs on the cluster",
    quotas
      .flatMap((answer) => answer?.entries ?? [])
      .flatMap(({ values }) => values.map(({ key, value }) => [key, `${value}`] as const)),
  )
}

async function deleteTopic(link: Link, calls: Calls, other: string | undefined): Promise<void> {
  const { error } = await calls.deleteTopic({ other })
  // Versions below 3 have no error of their own for this.
  if (error === "INVALID_REQUEST" && link.version("DeleteTopics") < 3) throw new Hindered("delete.topic.enable=false")
}

/** A write with acks=0 cannot show why it is refused, so this must be known before. */
async function tryRecords({ brokers: { terms, hasAuthorizer } }: Link, calls: Calls): Promise<void> {
  const { unsuited } = terms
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
function barToLargeRecords({ settings, unsuited }: Terms): string | undefined {
  const effect = "is too low for the largest requests of the test"
  if (settings.areHidden)
    return `the largest requests may exceed a limit or a quota. To read those, the user needs ${settings.lackedRight}`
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
