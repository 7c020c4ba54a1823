import { QuorateError } from "../../support/errors.ts"
import { list, suggestion } from "../../support/nearest.ts"
import { refuse } from "../usage.ts"
import { idOf, type Scene } from "./scene.ts"
import { faultNames, faultTable, inject } from "./table.ts"
import type { Triggers } from "./triggers.ts"
import { type CaughtRequest, moments } from "./types.ts"

/* The faults as text, for the console and the HTTP interface. */

type Words = readonly string[]

/** Each command with its words and what it does. */
export const faultCommands: readonly (readonly [usage: string, about: string, ...unknown[]])[] = [
  ...Object.values(faultTable),
  ["undo [FAULT]", "end one fault that status lists: undo hold 3 (default: the latest)"],
  ["lose", 'only with "at": lose the request or its response'],
  ["delay MS", 'only with "at": delay the request or its response'],
  ["error ERROR", 'only with "at": respond with this error, such as NOT_COORDINATOR or 16'],
]

/** Runs `crash 2`, or arms `at Produce 2 appended crash it`. A word with spaces is in double quotes. */
export function runFaultCommand(scene: Scene, triggers: Triggers, line: string): void {
  const words = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word)
  if (commandIn(words) !== "at") {
    readFault(scene, words)()
    return
  }
  const [, api = "", ...rest] = words
  const count = /^\d+$/.test(rest[0] ?? "") ? Number(rest.shift()) : 1
  const moment = moments.find((one) => one === rest[0])
  if (moment) rest.shift()
  const fault = readFault(scene, rest)
  const { server } = scene
  const command = words.join(" ")
  triggers.arm(
    { api, count, moment, error: commandIn(rest) === "error" ? rest[1] : undefined },
    (request) => {
      fault(request)
      server.plan.log(`fired on broker ${request.broker}: ${command}`)
    },
    (error) =>
      error instanceof QuorateError
        ? server.plan.log(`not possible: ${command}: ${error.message}`)
        : server.fail(error),
    command,
  )
}

const commandIn = ([word = ""]: Words): string => word.toLowerCase().replace(/^cut$/, "partition-network")

/** Checks a command now, so that a trigger with a typo is not armed. At a trigger, the result gets the request. */
function readFault(scene: Scene, all: Words): (request?: CaughtRequest) => void {
  const [command, words] = [commandIn(all), all.slice(1)]
  if (command === "undo") return () => undo(scene, words)
  const usage = usageOf(command, words)
  const name = faultNames.find((one) => faultTable[one][0] === usage)
  const argumentsAt = (it?: number): readonly unknown[] =>
    words.flatMap((word, at) => argumentIn(scene, usage.match(/[A-Z]+/g)?.[at], word, it))
  const [value] = argumentsAt(scene.driver.brokers[0])
  return (request) => {
    if (name) inject(scene, name, argumentsAt(request?.broker))
    else if (request === undefined) refuse(`write: at Produce ${all.join(" ")}`)
    else if (command === "lose") request.lose()
    else if (command === "delay") request.delay(Number(value))
    else request.fail(`${value}`)
  }
}

function usageOf(command: string, words: Words): string {
  const names = faultCommands.map(([usage]) => usage.replace(/ .*/, ""))
  const isCoordinator = command === "move" && (words[0] === "groups" || words[0] === "transactions")
  const [usage] =
    (isCoordinator ? faultTable.moveCoordinator : faultCommands[names.indexOf(command)]) ??
    refuse(`expected a fault, found ${command || "nothing"}${suggestion(command, new Set(names))}`)
  const most = usage.split(" ").length - 1
  return words.length === most || (words.length === most - 1 && usage.endsWith("]"))
    ? usage
    : refuse(`expected ${usage}`)
}

/** A partition is two arguments. `it` is the broker that received the request. */
function argumentIn(scene: Scene, placeholder: string | undefined, word: string, it: number | undefined): unknown {
  switch (placeholder) {
    case "PEER":
      return word === "controller" || word === "clients" ? word : argumentIn(scene, "BROKER", word, it)
    case "BROKER":
      return (word === "it" && it) || idOf(scene, "broker", word)
    case "CONTROLLER":
      return idOf(scene, "controller", word)
    case "MS":
      return /^\d{1,9}$/.test(word) ? Number(word) : refuse(`expected milliseconds, found ${word}`)
    case "PARTITION": {
      const [, topic, index] =
        /^(.+)[-:](\d+)$/.exec(word) ?? refuse(`expected a partition such as orders-0, found ${word}`)
      return [topic, Number(index)]
    }
    default:
      return word
  }
}

function undo({ active }: Scene, words: Words): void {
  const { commands } = active
  const wanted = words.length === 0 ? commands.at(-1) : [commandIn(words), ...words.slice(1)].join(" ")
  if (!active.undo(({ command }) => command === wanted))
    refuse(commands.length === 0 ? "no fault is active" : `expected one of ${list(commands)}, found ${wanted}`)
}
