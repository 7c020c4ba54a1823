import { dropServerNoun, isServerNoun, readEventName } from "../../../src/driver/event-spelling.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { formatSuggestion, joinTruncated } from "../../../src/support/nearest.ts"
import { refuse } from "../usage.ts"
import { inject, type ServedFaultTarget, type TriggerRequest } from "./target.ts"
import type { FaultTriggers } from "./triggers.ts"
import { moments } from "./types.ts"

/* The faults as text, for the console and the HTTP interface. */

type Words = readonly string[]

/** Runs `crash 2`, or arms `at Produce 2 appended crash it`. A word with spaces is in double quotes. */
export function runFaultCommand(
  target: ServedFaultTarget,
  triggers: FaultTriggers<TriggerRequest>,
  line: string,
): void {
  const words = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word)
  if (parseCommandName(words) !== "at") {
    readFault(target, words)()
    return
  }
  const [, api = "", ...rest] = words
  const count = /^\d+$/.test(rest[0] ?? "") ? Number(rest.shift()) : 1
  const moment = moments.find((one) => one === rest[0])
  if (moment) rest.shift()
  const fault = readFault(target, rest)
  const { host, node } = target
  const command = words.join(" ")
  triggers.arm(
    { api, count, moment, error: parseCommandName(rest) === "error" ? rest[1] : undefined },
    (request) => {
      fault(request)
      host.log(`fired on ${node} ${request[node]}: ${command}`)
    },
    (error) =>
      error instanceof QuorateError ? host.log(`not possible: ${command}: ${error.message}`) : host.fail(error),
    command,
  )
}

/**
 * The first word, in lower case and with an alias replaced. The callback keeps `readEventName` from joining it with the
 * second word.
 */
const parseCommandName = (words: Words): string => readEventName(words, () => false).name

/**
 * A command as its usage spells it: aliases are replaced, and `broker 2` becomes `2`. The names of topics, groups and
 * errors stay as they are.
 */
function respell({ usages }: ServedFaultTarget, all: Words): { readonly command: string; readonly words: Words } {
  const usageOf = (name: string) => Object.values(usages).find(([usage]) => usage.split(" ")[0] === name)?.[0]
  const { name, rest } = readEventName(all, (one) => usageOf(one) !== undefined)
  const placeholders = usageOf(name)?.match(/[A-Z]+/g) ?? []
  const words: string[] = []
  for (const [index, word] of rest.entries()) {
    if (!/^(BROKER|SERVER|CONTROLLER|PEER)$/.test(placeholders[words.length] ?? "")) words.push(word)
    else if (!isServerNoun(word, rest[index + 1])) words.push(dropServerNoun(word.toLowerCase()))
  }
  return { command: name, words }
}

/** Checks a command now, so that a trigger with a typo is not armed. At a trigger, the result gets the request. */
function readFault(target: ServedFaultTarget, all: Words): (request?: TriggerRequest) => void {
  const { command, words } = respell(target, all)
  if (command === "undo") return () => undo(target, words)
  const { name, usage } = findUsage(target, command, words)
  const argumentsAt = (it?: number): readonly unknown[] =>
    words.flatMap((word, at) => target.parseArgument(usage.match(/[A-Z]+/g)?.[at], word, it))
  // This call only validates the words. No request has arrived yet, so node 1 stands in for `it`.
  const [value] = argumentsAt(1)
  if (name === "delay" && !/^\d{1,9}$/.test(`${value}`)) refuse(`expected milliseconds, found ${value}`)
  return (request) => {
    if (name in target.handlers) inject(target, name, argumentsAt(request?.[target.node]))
    else if (request === undefined) refuse(`write: at ${target.apis[0]} ${all.join(" ")}`)
    else if (name === "lose") request.lose()
    else if (name === "delay") request.delay(Number(value))
    else request.fail?.(`${value}`)
  }
}

function findUsage({ usages }: ServedFaultTarget, command: string, words: Words): { name: string; usage: string } {
  const all = Object.entries(usages).map(([name, [usage]]) => ({ name, usage, first: usage.replace(/ .*/, "") }))
  const isCoordinator = command === "move" && (words[0] === "groups" || words[0] === "transactions")
  const found =
    all.find(({ name, first }) => (isCoordinator ? name === "moveCoordinator" : first === command)) ??
    refuse(
      `expected a fault, found ${command || "nothing"}${formatSuggestion(command, new Set(all.map(({ first }) => first)))}`,
    )
  // A last argument in brackets is optional.
  const most = found.usage.split(" ").length - 1
  return words.length === most || (words.length === most - 1 && found.usage.endsWith("]"))
    ? found
    : refuse(`expected ${found.usage}`)
}

function undo(target: ServedFaultTarget, all: Words): void {
  const { active } = target.context
  const { command: name, words } = respell(target, all)
  const { commands } = active
  const wanted = all.length === 0 ? commands.at(-1) : [name, ...words].join(" ")
  if (!active.undo(({ command }) => command === wanted))
    refuse(commands.length === 0 ? "no fault is active" : `expected one of ${joinTruncated(commands)}, found ${wanted}`)
}
