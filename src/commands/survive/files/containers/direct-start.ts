import { posix } from "node:path"
import { Edits } from "./edits.ts"
import type { Draft } from "./environment.ts"
import { kafkaSettings, sample, usualVariables } from "./kafka-images.ts"
import { draftsIn, type Line } from "./lines.ts"
import type { Reading } from "./reading.ts"
import { expanded, type Start, type Words } from "./start.ts"
import { zooKeeperSettings } from "./zookeeper-images.ts"

type Direct = Extract<Start, { by: "broker" | "zookeeper" }>

/** What a start gives to its server. */
export interface Started {
  /** Of two with the same name, the later one wins. */
  readonly drafts: readonly Draft[]
  /** The commands before the start whose edits are in `drafts`. */
  readonly followed?: ReadonlySet<Words>
  /** Whether the command shows all settings, so that no script of an image can change them. */
  readonly isPlain?: boolean
}

/** The settings of `kafka-server-start.sh FILE --override name=value`, or of `zookeeper-server-start.sh FILE`. */
export function directSettings(reading: Reading, start: Direct): Started {
  const words = start.words.flatMap((word) =>
    /^\$\{?\w+\}?$/.test(word) ? expanded("", word, reading).value.split(/\s+/) : [word],
  )
  const path = expanded("", words.find((word) => !word.startsWith("-")) ?? "", reading).value
  const overrides = words.flatMap((word, index) => {
    if (word.startsWith("--override=")) return settingIn(word.slice("--override=".length), reading)
    return words[index - 1] === "--override" ? settingIn(word, reading) : []
  })
  const hasHidden = words.some((word, index) => index > 0 && /^[$`]/.test(word) && !words[index - 1]?.endsWith(">"))
  if (hasHidden)
    reading.doubt(
      "settings",
      "the command has arguments that the files do not show. It is assumed that they change no setting",
    )
  const format = start.before.find((command) => command.some((word) => word.includes("kafka-storage"))) ?? []
  const id = format.filter((_, index) => /^(-t|--cluster-id)$/.test(format[index - 1] ?? ""))
  const ids = id.map((word) => expanded("cluster.id", word, reading)).filter(({ isUnknown }) => !isUnknown)
  const isConfigured = start.before.some(([program = ""]) => /\/docker\/configure$|\/setup\.sh$/.test(program))
  if (!isConfigured) reading.whyIgnored = "the command starts the server without the image's script"
  const edits = new Edits(reading, start.before, (source) =>
    isConfigured ? linesOf(ofImage(reading, start)) : original(reading, start, source),
  )
  const filed = draftsIn(edits.linesAt(path))
  const isUnknown = reading.image.family === "unknown"
  // The script of an unknown image may write its variables into the file first.
  const readVariables = start.by === "broker" ? usualVariables : zooKeeperSettings
  const variables = isUnknown ? readVariables(reading) : []
  const written = filed.filter(({ edit }) => edit)
  return {
    drafts: [...filed.filter(({ edit }) => !edit), ...variables, ...written, ...ids, ...overrides],
    followed: edits.followed,
    isPlain: !isUnknown && !isConfigured && reading.missing.length + reading.notes.length === 0,
  }
}

function settingIn(text: string, reading: Reading): readonly Draft[] {
  const [, name, value = ""] = /^([\w.-]+)=(.*)$/s.exec(text.trim()) ?? []
  return name === undefined ? [] : [expanded(name, value, reading)]
}

const ofImage = (reading: Reading, { by }: Direct): readonly Draft[] =>
  by === "broker" ? kafkaSettings(reading) : zooKeeperSettings(reading)

const linesOf = (drafts: readonly Draft[]): readonly Line[] =>
  drafts.map((draft) => ({ ...draft, text: `${draft.name}=${draft.value}`.replaceAll(/[\n\\]/g, " "), draft }))

/** A file before the commands edit it: a mounted one, or a sample of Kafka. */
function original(reading: Reading, { by, before }: Direct, path: string): readonly Line[] {
  const { mounted } = reading.container
  const paths = path.startsWith("/") ? [path] : inHomes(path, mounted)
  const isMounted = mounted.some((folder) => paths.some((one) => one.startsWith(`${folder}/`)))
  const [, folder, kraft, name] =
    /(config|etc\/kafka)\/(kraft\/)?(server|broker|controller|zookeeper)\.properties$/.exec(path) ?? []
  const isSample = name !== undefined && !isMounted
  const isCopied = before.some((words) => words[0] === "cp" && words.some((word) => /^-\w*[raR]|\*/.test(word)))
  const isOpen = by === "broker" && (!isSample || isCopied || reading.image.family === "unknown")
  const found = reading.lines(...paths) ?? (isOpen ? reading.onlyFile() : undefined)
  if (found !== undefined) return found
  if (!isSample) {
    reading.missing.push(path)
    return []
  }
  if (by === "zookeeper") return linesOf(reading.supplied({ dataDir: "/tmp/zookeeper" }))
  const isKraft = kraft !== undefined || name !== "server" || /^[4-9]\./.test(reading.release ?? "")
  const data = isKraft ? `/tmp/kraft-${name === "server" ? "combined" : name}-logs` : "/tmp/kafka-logs"
  const settings = {
    ...(isKraft && { "process.roles": name === "server" ? "broker,controller" : name }),
    // Confluent's packages and unknown images may have another folder there.
    ...(folder === "config" && reading.image.family !== "unknown" && { "log.dirs": data }),
  }
  // These lines fit one server on its own, so every cluster replaces them (apache/kafka, `config/` and `config/kraft/`).
  const voters = `${/^[4-9]\./.test(reading.release ?? "") ? "#" : ""}controller.quorum.voters=1@localhost:9093`
  const replaced = isKraft
    ? [`node.id=${name === "broker" ? 2 : 1}`, voters, "controller.quorum.bootstrap.servers=localhost:9093"]
    : ["broker.id=0", "zookeeper.connect=localhost:2181"]
  return [
    ...[...replaced, `log.dirs=${data}`].map((text) => ({ text, draft: null, ...reading.place })),
    ...linesOf([...sample(reading), ...reading.supplied(settings)]),
  ]
}

/** Where a relative path may lead: to a mount that ends with it, or into the usual folder of Kafka. */
const inHomes = (path: string, mounted: readonly string[]): readonly string[] => [
  ...mounted.filter((one) => one.endsWith(posix.join("/", path))),
  posix.join("/opt/kafka", path),
]
