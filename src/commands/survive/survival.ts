import { type Advice, adviceFor } from "./advice.ts"
import { type TopicAtRisk, topicsAtRisk } from "./at-risk.ts"
import type { Cluster } from "./cluster.ts"
import { type ReleaseDefects, releaseDefectsOf } from "./defects.ts"
import type { Failure } from "./failures.ts"
import { someFail } from "./failures.ts"
import type { Understood } from "./interpret/understand.ts"
import { type Kind, kindsOf, labelsOf, namesOf } from "./kinds.ts"
import type { DowntimeLimit, Layout } from "./layout.ts"
import { internalTopicsOf, mistakesOf, summaryOf } from "./layout.ts"
import { type Loss, lossesOf } from "./losses.ts"
import type { Judged } from "./requirement.ts"
import { type Row, rowOf, rowsOf } from "./rows.ts"
import { verdictOn } from "./verdict.ts"

/** Topics with a configuration other than the most common one, and their results. */
export interface OtherTopics {
  readonly names: readonly string[]
  readonly cluster: Cluster
  /** The rows that differ from the main table. */
  readonly rows: readonly Row[]
}

/** What a cluster survives. */
export interface Survival {
  /** `zookeeper` for an ensemble without Kafka. It has no brokers or topics, and its records are writes to nodes. */
  readonly system: "kafka" | "zookeeper"
  /** The topics that `rows` covers. Empty if it covers new topics with the broker defaults. */
  readonly topics: readonly string[]
  readonly cluster: Cluster
  readonly rows: readonly Row[]
  readonly losses: readonly Loss[]
  /** The limit on the length of the event sequences searched for data loss. */
  readonly events: number
  readonly otherTopics: readonly OtherTopics[]
  readonly atRisk: readonly TopicAtRisk[]
  /** How long a broker may stay down before it must lose its replicas of compacted topics. The shortest limit is first. */
  readonly downtimeLimits: readonly DowntimeLimit[]
  /** A verdict for each entry of the `require` option. */
  readonly requirements: readonly Judged[]
  /** The smallest change that survives more, if one was found. */
  readonly advice: Advice | null
  /** Null if the release is not known. */
  readonly releaseDefects: ReleaseDefects | null
}

/** What to find out. */
export interface Question {
  /** How many events a timeline has at most. */
  readonly events: number
  /** The failure of each requirement, by its text. */
  readonly requires: readonly (readonly [string, Failure])[]
}

/** Runs the model of a cluster through failures, and looks for the shortest timelines that lose a record. */
export function survivalOf(cluster: Understood, { events, requires }: Question): Survival {
  const { layout } = cluster
  const internal = Object.values(internalTopicsOf(layout))
    .flat()
    .filter((topic) => !layout.topics.includes(topic))
  const all = [...layout.topics, ...internal]
  const kinds = kindsOf(layout.topics)
  const [main, ...others] = kinds as [Kind, ...Kind[]]
  const rows = rowsOf(layout, main)
  const differing = kindsOf(internal).filter(
    ({ settings }) => JSON.stringify(settings) !== JSON.stringify(main.settings),
  )
  const losses = lossesOf(layout, [...kinds, ...kindsOf(internal)], events)
  // Without a list of topics, the table says it all.
  const isListed = layout.topics.some(({ name }) => name !== null)
  return {
    system: "kafka",
    topics: namesOf(main.topics),
    cluster: summaryOf(layout, main.settings),
    rows,
    losses,
    events,
    otherTopics: [...others, ...differing].map((kind) => ({
      names: namesOf(kind.topics),
      cluster: summaryOf(layout, kind.settings),
      // A table is costly, and the terminal shows only a few.
      get rows() {
        return newsIn(rowsOf(layout, kind), rows)
      },
    })),
    atRisk: isListed ? topicsAtRisk(layout, all) : [],
    downtimeLimits: layout.downtimeLimits ?? [],
    requirements: requires.map(([text, failure]) => verdictOn(cluster, text, failure)),
    advice: mistakesOf(layout).length > 0 ? null : adviceFor(layout, weakest(layout, kinds, losses) ?? main, events),
    releaseDefects: releaseDefectsOf(cluster),
  }
}

/** The first kind of topic that can lose a record without a failed disk, or else the first that one broker can stop. */
function weakest(layout: Layout, kinds: readonly Kind[], losses: readonly Loss[]): Kind | undefined {
  const losing = new Set(losses.find(({ kind }) => kind === "failures")?.topics)
  return (
    kinds.find(({ topics }) => labelsOf(topics).some((name) => losing.has(name))) ??
    kinds.find((kind) => !rowOf(layout, kind, someFail("broker", 1)).outcome.writes)
  )
}

/** The rows in which clients notice a difference. An indented row keeps the row that it continues. */
function newsIn(rows: readonly Row[], main: readonly Row[]): readonly Row[] {
  const healthy = { writes: true, reads: true, keepsRecords: true }
  const isNews = ({ fails, outcome }: Row): boolean => {
    const { writes, reads, keepsRecords } = main.find((row) => row.fails === fails)?.outcome ?? healthy
    return writes !== outcome.writes || reads !== outcome.reads || keepsRecords !== outcome.keepsRecords
  }
  const parents = rows.flatMap((row, index) =>
    isNews(row) ? (rows.slice(0, index + 1).findLast(({ fails }) => !fails.startsWith(" ")) ?? []) : [],
  )
  return rows.filter((row) => isNews(row) || parents.includes(row))
}
