// Reads the topics that a container creates with `kafka-topics --create`. Whatever else it may do to topics is a gap,
// because one weak topic is enough to fail a cluster. No note quotes a command, which can have a password.

import { posix } from "node:path"
import { type ConfiguredTopic, type InputNote, type InputSetting, locationOf, topicFieldsFrom } from "../setting.ts"
import { type Container, ContainerReader } from "./container-reader.ts"
import { parseCommands } from "./shell.ts"
import { expandVariables, isImageScript, readCommands, type ShellCommand } from "./start.ts"

export interface TopicSetup {
  readonly topics: readonly ConfiguredTopic[]
  readonly notes: readonly InputNote[]
}

/** The other ways in which tools create topics, or change how they are replicated. */
const unreadChange =
  /\b(rpk|kaf|kafkactl|kafka) (topics? create|create topic)\b|\btopicctl apply\b|kafka-reassign-partitions.* --execute|--alter\b.*(min\.insync\.replicas|unclean\.leader)|(min\.insync\.replicas|unclean\.leader).* --alter\b/
const settingUp = /creat|init|setup|provision|bootstrap/i

export function readTopicSetup(container: Container): TopicSetup {
  const reader = new ContainerReader(container)
  const { name = "a container" } = container
  const commands = readCommands(reader).flatMap(unquoteCreations).filter(isRunning)
  forgetReassigned(commands, reader)
  const expanded = commands.map((words) => words.map((word) => expandVariables("", word, reader).value))
  const creations = expanded.flatMap(unquoteCreations).filter(isCreation)
  const read = creations.map((words, index) => readCreation(words, `${name}-topic-${index + 1}`, container))
  const noteUnread = (what: string): void =>
    reader.noteGap(
      "unseen",
      `${name} ${what}. Write its topics as kafka-topics --create with literal values, or pass only the output of kafka-topics --describe`,
      container,
    )
  if (read.includes(undefined)) noteUnread("creates a topic whose replication the files do not show")
  else if (expanded.some((words) => unreadChange.test(words.join(" "))))
    noteUnread("creates or changes topics with a command that is not read")
  else if (commands.some((words) => isUnreadSetup(words, reader)))
    noteUnread("may create topics with a script that is not among the files")
  else if (creations.length === 0 && /topic/i.test(name) && settingUp.test(name))
    noteUnread("seems to create topics, and the files do not show which")
  return { topics: read.filter((topic) => topic !== undefined), notes: reader.notes }
}

/** False for a command that only prints its words. */
const isRunning = ([program = ""]: ShellCommand): boolean => !/^(echo|printf)$/.test(program)

const isCreation = (words: ShellCommand): boolean =>
  words.includes("--create") && words.some((word) => /kafka-topics|^--topic(=|$)/.test(word))

/** A script may keep a whole command in one word, to run it later. */
const unquoteCreations = (words: ShellCommand): readonly ShellCommand[] => {
  const quoted = isRunning(words) ? words.filter((word) => /kafka-topics.*\s--create\b/s.test(word)) : []
  return quoted.length === 0 ? [words] : quoted.flatMap((word) => parseCommands(word.replace(/^\w+\+?=|^\(|\)$/g, "")))
}

/**
 * Makes a variable unknown if the script gives it several values, or changes the container's value after the first
 * topic is created. The reader keeps only the last value, which would be wrong for the earlier commands.
 */
function forgetReassigned(commands: readonly ShellCommand[], { variables, container }: ContainerReader): void {
  const assigned = new Set<string>()
  const first = commands.findIndex(isCreation)
  for (const [at, words] of commands.entries())
    for (const name of words.flatMap((word) => /^(\w+)=/.exec(word)?.[1] ?? [])) {
      const isGiven = container.variables.some((one) => one.name === name)
      if (assigned.has(name) || (isGiven && at > first)) variables.delete(name)
      assigned.add(name)
    }
}

function isUnreadSetup(words: ShellCommand, { inlinedScripts, image, container }: ContainerReader): boolean {
  const script = words.slice(0, 2).find((word) => word.endsWith(".sh"))
  if (script === undefined || inlinedScripts.has(words) || isImageScript(script)) return false
  const name = posix.basename(script)
  if (/^(kafka|zookeeper)-(topics|configs|acls|storage|server|shell|console)|wait|health/.test(name)) return false
  const names = `${name} ${container.name}`
  return /topic/i.test(name) || (image.kind === "broker" && settingUp.test(names))
}

const isUnknown = (text: string): boolean => /[$`{]/.test(text)

/** Undefined if the command does not show how the topic is replicated. A topic with a computed name is `unnamed`. */
function readCreation(command: ShellCommand, unnamed: string, container: Container): ConfiguredTopic | undefined {
  const words = command.flatMap((word) => /^(--[\w-]+)=(.*)$/s.exec(word)?.slice(1) ?? word)
  const valuesOf = (flag: string): readonly string[] => words.filter((_, at) => words[at - 1] === `--${flag}`)
  const start = words.findIndex((word) => word.startsWith("--"))
  const hasHiddenFlags = words.some((word, at) => at > start && isUnknown(word) && !words[at - 1]?.startsWith("--"))
  const assignment = valuesOf("replica-assignment")[0]?.split(",")
  const replicas = assignment?.map((one) => one.split(":").length)[0] ?? valuesOf("replication-factor")[0]
  const configs = valuesOf("config").map((one) => one.split("="))
  const setting = (name: string, value: string | number | undefined): InputSetting | undefined =>
    value === undefined ? undefined : { name, value: `${value}`, ...locationOf(container) }
  const configured = (name: string) => setting(name, configs.findLast(([key]) => key === name)?.[1])
  // The words that must be literal: the replicas, the values of the two settings that matter, and the names of all
  // others.
  const deciding = [
    `${replicas}`,
    ...(assignment ?? []),
    ...configs.map(([key = "", value = ""]) => (/^(min\.insync|unclean)\./.test(key) ? value : key)),
  ]
  if (hasHiddenFlags || deciding.some(isUnknown)) return undefined
  const [name = ""] = valuesOf("topic")
  const partitionCount = assignment?.length ?? Number(valuesOf("partitions")[0])
  const [server] = [...valuesOf("bootstrap-server"), ...valuesOf("zookeeper")]
  const replicationFactor = setting("replication.factor", replicas === "-1" ? undefined : replicas)
  return {
    name: /^[\w.-]+$/.test(name) ? name : unnamed.replaceAll(/[^\w.-]/g, "-"),
    ...locationOf(container),
    createdThrough: server?.replace(/^\w+:\/\//, "").split(/[:,/]/)[0] ?? "",
    ...(partitionCount > 0 && { partitionCount }),
    ...(replicationFactor && { replicationFactor }),
    ...topicFieldsFrom((key) => [configured(key)].find((one) => one !== undefined && !isUnknown(one.value))),
  }
}
