import { upTo } from "../model/up-to.ts"
import { QuorateError } from "../support/errors.ts"
import { suggestion } from "../support/nearest.ts"
import type { ServedCluster } from "./library.ts"
import type { ServerPlan } from "./server.ts"
import { moments } from "./triggers.ts"
import type { CaughtRequest, Faults, Moment } from "./types.ts"

/** The faults as text, for the console and the HTTP interface. */

type Target = Faults & Pick<ServedCluster, "at">

/** Reads the words after a command, and returns the fault. At a request, `request` is that request. */
type Reader = (
  words: readonly string[],
  broker: (word?: string) => number,
) => (cluster: Target, request?: CaughtRequest) => void

const refuse = (message: string): never => {
  throw new QuorateError("USAGE", message)
}

const numberIn = (word = "", what: string): number =>
  /^\d{1,9}$/.test(word) ? Number(word) : refuse(`expected ${what}, found ${word || "nothing"}`)

function partitionIn(word = ""): readonly [topic: string, index: number] {
  const [, topic, index] =
    /^(.+)[-:](\d+)$/.exec(word) ?? refuse(`expected a partition such as orders-0, found ${word}`)
  return [`${topic}`, Number(index)]
}

const onBroker =
  (fault: "crash" | "shutDown" | "restart" | "loseDisk" | "holdBack" | "release" | "expireBroker"): Reader =>
  ([word], broker) => {
    const id = word === "it" ? undefined : broker(word)
    return (cluster, request) => cluster[fault](id ?? request?.broker ?? broker(word))
  }

/** Each command with its words and what it does. */
export const faultCommands: readonly (readonly [usage: string, about: string, read: Reader])[] = [
  ["crash BROKER", "kill its process", onBroker("crash")],
  ["stop BROKER", "stop it in an orderly way", onBroker("shutDown")],
  ["restart BROKER", "start it again", onBroker("restart")],
  ["lose-disk BROKER", "start it again with an empty disk", onBroker("loseDisk")],
  ["hold BROKER", "it copies nothing more from any leader", onBroker("holdBack")],
  ["release BROKER", "it copies again", onBroker("release")],
  [
    "move WHAT [BROKER]",
    "move the leader of orders-0, or the coordinator of groups or transactions",
    ([what, word], broker) => {
      const to = word === undefined ? undefined : broker(word)
      if (what === "groups" || what === "transactions") return (cluster) => cluster.moveCoordinator(what, to)
      const partition = partitionIn(what)
      return (cluster) => cluster.moveLeader(...partition, to)
    },
  ],
  [
    "elect-unclean PARTITION",
    "give a partition without a leader to a replica outside the ISR",
    ([word]) => {
      const partition = partitionIn(word)
      return (cluster) => cluster.electUnclean(...partition)
    },
  ],
  [
    "cut BROKER OTHER",
    "cut its link to another broker, to controller, or to clients",
    ([one, other], broker) => {
      const [id, from] = [
        one === "it" ? undefined : broker(one),
        other === "controller" || other === "clients" ? other : broker(other),
      ] as const
      return (cluster, request) => cluster.cut(id ?? request?.broker ?? broker(one), from)
    },
  ],
  ["heal", "heal all links, and release all followers", () => (cluster) => cluster.heal()],
  ["expire-broker BROKER", "end its session with the controller", onBroker("expireBroker")],
  [
    "expire-member GROUP [MEMBER]",
    "end the session of one member, or of all",
    ([group = "", member]) =>
      (cluster) =>
        cluster.expireMember(group, member),
  ],
  [
    "expire-transaction ID",
    "abort it, as after its time-out",
    ([id = ""]) =>
      (cluster) =>
        cluster.expireTransaction(id),
  ],
  [
    "lose",
    "after at: lose the request or its answer",
    () => (_, request) => (request ?? refuse("write: at Produce lose")).lose(),
  ],
  [
    "delay MS",
    "after at: delay the request or its answer",
    ([word]) => {
      const ms = numberIn(word, "milliseconds")
      return (_, request) => (request ?? refuse(`write: at Produce delay ${ms}`)).delay(ms)
    },
  ],
]

function readFault([name = "", ...words]: readonly string[], brokers: number): ReturnType<Reader> {
  const names = faultCommands.map(([usage]) => usage.replace(/ .*/, ""))
  const [usage, , read] =
    faultCommands[names.indexOf(name.toLowerCase())] ??
    refuse(`expected a fault, found ${name || "nothing"}${suggestion(name, names)}`)
  const most = usage.split(" ").length - 1
  if (words.length > most || words.length < (usage.endsWith("]") ? most - 1 : most)) refuse(`expected ${usage}`)
  const expected = `a broker from 1 to ${brokers}`
  return read(words, (word) =>
    upTo(brokers).includes(numberIn(word, expected)) ? Number(word) : refuse(`expected ${expected}, found ${word}`),
  )
}

/** Runs `crash 2`, or arms `at Produce 2 appended crash it`. A word with spaces stands in double quotes. */
export function runFaultCommand(
  cluster: Target,
  line: string,
  { brokers, log }: Pick<ServerPlan, "brokers" | "log">,
): void {
  const words = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word)
  if (words[0]?.toLowerCase() !== "at") {
    readFault(words, brokers)(cluster)
    return
  }
  const [, api = "", ...rest] = words
  const count = /^\d+$/.test(rest[0] ?? "") ? Number(rest.shift()) : 1
  const moment = moments.includes(rest[0] as Moment) ? (rest.shift() as Moment) : "done"
  const fault = readFault(rest, brokers)
  cluster.at({ api, count, moment }, (request) => {
    try {
      fault(cluster, request)
      log(`fired on broker ${request.broker}: ${words.join(" ")}`)
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error
      log(`not possible: ${words.join(" ")}: ${error.message}`)
    }
  })
}
