import { isUncleanByDefault, type ReleaseProfiles } from "../../../driver/release.ts"
import { compareVersions } from "../../../formats/spec/versions.ts"
import { cached, groupBy } from "../../../support/collections.ts"
import { QuorateError } from "../../../support/errors.ts"
import { joinTruncated } from "../../../support/nearest.ts"
import { escapeControlCharacters } from "../../../support/printable.ts"
import { formatCount } from "../../../support/text.ts"
import { modelledMost } from "../cluster.ts"
import type { ConfiguredTopic, Setting } from "../files/setting.ts"
import { labelsOf } from "../kinds.ts"
import type { Layout, Topic } from "../layout.ts"
import { decidersOfMinimum, noteControllerCopies } from "./controller-defaults.ts"
import {
  agreed,
  allCopies,
  type Default,
  defaultCopies,
  defaultMinimum,
  defaultUnclean,
  leaned,
  offsetsCopies,
  transactionCopies,
  transactionMinimum,
} from "./defaults.ts"
import type { Findings } from "./findings.ts"
import type { Given } from "./given.ts"
import type { KafkaNode } from "./nodes.ts"
import { type Parts, replicaIds } from "./parts.ts"
import type { Servers } from "./servers.ts"
import { countOf, settingOf, switchOf } from "./values.ts"

const offsetsName = "__consumer_offsets"
const transactionsName = "__transaction_state"

/** A cluster whose topics are to be found. */
export interface Around extends Servers {
  readonly parts: Parts
  readonly given: Given
  readonly profiles: ReleaseProfiles | undefined
  /** Without files it is the default cluster, whose topics have as many replicas as fit, up to three. */
  readonly hasFiles: boolean
}

/**
 * The topics of a cluster with their settings: those of an option, of the topic, of the brokers, or of Kafka. Kafka's are in
 * `ReplicationConfigs`, `ServerLogConfigs`, `GroupCoordinatorConfig` and `TransactionLogConfig`.
 */
export function topicsOf(
  around: Around,
  findings: Findings,
): Pick<Layout, "topics" | "offsets" | "transactions" | "usesTransactions"> {
  const { parts, given, nodes, metadata, profiles, hasFiles } = around
  const release = profiles?.kafka?.replace("kafka-", "")
  const brokers = nodes.filter(({ isBroker }) => isBroker)
  if ((given.replicationFactor ?? 0) > brokers.length) {
    const expected = `at most ${brokers.length}, the number of brokers, because each replica needs a broker of its own`
    throw new QuorateError("USAGE", `--replication: expected ${expected}, found ${given.replicationFactor}`)
  }
  // A default is looked up when a topic needs it, so that only those are named that matter.
  const known = new Map<string, unknown>()
  const ofBrokers = <T>(setting: Default<T>, standard: T, among: readonly KafkaNode[] = brokers): T =>
    cached(
      known,
      setting.name,
      () => leaned(setting, among, parts, findings) ?? agreed(among, setting, standard, findings),
    ) as T
  const isDescribed = parts.kafka.length > 0 || brokers.some((broker) => settingOf(broker, defaultCopies.name))
  if (!isDescribed && parts.topics.every(({ partitions }) => partitions === undefined))
    findings.guess(
      "unset",
      "the input has no broker settings. Add the brokers' configuration files, or the output of kafka-topics --describe",
    )
  const usual = Math.min(3, brokers.length)
  const copies = (): number => {
    if (!known.has(defaultCopies.name)) noteControllerCopies(nodes, findings)
    return ofBrokers(defaultCopies, hasFiles ? 1 : usual)
  }
  const deciders = given.minInsyncReplicas === undefined ? decidersOfMinimum(nodes, parts, release, findings) : brokers
  const minimum = (): number =>
    ofBrokers(defaultMinimum, hasFiles ? 1 : Math.min(2, given.replicationFactor ?? usual), deciders)
  // With KRaft, the controller elects leaders by its own setting.
  const unclean = (): boolean => ofBrokers(defaultUnclean, isUncleanByDefault(profiles ?? {}, metadata), nodes)
  const listed = merged(parts.topics)
  const isPlaced = fitsPlacement(around, findings)
  const topicOf = (topic: Listed, standard: Standards, options: Given): Topic => {
    const own = <T>(setting: Setting | undefined, read: (setting: Setting) => T): T | undefined => {
      if (setting !== undefined)
        findings.take(setting, setting.value, `${setting.name} of ${topic.name}`, topic.name ?? "")
      return setting && read(setting)
    }
    const { name, partitions = [] } = topic
    const present = own(topic.replicationFactor, countOf) ?? partitions[0]?.replicas.length
    const replicationFactor = options.replicationFactor ?? present ?? standard.copies()
    const hidden =
      topic.file === undefined ? undefined : findings.lean(["topic settings"], { best: 1, worst: allCopies })
    const minimum = options.minInsyncReplicas ?? own(topic.minInsyncReplicas, countOf) ?? hidden ?? standard.minimum()
    return {
      name: name === null ? null : escapeControlCharacters(name),
      replicationFactor,
      minInsyncReplicas: minimum === allCopies ? replicationFactor : minimum,
      uncleanElection: options.uncleanElection ?? own(topic.uncleanElection, switchOf) ?? standard.unclean(),
      partitions: isPlaced && partitions.length > 0 && replicationFactor === present ? partitions : undefined,
    }
  }
  const internal = (name: string, standard: Standards, options: Given): Topic =>
    topicOf(listed.get(name) ?? { name }, standard, options)
  // Kafka 0.10 has no transactions, and creates its topic for offsets on the brokers that there are (KIP-115).
  const isEarly = profiles?.kafka === "kafka-0.10"
  const ofOffsets = (): number => ofBrokers(offsetsCopies, hasFiles ? 3 : usual)
  const offsets = internal(
    offsetsName,
    { copies: () => (isEarly ? Math.min(ofOffsets(), brokers.length) : ofOffsets()), minimum, unclean },
    { ...given, replicationFactor: undefined },
  )
  const ofTransactions = {
    copies: () => ofBrokers(transactionCopies, hasFiles ? 3 : usual),
    minimum: () => ofBrokers(transactionMinimum, hasFiles ? 2 : Math.min(2, usual)),
    unclean: () => false,
  }
  const transactions = isEarly ? null : internal(transactionsName, ofTransactions, {})
  const ofListed = (): number => {
    if (isDescribed) return copies()
    findings.assume(`replication factor ${usual} where none is given`)
    return leaned(defaultCopies, brokers, parts, findings) ?? usual
  }
  const own = [...listed.values()]
    .filter(({ name }) => name !== offsetsName && name !== transactionsName)
    .map((topic) => topicOf(topic, { copies: ofListed, minimum, unclean }, given))
  // The output of a tool may have Kafka's own topics only, and then nothing is known of others.
  const shown = isDescribed ? [] : [offsets, transactions ?? []].flat().filter(({ name }) => listed.has(name ?? ""))
  const named = own.length > 0 ? own : shown
  const all = named.length > 0 ? named : [topicOf({ name: null }, { copies, minimum, unclean }, given)]
  const topics = withinModel(all, [offsets, transactions ?? offsets], brokers.length, findings)
  noteOptions([...listed.values()], given, findings)
  noteMinimum([...topics, offsets], release, findings)
  const constraint = brokers.map((one) => settingOf(one, "confluent.log.placement.constraints")).find(Boolean)
  if (constraint !== undefined)
    findings.note(
      constraint,
      "Confluent's placement constraints are not read. Add the output of kafka-topics --describe for the actual replicas",
      "settings",
    )
  const isConfigured = brokers.some(({ settings }) =>
    settings.some((one) => one.name.startsWith("transaction.state.log.") && one.suppliedBy === undefined),
  )
  return {
    topics,
    offsets,
    transactions,
    usesTransactions:
      isConfigured ||
      findings.lean([transactionCopies.name, transactionMinimum.name], { worst: true }) ||
      listed.has(transactionsName),
  }
}

type Listed = Omit<Partial<ConfiguredTopic>, "name"> & { readonly name: string | null }

interface Standards {
  readonly copies: () => number
  readonly minimum: () => number
  readonly unclean: () => boolean
}

/** What several files say of one topic. A running cluster knows better than a resource. */
export function merged(topics: readonly ConfiguredTopic[]): ReadonlyMap<string, ConfiguredTopic> {
  const entries = [...groupBy(topics, ({ name }) => name)].map(([name, same]) => {
    const shownLast = same.toSorted((a, b) => Number(a.partitions !== undefined) - Number(b.partitions !== undefined))
    const fields = shownLast.flatMap((one) => Object.entries(one).filter(([, value]) => value !== undefined))
    return [name, { ...same[0], ...Object.fromEntries(fields) }] as const
  })
  return new Map(entries)
}

/** With fewer brokers than the input has, the partitions must be elsewhere. */
function fitsPlacement({ parts, nodes, given }: Around, findings: Findings): boolean {
  const brokers = new Set(nodes.flatMap(({ id, isBroker }) => (isBroker ? id : [])))
  if ([...replicaIds(parts.topics)].every((id) => brokers.has(id))) return true
  findings.note(undefined, `with --brokers ${given.brokers}, the replicas and the ISR of the input are not used`)
  return false
}

function noteOptions(topics: readonly ConfiguredTopic[], given: Given, findings: Findings): void {
  const { replicationFactor, minInsyncReplicas, uncleanElection } = given
  const note = (option: string, what: string, isReplaced: (topic: ConfiguredTopic) => boolean): void => {
    const count = topics.filter((topic) => topic.name !== transactionsName && isReplaced(topic)).length
    if (count > 0) findings.note(undefined, `${option} replaces ${what} of ${formatCount(count, "topic")}`)
  }
  if (replicationFactor !== undefined)
    note(`--replication ${replicationFactor}`, "the replication factor and assignment", (topic) => {
      const present = Number(
        topic.replicationFactor?.value ?? topic.partitions?.[0]?.replicas.length ?? replicationFactor,
      )
      return topic.name !== offsetsName && present !== replicationFactor
    })
  if (minInsyncReplicas !== undefined)
    note(`--min-isr ${minInsyncReplicas}`, "the setting", (topic) => topic.minInsyncReplicas !== undefined)
  if (uncleanElection !== undefined) note("--unclean", "the setting", (topic) => topic.uncleanElection !== undefined)
}

const namesOf = (topics: readonly Topic[]): string => joinTruncated(labelsOf(topics), 3)

/** Leaves out the topics with more replicas than the model has. If Kafka's own are among them, or all others, nothing can be said. */
function withinModel(
  all: readonly Topic[],
  internal: readonly Topic[],
  brokers: number,
  findings: Findings,
): readonly Topic[] {
  const isLarge = ({ replicationFactor, partitions }: Topic): boolean =>
    partitions?.some(({ isr }) => isr.length > modelledMost) ??
    (replicationFactor > modelledMost && replicationFactor <= brokers)
  const topics = all.filter((topic) => !isLarge(topic))
  const large = [...all, ...internal].filter(isLarge)
  if (topics.length === 0 || internal.some(isLarge))
    throw new QuorateError(
      "BAD_SPEC",
      `${namesOf(large)}: expected at most ${modelledMost} replicas, the model's limit`,
    )
  if (large.length > 0)
    findings.note(
      undefined,
      `the model supports at most ${modelledMost} replicas, so it skips ${namesOf(large)}`,
      "unseen",
    )
  return topics
}

function noteMinimum(topics: readonly Topic[], release: string | undefined, findings: Findings): void {
  const short = topics.filter(({ replicationFactor, minInsyncReplicas }) => minInsyncReplicas > replicationFactor)
  if (short.length === 0 || compareVersions(release ?? "0", "3.7") >= 0) return
  const version = release === undefined ? ". The latest behaviour is assumed; set the version with --kafka VERSION" : ""
  const says = `min.insync.replicas exceeds the replication factor for ${namesOf(short)}. Before Kafka 3.7, acks=all writes then always fail`
  findings.note(undefined, says + version, release === undefined ? "release" : undefined)
}
