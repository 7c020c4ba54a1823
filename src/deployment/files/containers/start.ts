// Finds how a container starts its server: through the image's script, through Kafka's or ZooKeeper's own script, or
// through a program that cannot be read. It looks into `sh -c` and mounted scripts, and runs nothing.

import { posix } from "node:path"
import type { ContainerReader } from "./container-reader.ts"
import {
  dropLaunchers,
  isUncertain,
  listAssignments,
  listComputedVariables,
  listUnexported,
  normalizeDefaults,
} from "./control-flow.ts"
import type { ContainerVariable } from "./environment.ts"
import { parseCommands, type ShellCommand, withWords } from "./shell.ts"

export type { ShellCommand }

/**
 * How a container starts its server, if it starts one. `before` has the commands that run first, and may edit its
 * configuration.
 */
export type ServerStart =
  /** It runs the image's own script. */
  | { readonly by: "image"; readonly before: readonly ShellCommand[] }
  /** It runs the script of Kafka or ZooKeeper itself, with these arguments. */
  | { readonly by: "broker" | "zookeeper"; readonly before: readonly ShellCommand[]; readonly words: ShellCommand }
  /** It runs a program that cannot be read. */
  | { readonly by: "program"; readonly before: readonly ShellCommand[]; readonly program: string }

/** The start scripts of the known images. */
const ofImages =
  /^\/etc\/(confluent|kafka)\/docker\/(run|launch)$|^(\/opt\/bitnami\/scripts\/\w+)?\/run\.sh$|(^|\/)start-(kafka|zk)\.sh$/
const ofKafka = /(^|\/)kafka-server-start(\.sh)?$|^kafka\.Kafka$/
const ofZooKeeper = /(^|\/)zookeeper-server-start(\.sh)?$/
const shells = /(^|\/)(ba|a|da|z)?sh$/
/** Programs that name files without running them. */
const mentioning = /^(sed|echo|printf|chmod|chown|cat|cp|mv|ln|ls|grep|test|\[\[?)$/
/** Programs that only prepare or use a cluster, or keep a container open, by their names. */
const helping =
  /topic|acl|client|connect|console|consum|produc|mirror|config|storage|perf|shell|cli|test|wait|health|^(sleep|tail|true|cub|k(afka)?cat)$/i
/**
 * Launchers that run a program with its variables and files unchanged. The pattern is matched against the file names of
 * the words before that program, each followed by a space.
 */
const passingOn =
  /^((tini|dumb-init|(ba|a|da|z)?sh)( -\S+)* |(gosu|su-exec|timeout) \S+ |(env|__cacert_entrypoint\.sh) |wait\S*( (?!-- )\S+)* -- )*((java|kafka-run-class(\.sh)?) .*)?$/s
/** Scripts that run scripts go no deeper. */
const depthMax = 5

/**
 * Finds the start of a server in the command of a container, and applies the variables that the command sets before it.
 */
export function findStart(reader: ContainerReader): ServerStart | undefined {
  const { entrypoint = [], command = [] } = reader.container
  const line = [...entrypoint, ...command]
  if (line.length === 0) return { by: "image", before: [] }
  // Some images have Kafka's own script as their entry point.
  if (entrypoint.length === 0 && /^--override|\.properties$/.test(line[0] ?? "") && /kafka/.test(reader.image.title))
    return { by: "broker", before: [], words: line[0]?.startsWith("-") ? ["config/server.properties", ...line] : line }
  const unread: ShellCommand[] = []
  const commands = inlineScripts(line, reader, { unread, seen: new Set(), written: new Map() }, 0)
  const running = commands.map((words) => (mentioning.test(posix.basename(words[0] ?? "")) ? [] : words))
  // Finds the first command with a word that passes `isStart`. It also records that command in the reader, and applies
  // the variables that are set up to there.
  const find = (isStart: (word: string, index: number, words: ShellCommand) => boolean) => {
    const at = running.findIndex((words) => words.some(isStart))
    const words = running[at]
    if (words === undefined) return undefined
    reader.start = words
    assign(commands.slice(0, at + 1), reader)
    const index = words.findIndex(isStart)
    const launcher = listUnknownLauncher(words.slice(listAssignments(words).length, index), reader)
    return { before: [...commands.slice(0, at), ...launcher], words: words.slice(index + 1) }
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
  if (own !== undefined) {
    forgetUnexported(own.before, reader)
    return { by: "image", before: own.before }
  }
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
  const commands = inlineScripts(
    [...entrypoint, ...command],
    reader,
    { unread: [], seen: new Set(), written: new Map() },
    0,
  )
  assign(commands, reader)
  return commands
}

/**
 * Whether a command only prepares or uses a cluster, and so starts no server. A script is judged by its name, and an
 * entry point also by the program that it gets.
 */
function isHelping([program = "", next = ""]: ShellCommand): boolean {
  const name = posix.basename(program)
  if (name === "" || (/entrypoint/.test(name) && helping.test(posix.basename(next)))) return true
  return helping.test(name) && !/^(start|run|launch)[-_.](?!.*(topic|connect|mirror|consum|produc|test))/.test(name)
}

/**
 * A command, with the commands of `sh -c` and of mounted scripts in its place. `scripts.unread` collects the calls of
 * scripts that are not among the inputs, since one of them may start the server. `scripts.seen` keeps a script from
 * being inlined twice, and `scripts.written` has those that a here-document has written.
 */
function inlineScripts(
  all: ShellCommand,
  reader: ContainerReader,
  scripts: { readonly unread: ShellCommand[]; readonly seen: Set<string>; readonly written: Map<string, string> },
  depth: number,
): readonly ShellCommand[] {
  const words = dropLaunchers(all)
  if (words.length === 0) return []
  const target = words[0] === "cat" ? words[words.indexOf(">") + 1] : undefined
  if (target !== undefined && words.hereDocument?.isLiteral) scripts.written.set(target, words.hereDocument.text)
  if (mentioning.test(posix.basename(words[0] ?? ""))) return [words]
  if (depth > depthMax) {
    reader.unreadScripts.add(words)
    return [words]
  }
  const inner = (text: string): readonly ShellCommand[] =>
    parseCommands(normalizeDefaults(text), words).flatMap((one) => inlineScripts(one, reader, scripts, depth + 1))
  const shell = words.findIndex((word) => shells.test(word))
  const option =
    shell < 0 ? -1 : words.findIndex((word, index) => index > shell && /^-[a-z]{0,5}c[a-z]{0,5}$/.test(word))
  const launcherOf = (word = ""): readonly ShellCommand[] =>
    listUnknownLauncher(words.slice(0, words.indexOf(word)), reader)
  if (option >= 0)
    return [...launcherOf(words[shell]), ...inner(words.slice(option + 1).find((word) => !word.startsWith("-")) ?? "")]
  if (shell === 0 && words.hereDocument && words.slice(1).every((word) => word.startsWith("-")))
    return inner(words.hereDocument.text)
  const program = words.slice(shell + 1).find((word) => !/^-|^\w+=/.test(word)) ?? ""
  const isScript = /\.sh$|^\.?\//.test(program) && !/^\/(usr\/)?s?bin\/[^.]*$|^\/etc\/\w+\/docker\//.test(program)
  const waited = words.indexOf("--")
  if (/wait/.test(program) && waited > 0)
    return [
      ...launcherOf(program),
      ...inlineScripts(withWords(words, words.slice(waited + 1)), reader, scripts, depth + 1),
    ]
  const isOfImage = program === "start-kafka.sh" && reader.strayFiles.length === 0
  if (!isScript || isOfImage || scripts.seen.has(program)) return [words]
  scripts.seen.add(program)
  const { mounted } = reader.container
  const path = program.startsWith("/") ? program : mounted.find((one) => one.endsWith(posix.join("/", program)))
  const text = scripts.written.get(program) ?? reader.container.fileAt(path ?? posix.join("/", program))?.text
  if (text === undefined) scripts.unread.push(words.slice(words.indexOf(program)))
  else reader.inlinedScripts.add(words)
  const isTool = /^(kafka|zookeeper)-|^zk[A-Z]|wait|health|topic/.test(posix.basename(program))
  if (text === undefined && !isTool && !isImageScript(program)) reader.unreadScripts.add(words)
  return text === undefined
    ? [words]
    : [...launcherOf(program), ...inner(text), ...(ofImages.test(program) ? [] : [words])]
}

/** The words before a program, as one unread command, if they may change its variables or files. */
function listUnknownLauncher(words: ShellCommand, reader: ContainerReader): readonly ShellCommand[] {
  const names = words.flatMap((word) => (isImageScript(word) ? [] : `${posix.basename(word)} `))
  if (passingOn.test(names.join(""))) return []
  const launcher = [words.join(" ")]
  reader.unreadScripts.add(launcher)
  return [launcher]
}

/** Whether a script belongs to a known image, whose effect on the settings is known. */
export const isImageScript = (path: string): boolean =>
  /^\/etc\/\w+\/docker\/|^\/opt\/bitnami\/scripts\/|^\/(docker-)?entrypoint\.sh$/.test(path)

/**
 * Applies `NAME=value`, `export` and `unset`. A variable is unknown if it depends on a condition, or on code that is
 * not evaluated.
 */
function assign(commands: readonly ShellCommand[], reader: ContainerReader): void {
  // Edits are worked out with the final values, so a variable must not change after an edit has used it.
  const used = new Set<string>()
  for (const [at, words] of commands.entries()) {
    const [first = ""] = words
    const line = words.join(" ")
    const next = commands[at + 1]
    const isUnsure = words !== reader.start && isUncertain(words, reader.start)
    for (const name of first === "unset" ? words.slice(1) : []) {
      if (!isUnsure) reader.variables.delete(name)
      else if (reader.variables.has(name)) forget(name, reader)
    }
    for (const name of listComputedVariables(words)) forget(name, reader)
    const assignments = listAssignments(words)
    const isForOneCommand = first.includes("=") && assignments.length < words.length && next !== undefined
    for (const { name, text } of assignments) {
      // This assignment runs only while the variable is empty, and it has a value.
      if (isUnsure && name === words.ifEmpty && reader.variable(name)) continue
      if (isUnsure || used.has(name) || isForOneCommand) forget(name, reader)
      else reader.variables.set(name, expandVariables(name, text, reader))
    }
    if (/^(sed|cp|mv|tee)$/.test(first) || next?.isPiped || words.some((word) => /^>>?$/.test(word)))
      for (const [, name = ""] of `${line} ${words.hereDocument?.text}`.matchAll(/\$\{?(\w+)/g)) used.add(name)
  }
}

/**
 * An image's script sees a new variable only if it is exported or the script is sourced, so its value counts as
 * unknown.
 */
function forgetUnexported(before: readonly ShellCommand[], reader: ContainerReader): void {
  for (const name of listUnexported(before, reader.container.variables))
    if (/^(KAFKA|ZOO)/.test(name)) forget(name, reader)
}

/** Marks the value of a variable as unknown. */
function forget(name: string, reader: ContainerReader): void {
  reader.variables.set(name, { ...expandVariables(name, "", reader), isUnknown: true })
}

/**
 * A word of a command, with the values of the container's variables in it. `name` only labels the result, and is empty
 * where the caller needs just the value.
 */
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
