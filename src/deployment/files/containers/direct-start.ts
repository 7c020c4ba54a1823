// Reads the settings of a server whose container calls Kafka's or ZooKeeper's start script directly, and not through
// the image's entry point.

import { posix } from "node:path"
import { sampleDataDir } from "../setting.ts"
import type { ContainerReader } from "./container-reader.ts"
import { FileEdits } from "./edits.ts"
import type { DraftSetting } from "./environment.ts"
import { readKafkaSettings, readSampleSettings, readUsualVariables } from "./kafka-images.ts"
import { type ContainerFileLine, parseDrafts } from "./lines.ts"
import { expandVariables, type ServerStart, type ShellCommand } from "./start.ts"
import { readZooKeeperSettings } from "./zookeeper-images.ts"

type Direct = Extract<ServerStart, { by: "broker" | "zookeeper" }>

/** What a start gives to its server. */
export interface StartSettings {
  /** Of two with the same name, the later one wins. */
  readonly drafts: readonly DraftSetting[]
  /** The commands before the start whose edits are in `drafts`. */
  readonly followed?: ReadonlySet<ShellCommand>
  /** Whether the command shows all settings, so that no script of an image can change them. */
  readonly isPlain?: boolean
  /** The configuration file that the command names. */
  readonly path?: string
}

/** The settings of `kafka-server-start.sh FILE --override name=value`, or of `zookeeper-server-start.sh FILE`. */
export function readDirectSettings(reader: ContainerReader, start: Direct): StartSettings {
  const words = start.words.flatMap((word) =>
    /^\$\{?\w+\}?$/.test(word) ? expandVariables("", word, reader).value.split(/\s+/) : [word],
  )
  const path = expandVariables("", words.find((word) => !word.startsWith("-")) ?? "", reader).value
  const overrides = words.flatMap((word, index) => {
    if (word.startsWith("--override=")) return parseSetting(word.slice("--override=".length), reader)
    return words[index - 1] === "--override" ? parseSetting(word, reader) : []
  })
  const hasHidden = words.some((word, index) => index > 0 && /^[$`]/.test(word) && !words[index - 1]?.endsWith(">"))
  if (hasHidden)
    reader.noteGap(
      "settings",
      "the command has arguments that the files do not show. It is assumed that they change no setting. Write them in the command to be sure",
    )
  // The cluster id is an argument of `kafka-storage format`.
  const format = start.before.find((command) => command.some((word) => word.includes("kafka-storage"))) ?? []
  const id = format.filter((_, index) => /^(-t|--cluster-id)$/.test(format[index - 1] ?? ""))
  const ids = id.map((word) => expandVariables("cluster.id", word, reader)).filter(({ isUnknown }) => !isUnknown)
  // The command may call the image's setup script itself. The file then has the settings that this script writes.
  const isConfigured = start.before.some(([program = ""]) => /\/docker\/configure$|\/setup\.sh$/.test(program))
  if (!isConfigured) reader.whyIgnored = "the command starts the server without the image's script"
  const edits = new FileEdits(reader, start.before, (source) =>
    isConfigured ? toLines(ofImage(reader, start)) : readOriginal(reader, start, source),
  )
  const filed = parseDrafts(edits.linesAt(path))
  const isUnknown = reader.image.family === "unknown"
  // The script of an unknown image may write its variables into the file first.
  const readVariables = start.by === "broker" ? readUsualVariables : readZooKeeperSettings
  const variables = isUnknown ? readVariables(reader) : []
  // Lines that the command has edited win over those variables, because the edits come later.
  const written = filed.filter(({ edit }) => edit)
  return {
    drafts: [...filed.filter(({ edit }) => !edit), ...variables, ...written, ...ids, ...overrides],
    followed: edits.followed,
    path,
    isPlain: !isUnknown && !isConfigured && reader.missing.length + reader.notes.length === 0,
  }
}

function parseSetting(text: string, reader: ContainerReader): readonly DraftSetting[] {
  const [, name, value = ""] = /^([\w.-]+)=(.*)$/s.exec(text.trim()) ?? []
  return name === undefined ? [] : [expandVariables(name, value, reader)]
}

const ofImage = (reader: ContainerReader, { by }: Direct): readonly DraftSetting[] =>
  by === "broker" ? readKafkaSettings(reader) : readZooKeeperSettings(reader)

const toLines = (drafts: readonly DraftSetting[]): readonly ContainerFileLine[] =>
  drafts.map((draft) => ({ ...draft, text: `${draft.name}=${draft.value}`.replaceAll(/[\n\\]/g, " "), draft }))

/** A file before the commands edit it: a mounted one, or a sample of Kafka. */
function readOriginal(reader: ContainerReader, { by, before }: Direct, path: string): readonly ContainerFileLine[] {
  const { mounted } = reader.container
  const paths = path.startsWith("/") ? [path] : resolveInHomes(path, mounted)
  const isMounted = mounted.some((folder) => paths.some((one) => one.startsWith(`${folder}/`)))
  const [sample, folder, kraft, name] =
    /(config|etc\/kafka)\/(kraft\/)?(server|broker|controller|zookeeper)\.properties$/.exec(path) ?? []
  const isSample = name !== undefined && !isMounted
  const isCopied = before.some((words) => words[0] === "cp" && words.some((word) => /^-\w*[raR]|\*/.test(word)))
  // The file at this path may not be Kafka's untouched sample, so the only mounted `server.properties` is tried.
  const isOpen = by === "broker" && (!isSample || isCopied || reader.image.family === "unknown")
  const found = reader.lines(...paths) ?? (isOpen ? reader.onlyFile() : undefined)
  if (found !== undefined) return found
  if (!isSample) {
    reader.missing.push(path)
    return []
  }
  if (by === "zookeeper") return toLines(reader.supplied({ dataDir: sampleDataDir }))
  const isKraft = kraft !== undefined || name !== "server" || /^[4-9]\./.test(reader.release ?? "")
  const data = isKraft ? `/tmp/kraft-${name === "server" ? "combined" : name}-logs` : "/tmp/kafka-logs"
  const settings = {
    ...(isKraft && { "process.roles": name === "server" ? "broker,controller" : name }),
    // Confluent's packages and unknown images may have another folder there.
    ...(folder === "config" && reader.image.family !== "unknown" && { "log.dirs": data }),
  }
  // These lines fit one server on its own, so every cluster replaces them (apache/kafka, `config/` and
  // `config/kraft/`).
  const voters = `${/^[4-9]\./.test(reader.release ?? "") ? "#" : ""}controller.quorum.voters=1@localhost:9093`
  const replaced = isKraft
    ? [`node.id=${name === "broker" ? 2 : 1}`, voters, "controller.quorum.bootstrap.servers=localhost:9093"]
    : ["broker.id=0", "zookeeper.connect=localhost:2181"]
  return [
    ...[...replaced, `log.dirs=${data}`].map((text) => ({ text, draft: null, ...reader.place })),
    ...toLines([...readSampleSettings(reader, sample), ...reader.supplied(settings, sample)]),
  ]
}

/** Where a relative path may lead: to a mount that ends with it, or into the usual folder of Kafka. */
const resolveInHomes = (path: string, mounted: readonly string[]): readonly string[] => [
  ...mounted.filter((one) => one.endsWith(posix.join("/", path))),
  posix.join("/opt/kafka", path),
]
