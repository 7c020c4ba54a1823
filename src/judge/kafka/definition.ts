import type { ModelledSystem } from "../by-model/modelled-system.ts"
import { newFollower } from "../follow/index.ts"
import type { Line, Operation } from "../read/line.ts"
import { fateOf } from "./answers.ts"
import { type KafkaEvent, kafkaEvents } from "./events.ts"
import { entryAt } from "./model/log.ts"
import { visiblePartition } from "./model/partition.ts"
import type { Partition, Promises } from "./model/state.ts"
import { fetchedBy, leaderNamed, partitionObserver } from "./observer.ts"
import { type KafkaSettings, kafkaSettings } from "./settings.ts"
import { textOf } from "./text.ts"

/** What a cluster with these settings promises. */
interface Config {
  readonly uncleanElection: boolean
  readonly promises: Promises
}

const configOf = ({ uncleanElection, retries, otherProducers, gaps }: KafkaSettings): Config => ({
  uncleanElection,
  promises: {
    acknowledgedStay: true,
    readStay: true,
    writtenOnce: !retries,
    onlySent: !otherProducers,
    noGaps: !gaps,
    oneLeader: true,
  },
})

const without =
  (promise: keyof Promises) =>
  ({ promises, ...others }: Config): Config => ({ ...others, promises: { ...promises, [promise]: false } })

/** Histories of Kafka and of what speaks its protocol. Each partition is judged by itself. */
export const kafkaDefinition: ModelledSystem<KafkaEvent, Config, Partition> = {
  name: "kafka",
  ...kafkaEvents,
  end: { process: "", type: "event", f: "end" },
  settings: kafkaSettings.transform(configOf),
  partsOf({ event, request }) {
    const { f, partition } = request?.event ?? event
    if (f === "delete-topic" || f === "end") return "all"
    if (f === "metadata") return request === undefined ? [] : partitionsOf(event)
    return partition === undefined ? [] : [partition]
  },
  model: visiblePartition,
  observer: (_, part) => ({
    ...partitionObserver,
    shows(line, state, care) {
      if (!isAbout(line, part)) return undefined
      const leader = leaderNamed(line, part)
      return leader ? [{ action: "LeaderIsNamed", choice: leader }] : partitionObserver.shows(line, state, care)
    },
  }),
  promises: [
    {
      name: "one-leader-per-epoch",
      says: "A leader epoch has one leader, and the records of a log have the order of their epochs.",
      without: without("oneLeader"),
    },
    {
      name: "acknowledged-records-survive",
      says: "A record that was acknowledged with acks=all stays where it is.",
      without: without("acknowledgedStay"),
    },
    {
      name: "consumers-read-what-stays",
      says: "A record that a consumer has read stays where it is.",
      without: without("readStay"),
    },
    {
      name: "records-appear-once",
      says: "A record that was sent once is in the log at most once.",
      without: without("writtenOnce"),
    },
    {
      name: "consumers-read-what-was-sent",
      says: "Consumers read only records that somebody sent, and none that was refused.",
      without: without("onlySent"),
    },
    {
      name: "logs-have-no-gaps",
      says: "Consumers read every offset in order, and leave none out.",
      without: without("noGaps"),
    },
  ],
  weaker,
  allowed,
  witness: ({ log, firm }) =>
    log.pieces
      .flat()
      .map(
        (entry, offset) =>
          `${offset} ${entry ?? "a record that nobody has read"}${offset < firm ? "" : ", may be lost"}`,
      ),
  textOf,
}

const partitionsOf = ({ topics = [] }: KafkaEvent): readonly string[] =>
  topics.flatMap(({ name, partitions }) => partitions.map(({ partition }) => `${name}-${partition}`))

/** The deletion of a topic concerns its own partitions only. */
const isAbout = ({ event }: Line<KafkaEvent>, part: string): boolean =>
  event.f !== "delete-topic" || part.replace(/-\d+$/, "") === event.topic

/** Of a record that was written one may know only that it was sent. A read can be left out. */
function weaker({ request }: Operation<KafkaEvent>): KafkaEvent | undefined {
  const { f, process } = request.event
  return f === "produce" || f === "delete-topic" ? { process, f, type: "info" } : undefined
}

/** What the answer could have been instead. */
function allowed(config: Config, line: Line<KafkaEvent>, states: readonly Partition[]): readonly string[] {
  return [...new Set(states.flatMap((state) => allowedIn(config, line, state)))]
}

function allowedIn(config: Config, line: Line<KafkaEvent>, state: Partition): readonly string[] {
  if (line.request?.event.f === "metadata")
    return state.epochs.flatMap(({ epoch, leader }) => {
      const isNamed = line.event.topics?.some(({ partitions }) => partitions.some((one) => one.epoch === epoch))
      return isNamed && leader !== null ? [`leader ${leader} in epoch ${epoch}`] : []
    })
  const fetched =
    line.event.f === "end" && state.shortRead !== null ? { offset: state.shortRead, records: [] } : fetchedBy(line)
  if (fetched === undefined) return offsetsFor(config, line, state)
  const end = Math.max(state.firm, ...fetched.records.map(([offset]) => offset + 1))
  const shown = new Map(fetched.records.map(([offset, value]) => [offset, value]))
  return Array.from({ length: end - fetched.offset }, (_, index) => fetched.offset + index).flatMap((offset) => {
    const entry = entryAt(state.log, offset)
    if (entry === shown.get(offset)) return []
    if (entry === undefined || entry === null) return offset < state.firm ? [`another record at offset ${offset}`] : []
    return [`${entry} at offset ${offset}`]
  })
}

/** The offsets at which the record could have been acknowledged. */
function offsetsFor(config: Config, line: Line<KafkaEvent>, state: Partition): readonly string[] {
  if (fateOf(line) !== "written") return []
  const model = { ...visiblePartition(config), initial: state }
  return Array.from({ length: state.log.length + state.sent.length + 1 }, (_, offset) => offset)
    .filter(
      (offset) =>
        newFollower(model, partitionObserver).add({ ...line, event: { ...line.event, offset } }) === "explained",
    )
    .map((offset) => `offset ${offset}`)
}
