import { posix } from "node:path"
import type { ContainerReader } from "./container-reader.ts"
import type { ContainerVariable } from "./environment.ts"
import { parseCommands } from "./shell.ts"

/** A simple command. */
export type ShellCommand = readonly string[]

/** How a container starts its server, if it starts one. */
export type ServerStart =
  /** It runs the image's own script. */
  | { readonly by: "image"; readonly before: readonly ShellCommand[] }
  /** It runs the script of Kafka or ZooKeeper itself, with these arguments. */
  | { readonly by: "broker" | "zookeeper"; readonly before: readonly ShellCommand[]; readonly words: ShellCommand }
  /** It runs a program that cannot be read. */
  | { readonly by: "program"; readonly before: readonly ShellCommand[]; readonly program: string }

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
const depthMax = 5

/** Finds the start of a server in the command of a container, and applies the variables that the command sets before it. */
export function findStart(reader: ContainerReader): ServerStart | undefined {
  const { entrypoint = [], command = [] } = reader.container
  const line = [...entrypoint, ...command]
  if (line.length === 0) return { by: "image", before: [] }
  // Some images have Kafka's own script as their entry point.
  if (entrypoint.length === 0 && /^--override|\.properties$/.test(line[0] ?? "") && /kafka/.test(reader.image.title))
    return { by: "broker", before: [], words: line[0]?.startsWith("-") ? ["config/server.properties", ...line] : line }
  const unread: ShellCommand[] = []
  const commands = inlineScripts(line, reader, { unread, seen: new Set() }, 0)
  const running = commands.map((words) => (mentioning.test(posix.basename(words[0] ?? "")) ? [] : words))
  const find = (isStart: (word: string, index: number, words: ShellCommand) => boolean) => {
    const at = running.findIndex((words) => words.some(isStart))
    const words = running[at]
    if (words === undefined) return undefined
    assign(commands.slice(0, at + 1), reader)
    return { before: commands.slice(0, at), words: words.slice(words.findIndex(isStart) + 1) }
  }
  const { family } = reader.image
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
export function readCommands(reader: ContainerReader): readonly ShellCommand[] {
  const { entrypoint = [], command = [] } = reader.container
  const commands = inlineScripts([...entrypoint, ...command], reader, { unread: [], seen: new Set() }, 0)
  assign(commands, reader)
  return commands
}

/** A script is judged by its name, and an entry point also by the program that it gets. */
function isHelping([program = "", next = ""]: ShellCommand): boolean {
  const name = posix.basename(program)
  if (name === "" || (/entrypoint/.test(name) && helping.test(posix.basename(next)))) return true
  return helping.test(name) && !/^(start|run|launch)[-_.](?!.*(topic|connect|mirror|consum|produc|test))/.test(name)
}

/** A command, with the commands of `sh -c` and of mounted scripts in its place. */
function inlineScripts(
  all: ShellCommand,
  reader: ContainerReader,
  scripts: { readonly unread: ShellCommand[]; readonly seen: Set<string> },
  depth: number,
): readonly ShellCommand[] {
  const first = all.findIndex((word) => !leading.test(word))
  const words = first < 0 ? [] : all.slice(first)
  if (all.slice(0, Math.max(first, 0)).some((word) => /^(if|while|until)$/.test(word)))
    return [["if"], ...inlineScripts(words, reader, scripts, depth)]
  if (depth > depthMax || mentioning.test(posix.basename(words[0] ?? ""))) return [words]
  const inner = (text: string) => parseCommands(text).flatMap((one) => inlineScripts(one, reader, scripts, depth + 1))
  const shell = words.findIndex((word) => shells.test(word))
  const option =
    shell < 0 ? -1 : words.findIndex((word, index) => index > shell && /^-[a-z]{0,5}c[a-z]{0,5}$/.test(word))
  if (option >= 0) return inner(words.slice(option + 1).find((word) => !word.startsWith("-")) ?? "")
  const program = words.slice(shell + 1).find((word) => !/^-|^\w+=/.test(word)) ?? ""
  const isScript = /\.sh$|^\.?\//.test(program) && !/^\/(usr\/)?s?bin\/[^.]*$|^\/etc\/\w+\/docker\//.test(program)
  const waited = words.indexOf("--")
  if (/wait/.test(program) && waited > 0) return inlineScripts(words.slice(waited + 1), reader, scripts, depth + 1)
  const isOfImage = program === "start-kafka.sh" && reader.strayFiles.length === 0
  if (!isScript || isOfImage || scripts.seen.has(program)) return [words]
  scripts.seen.add(program)
  const { mounted } = reader.container
  const path = program.startsWith("/") ? program : mounted.find((one) => one.endsWith(posix.join("/", program)))
  const text = reader.container.fileAt(path ?? posix.join("/", program))?.text
  if (text === undefined) scripts.unread.push(words.slice(words.indexOf(program)))
  return text === undefined ? [words] : [...inner(text), ...(ofImages.test(program) ? [] : [words])]
}

/** The commands that stand in a branch or a loop, so that they may not run. */
export function findConditionalCommands(commands: readonly ShellCommand[]): ReadonlySet<ShellCommand> {
  let depth = 0
  const inside = new Set<ShellCommand>()
  for (const words of commands) {
    const [first = ""] = words
    if (/^(if|case|for)$/.test(first)) depth += 1
    if (/^(fi|esac|done)$/.test(first)) depth -= 1
    if (depth > 0) inside.add(words)
  }
  return inside
}

/** Applies `NAME=value`, `export` and `unset`. Under a condition the value is unknown, unless it is only a default after `-z`. */
function assign(commands: readonly ShellCommand[], reader: ContainerReader): void {
  const unsure = findConditionalCommands(commands)
  const kept = new Set<string>()
  for (const words of commands) {
    const tested = words.includes("-z") ? /\w+/.exec(words[words.indexOf("-z") + 1] ?? "")?.[0] : undefined
    if (tested !== undefined && reader.variable(tested) !== undefined) kept.add(tested)
    if (words[0] === "unset" && !unsure.has(words)) for (const name of words) reader.variables.delete(name)
    for (const word of words.slice(words[0] === "export" ? 1 : 0)) {
      const [, name, text = ""] = /^(\w+)=(.*)$/s.exec(word) ?? []
      if (name === undefined) break
      if (!unsure.has(words)) reader.variables.set(name, expandVariables(name, text, reader))
      else if (!kept.has(name)) reader.variables.set(name, { ...expandVariables(name, "", reader), isUnknown: true })
    }
  }
}

/** A word of a command, with the values of the container's variables in it. */
export function expandVariables(
  name: string,
  text: string,
  { variables, container }: ContainerReader,
): ContainerVariable {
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
