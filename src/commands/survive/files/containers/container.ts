import { mistakeAt } from "../mistake.ts"
import { type ConfiguredTopic, gapOf, isRelevant, isTopicDefault, isUsed, type Note, type Setting } from "../setting.ts"
import { directSettings, type Started } from "./direct-start.ts"
import { type Draft, isCountable, notRevealed } from "./environment.ts"
import { kafkaSettings } from "./kafka-images.ts"
import { kindOf } from "./kind.ts"
import { draftsIn } from "./lines.ts"
import { namesEdited, noteIgnored, noteSources } from "./notes.ts"
import { type Container, Reading } from "./reading.ts"
import { type Start, startOf } from "./start.ts"
import { dynamicSettings, mountedId, zooKeeperSettings } from "./zookeeper-images.ts"

export type { Container }

/** The server in a container. */
export interface Contained {
  readonly kind: "broker" | "zookeeper"
  readonly settings: readonly Setting[]
  readonly version?: Setting
  /** The paths in the container at which it keeps its data. */
  readonly dataFolders: readonly string[]
  /** Whether the files show these paths, so that no script can have changed them. */
  readonly isDataSure: boolean
  /** The topics that the image creates at its start. */
  readonly topics: readonly ConfiguredTopic[]
  readonly notes: readonly Note[]
}

/** The Kafka or ZooKeeper server that a container runs. Undefined for any other program. Fails with BAD_SPEC if its roles are unknown. */
export function processIn(container: Container): Contained | undefined {
  const reading = new Reading(container)
  const start = startOf(reading)
  const kind = start && kindOf(reading, start)
  if (start === undefined || kind === undefined) return undefined
  const { drafts, followed, isPlain } =
    "words" in start ? directSettings(reading, start) : ofImage(reading, start, kind)
  const dynamic = kind === "zookeeper" ? [...dynamicSettings(reading, drafts), ...mountedId(reading, drafts)] : []
  const last = new Map([...drafts, ...dynamic].map((draft) => [draft.name, draft]))
  // A setting that is taken as not set has the default of the image. Ids have none that fits several servers.
  const standards = drafts.filter(
    ({ name, suppliedBy }) => suppliedBy && /^(offsets|transaction)\./.test(name) && last.get(name)?.isUnknown,
  )
  if (kind === "broker") settleRoles(reading, last)
  noteSources(reading, start, last, kind)
  const edited = namesEdited(start.before, followed)
  const lost = [...edited].filter(isRelevant).join(", ")
  if (lost !== "")
    reading.doubt(
      [...edited].some((name) => isTopicDefault(name) || /^server\.\d/.test(name)) ? "settings" : undefined,
      `the command edits ${lost} at startup. These edits are not applied`,
      container,
    )
  noteIgnored(reading, last, kind)
  const settings = [...last.values(), ...standards].flatMap((draft) => known(reading, draft))
  const settled = (name: string) => settings.find((setting) => setting.name === name)?.value
  const folders =
    kind === "broker" ? (settled("log.dirs") ?? settled("log.dir") ?? "/tmp/kafka-logs") : settled("dataDir")
  const data = kind === "broker" ? (last.get("log.dirs") ?? last.get("log.dir")) : last.get("dataDir")
  const isMoved = edited.has("log.dirs") || edited.has("log.dir")
  const isDataSure = data !== undefined && !data.isUnknown && !isMoved && (!data.suppliedBy || isPlain === true)
  // The release of an image with both servers is that of Kafka.
  const value = kind === (reading.image.kind ?? "broker") ? reading.release : undefined
  return {
    kind,
    settings,
    ...(value !== undefined && { version: { name: "image", value, ...reading.place } }),
    dataFolders: [folders?.split(",") ?? [], settled("dataLogDir") ?? []].flat().map((folder) => folder.trim()),
    isDataSure,
    topics: kind === "broker" ? topicsOf(reading) : [],
    notes: notesOf(kind, reading.notes),
  }
}

/** The settings that the script of an image gives. A program that cannot be read may use a mounted file that this script ignores. */
function ofImage(reading: Reading, start: Start, kind: Contained["kind"]): Started {
  if (kind === "zookeeper") return { drafts: zooKeeperSettings(reading) }
  const drafts = kafkaSettings(reading)
  const lines = start.by === "program" ? reading.onlyFile() : undefined
  return { drafts: lines ? [...draftsIn(lines), ...drafts.filter(({ suppliedBy }) => !suppliedBy)] : drafts }
}

/** A setting with a known value. A list of addresses is kept if only hosts or ports in it are unknown. */
function known(reading: Reading, { isUnknown, edit, ...setting }: Draft): readonly Setting[] {
  const { name, written = name } = setting
  const value = setting.value.trim()
  if (!isUnknown) return value === "" ? [] : [{ ...setting, value }]
  const isServer = /^server\.\d+$/.test(name) && value !== ""
  if (isServer || (/^(zookeeper\.connect|controller\.quorum\..*)$/.test(name) && isCountable(value))) {
    reading.note(`the files do not show all addresses in ${written}. Each address is counted as one server`, setting)
    return [{ ...setting, value }]
  }
  if (isUsed(name)) reading.doubt(gapOf(name), notRevealed(written), setting)
  return []
}

/** Rejects a broker whose roles are hidden, and supplies the roles that an unknown image must have. */
function settleRoles(reading: Reading, last: Map<string, Draft>): void {
  const roles = last.get("process.roles")
  if (roles?.isUnknown)
    throw mistakeAt(
      roles,
      `${roles.written ?? roles.name}: expected the roles, found a value that the files do not show. Set it to a literal value`,
    )
  if (roles !== undefined || last.has("zookeeper.connect")) return
  const [missing] = reading.missing
  if (missing !== undefined)
    throw mistakeAt(
      reading.container,
      `expected the settings of Kafka in ${missing}, found no such file among the mounts. Put it there, or pass each broker's server.properties`,
    )
  const voters = last.get("controller.quorum.voters") ?? last.get("controller.quorum.bootstrap.servers")
  if (voters === undefined) return
  const id = (last.get("node.id") ?? last.get("broker.id"))?.value
  const listener = last.get("controller.listener.names")?.value ?? "CONTROLLER"
  const isVoter =
    voters.value.split(",").some((voter) => voter.trim().startsWith(`${id}@`)) ||
    last.get("listeners")?.value.includes(`${listener}://`) ||
    (id === undefined && !voters.value.includes(","))
  const value = isVoter ? "broker,controller" : "broker"
  reading.note(`process.roles is not set, so ${value} is assumed from the voters and the listeners`)
  for (const draft of reading.supplied({ "process.roles": value })) last.set(draft.name, draft)
}

/** Of ZooKeeper's settings, only the list of its servers matters. */
export const notesOf = (kind: Contained["kind"], notes: readonly Note[]): readonly Note[] =>
  kind === "broker" ? notes : notes.map((note) => (note.gap === undefined ? note : { ...note, gap: "voters" }))

/** The list `name:partitions:copies:policy` of wurstmeister's `create-topics.sh`, and of Debezium's entry point. */
function topicsOf(reading: Reading): readonly ConfiguredTopic[] {
  const { family } = reading.image
  const list = reading.variable(family === "debezium" ? "CREATE_TOPICS" : "KAFKA_CREATE_TOPICS")
  if (list === undefined) return []
  const { file, line, name: written } = list
  if (family !== "wurstmeister" && family !== "debezium" && family !== "unknown") {
    reading.note(`${written} has no effect: ${reading.image.title} does not read it`, list)
    return []
  }
  const separator = reading.variable("KAFKA_CREATE_TOPICS_SEPARATOR")?.value ?? ","
  const items = list.value
    .split(separator)
    .flatMap((part) => part.split(/\s+/))
    .filter((item) => item !== "")
  const topics = items.flatMap((item) => {
    const [, name, value, policy] = /^([^:]+):[^:]+:([1-9]\d*)(?::([^:]*)|$)/.exec(item) ?? []
    if (name === undefined || value === undefined) return []
    const source = { written, file, line }
    return {
      name,
      file,
      line,
      replicationFactor: { name: "replication.factor", value, ...source },
      ...(policy && { cleanupPolicy: { name: "cleanup.policy", value: policy, ...source } }),
    }
  })
  if (topics.length < items.length)
    reading.doubt("unseen", `${written} has topics with an unknown replication factor. They are not checked`, list)
  return topics
}
