import { posix } from "node:path"
import type { Variable } from "./environment.ts"
import type { Reading } from "./reading.ts"
import { commandsIn } from "./shell.ts"

/** A simple command. */
export type Words = readonly string[]

/** How a container starts its server, if it starts one. */
export type Start =
  /** It runs the image's own script. */
  | { readonly by: "image"; readonly before: readonly Words[] }
  /** It runs the script of Kafka or ZooKeeper itself, with these arguments. */
  | { readonly by: "broker" | "zookeeper"; readonly before: readonly Words[]; readonly words: Words }
  /** It runs a program that cannot be read. */
  | { readonly by: "program"; readonly before: readonly Words[]; readonly program: string }

const ofImages =
  /^\/etc\/(confluent|kafka)\/docker\/(run|launch)$|^(\/opt\/bitnami\/scripts\/\w+)?\/run\.sh$|(^|\/)start-(kafka|zk)\.sh$/
const ofKafka = /(^|\/)kafka-server-start(\.sh)?$|^kafka\.Kafka$/
const ofZooKeeper = /(^|\/)zookeeper-server-start(\.sh)?$/
const shells = /(^|\/)(ba|a|da|z)?sh$/
/** Words before the program of a command. */
const leading = /^(if|then|elif|else|do|while|until|!|\{|exec|nohup|env|time|sudo|source|\.)$/
/** Programs that name files without running them. */
const mentioning = /^(sed|echo|printf|chmod|chown|cat|cp|mv|ln|ls|grep|test|\[\[?)$/
/** Programs that only prepare or use a cluster, or keep a container open, by their names. */
const helping =
  /topic|acl|client|connect|console|consum|produc|mirror|config|storage|perf|shell|cli|test|wait|health|^(sleep|tail|true|cub|k(afka)?cat)$/i
/** Scripts that run scripts go no deeper. */
const deepest = 5

/** Finds the start of a server in the command of a container, and applies the variables that the command sets before it. */
export function startOf(reading: Reading): Start | undefined {
  const { entrypoint = [], command = [] } = reading.container
  const line = [...entrypoint, ...command]
  if (line.length === 0) return { by: "image", before: [] }
  // Some images have Kafka's own script as their entry point.
  if (entrypoint.length === 0 && /^--override|\.properties$/.test(line[0] ?? "") && /kafka/.test(reading.image.title))
    return { by: "broker", before: [], words: line[0]?.startsWith("-") ? ["config/server.properties", ...line] : line }
  const unread: Words[] = []
  const commands = unfolded(line, reading, { unread, seen: new Set() }, 0)
  const running = commands.map((words) => (mentioning.test(posix.basename(words[0] ?? "")) ? [] : words))
  const find = (isStart: (word: string, index: number, words: Words) => boolean) => {
    const at = running.findIndex((words) => words.some(isStart))
    const words = running[at]
    if (words === undefined) return undefined
    assign(commands.slice(0, at + 1), reading)
    return { before: commands.slice(0, at), words: words.slice(words.findIndex(isStart) + 1) }
  }
  const { family } = reading.image
  const kafka = find((word) => ofKafka.test(word))
  // The entry point of Hyperledger's image prepares the file if it gets this command.
  if (family === "fabric" && entrypoint.length === 0 && ofKafka.test(line[0] ?? "")) return { by: "image", before: [] }
  if (kafka !== undefined) return { by: "broker", ...kafka }
  const own = find(
    (word, index, words) =>
      ofImages.test(word) ||
      (family === "debezium" && word === "start" && (index === 0 || /entrypoint/.test(words[index - 1] ?? ""))) ||
      (/(^|\/)zkServer\.sh$/.test(word) && /^start/.test(words.at(-1) ?? "")),
  )
  if (own !== undefined) return { by: "image", before: own.before }
  const zookeeper = find((word) => ofZooKeeper.test(word))
  if (zookeeper !== undefined) return { by: "zookeeper", ...zookeeper }
  // The program of an unknown image may have any name.
  const bare = family === "unknown" && !shells.test(line[0] ?? "") && running.length === 1 ? running[0] : undefined
  const [program] = [...(bare === undefined ? [] : [bare]), ...unread].findLast((words) => !isHelping(words)) ?? []
  return program === undefined ? undefined : { by: "program", before: commands, program }
}

/** All commands of a container that starts no server. The variables that they set are applied. */
export function commandsOf(reading: Reading): readonly Words[] {
  const { entrypoint = [], command = [] } = reading.container
  const commands = unfolded([...entrypoint, ...command], reading, { unread: [], seen: new Set() }, 0)
  assign(commands, reading)
  return commands
}

/** A script is judged by its name, and an entry point also by the program that it gets. */
function isHelping([program = "", next = ""]: Words): boolean {
  const name = posix.basename(program)
  if (name === "" || (/entrypoint/.test(name) && helping.test(posix.basename(next)))) return true
  return helping.test(name) && !/^(start|run|launch)[-_.](?!.*(topic|connect|mirror|consum|produc|test))/.test(name)
}

/** A command, with the commands of `sh -c` and of mounted scripts in its place. */
function unfolded(
  all: Words,
  reading: Reading,
  scripts: { readonly unread: Words[]; readonly seen: Set<string> },
  depth: number,
): readonly Words[] {
  const first = all.findIndex((word) => !leading.test(word))
  const words = first < 0 ? [] : all.slice(first)
  if (all.slice(0, Math.max(first, 0)).some((word) => /^(if|while|until)$/.test(word)))
    return [["if"], ...unfolded(words, reading, scripts, depth)]
  if (depth > deepest || mentioning.test(posix.basename(words[0] ?? ""))) return [words]
  const inner = (text: string) => commandsIn(text).flatMap((one) => unfolded(one, reading, scripts, depth + 1))
  const shell = words.findIndex((word) => shells.test(word))
  const option =
    shell < 0 ? -1 : words.findIndex((word, index) => index > shell && /^-[a-z]{0,5}c[a-z]{0,5}$/.test(word))
  if (option >= 0) return inner(words.slice(option + 1).find((word) => !word.startsWith("-")) ?? "")
  const program = words.slice(shell + 1).find((word) => !/^-|^\w+=/.test(word)) ?? ""
  const isScript = /\.sh$|^\.?\//.test(program) && !/^\/(usr\/)?s?bin\/[^.]*$|^\/etc\/\w+\/docker\//.test(program)
  const waited = words.indexOf("--")
  if (/wait/.test(program) && waited > 0) return unfolded(words.slice(waited + 1), reading, scripts, depth + 1)
  const isOfImage = program === "start-kafka.sh" && reading.strayFiles.length === 0
  if (!isScript || isOfImage || scripts.seen.has(program)) return [words]
  scripts.seen.add(program)
  const { mounted } = reading.container
  const path = program.startsWith("/") ? program : mounted.find((one) => one.endsWith(posix.join("/", program)))
  const text = reading.container.fileAt(path ?? posix.join("/", program))?.text
  if (text === undefined) scripts.unread.push(words.slice(words.indexOf(program)))
  return text === undefined ? [words] : [...inner(text), ...(ofImages.test(program) ? [] : [words])]
}

/** The commands that stand in a branch or a loop, so that they may not run. */
export function conditional(commands: readonly Words[]): ReadonlySet<Words> {
  let depth = 0
  const inside = new Set<Words>()
  for (const words of commands) {
    const [first = ""] = words
    if (/^(if|case|for)$/.test(first)) depth += 1
    if (/^(fi|esac|done)$/.test(first)) depth -= 1
    if (depth > 0) inside.add(words)
  }
  return inside
}

/** Applies `NAME=value`, `export` and `unset`. Under a condition the value is unknown, unless it is only a default after `-z`. */
function assign(commands: readonly Words[], reading: Reading): void {
  const unsure = conditional(commands)
  const kept = new Set<string>()
  for (const words of commands) {
    const tested = words.includes("-z") ? /\w+/.exec(words[words.indexOf("-z") + 1] ?? "")?.[0] : undefined
    if (tested !== undefined && reading.variable(tested) !== undefined) kept.add(tested)
    if (words[0] === "unset" && !unsure.has(words)) for (const name of words) reading.variables.delete(name)
    for (const word of words.slice(words[0] === "export" ? 1 : 0)) {
      const [, name, text = ""] = /^(\w+)=(.*)$/s.exec(word) ?? []
      if (name === undefined) break
      if (!unsure.has(words)) reading.variables.set(name, expanded(name, text, reading))
      else if (!kept.has(name)) reading.variables.set(name, { ...expanded(name, "", reading), isUnknown: true })
    }
  }
}

/** A word of a command, with the values of the container's variables in it. */
export function expanded(name: string, text: string, { variables, container }: Reading): Variable {
  // Variables that double each other would fill the memory.
  let room = 4096
  const value = text.replaceAll(/\$(?:(\w+)|\{(\w+)(?::?-([^${}]*))?\})/g, (all, plain, braced, standard?: string) => {
    const found = variables.get(plain ?? braced)
    const part = found?.isUnknown ? found.value || all : found?.value || (standard ?? all)
    room -= part.length
    return room < 0 ? all : part
  })
  return { name, value, file: container.file, line: container.line, ...(/[$`]/.test(value) && { isUnknown: true }) }
}
