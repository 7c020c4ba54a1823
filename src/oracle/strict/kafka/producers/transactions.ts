import * as fc from "fast-check"
import type { Steps } from "../../core/exchange.ts"
import { type Command, command, type Feature, oneOf } from "../../core/feature.ts"
import { recordCount as count, onPartition } from "../logs/arguments.ts"
import { isolationRules } from "../logs/isolation.ts"
import { read } from "../logs/reading.ts"
import { ask } from "../operations/index.ts"
import type { Protocol } from "../operations/producers.ts"
import { needs, type Offer, type State } from "../state.ts"
import { endNothing, endOpen, repeatEnd, replace, reverseEnd, transact } from "./ending.ts"
import { interrupt, lateEnd, lateWrite, staleAdd, staleEnd, staleOffset, staleWrite, zombie } from "./fencing.ts"
import { newIdentity } from "./identity.ts"
import { advanceOffset } from "./offsets.ts"
import type { TransactionalProducer } from "./state.ts"
import { kip890Rules, transactionRules } from "./transaction-rules.ts"
import { add, awaitMarkers, produce, produceUnadded, type Transactor } from "./writing.ts"

/** Each protocol has producers of its own. With both on one transactional id, Kafka itself can undo fencing. */
const names = { first: ["t1", "t2"], "kip-890": ["t3", "t4"] } as const

const end = oneOf("commit", "abort")

/** The next transaction has begun when a request with an old epoch arrives. */
const hasBegun = fc.boolean()

/** One byte ends the response to a fetch before the marker. 0 is no limit. */
const limit = oneOf(0, 1)

type Commands = Readonly<Record<string, (protocol: Protocol) => Command<State>>>

const inBothProtocols: Commands = {
  "produce-in-a-transaction": ofTransactor(10, { count }, (at, given) => produce(at, given.count)),
  "send-offset": ofTransactor(1, { count }, (at, given) => advanceOffset(at, given.count)),
  "send-offset-and-end": ofTransactor(2, { end }, function* (at, given) {
    yield* advanceOffset(at, 1)
    yield* endOpen(at, given.end)
  }),
  "end-transaction": ofTransactor(5, { end }, (at, given) => endOpen(at, given.end)),
  "end-and-read": ofTransactor(2, { end, limit }, (at, given) => readAfter(at, transact(at, given.end), given.limit)),
  "replace-and-read": ofTransactor(1, { limit }, (at, given) => readAfter(at, interrupt(at), given.limit)),
  "repeat-end": ofTransactor(1, { end }, (at, given) => repeatEnd(at, given.end)),
  "reverse-end": ofTransactor(1, { end }, (at, given) => reverseEnd(at, given.end)),
  "end-nothing": ofTransactor(2, { end }, (at, given) => endNothing(at, given.end)),
  "new-instance": ofTransactor(1, {}, replace),
  "zombie-produce": ofTransactor(1, { hasBegun }, (at, given) => zombie(at, staleWrite, given.hasBegun)),
  "zombie-offset": ofTransactor(1, { hasBegun }, (at, given) => zombie(at, staleOffset, given.hasBegun)),
  "zombie-end": ofTransactor(1, { end, hasBegun }, (at, given) => zombie(at, staleEnd(given.end), given.hasBegun)),
}

const inFirstProtocol: Commands = {
  "add-all-partitions": ofTransactor(1, {}, addAll),
  "produce-unadded": ofTransactor(1, {}, produceUnadded),
  "late-produce": ofTransactor(1, { end }, function* (at, given) {
    yield* transact(at, given.end)
    yield* produceUnadded(at)
  }),
  "zombie-add": ofTransactor(1, { hasBegun }, (at, given) => zombie(at, staleAdd, given.hasBegun)),
}

const inKip890: Commands = {
  "late-produce": ofTransactor(1, { end, hasBegun }, (at, given) => lateWrite(at, given.end, given.hasBegun)),
  "late-end": ofTransactor(1, { end }, (at, given) => lateEnd(at, given.end)),
}

const uses = ["fetch", "offsets", "produce-with-acks-1"]

export const transactions: Feature<State, Offer> = {
  name: "transactions",
  rules: { ...transactionRules, ...isolationRules },
  commands: {
    ...commandsIn("first", { ...inBothProtocols, ...inFirstProtocol }),
    "ask-for-a-long-timeout": command(1, {}, askForLongTimeout),
    "look-for-end-txn": command(1, {}, lookForEndTxn),
  },
  uses,
  lacks: needs("Produce", "ListOffsets", "FindCoordinator", "InitProducerId", "AddPartitionsToTxn"),
}

/** Its runs also check the rules that both protocols share. Those count in the row of `transactions`. */
export const kip890Transactions: Feature<State, Offer> = {
  name: "transactions-kip-890",
  rules: kip890Rules,
  commands: commandsIn("kip-890", { ...inBothProtocols, ...inKip890 }),
  uses,
  lacks: (offer) => transactions.lacks?.(offer) ?? lacksKip890(offer),
}

function lacksKip890({ levels, versions }: Offer): string | undefined {
  if ((levels["transaction.version"] ?? 0) < 2) return "transaction.version 2"
  if ((versions.Produce?.[1] ?? 0) < 12) return "Produce v12"
  return (versions.EndTxn?.[1] ?? 0) < 5 ? "EndTxn v5" : undefined
}

function commandsIn(protocol: Protocol, commands: Commands): Record<string, Command<State>> {
  const suffix = protocol === "first" ? "" : "-kip-890"
  return Object.fromEntries(Object.entries(commands).map(([name, make]) => [name + suffix, make(protocol)]))
}

/** A command of one of the two producers of a protocol. */
function ofTransactor<Given extends { readonly [name: string]: string | number | boolean }>(
  weight: number,
  takes: { readonly [name in keyof Given]: fc.Arbitrary<Given[name]> },
  play: (at: Transactor, given: Given) => Steps,
): (protocol: Protocol) => Command<State> {
  return (protocol) =>
    onPartition<Given & { readonly producer: string }>(
      weight,
      { producer: oneOf(...names[protocol]), ...takes } as never,
      function* (partition, given, state) {
        const producer = yield* started(state, given.producer, protocol)
        if (producer !== undefined) yield* play({ state, producer, partition }, given)
      },
    )
}

function* started(state: State, name: string, protocol: Protocol): Steps<TransactionalProducer | undefined> {
  const { transactional } = state.producers
  const identity = transactional.has(name) ? undefined : yield* newIdentity(state, name, true)
  if (identity !== undefined)
    transactional.set(name, { session: { by: { ...identity, name, protocol }, sequences: new Map() } })
  return transactional.get(name)
}

/** Reads what a transaction has left. */
function* readAfter({ partition }: Transactor, transaction: Steps<unknown>, maxBytes: number): Steps {
  const from = partition.end
  yield* transaction
  yield* read(partition, from, "read_committed", maxBytes || undefined)
}

/** A partition gets a marker even if it gets no record. */
function* addAll({ state: { partitions = [] }, producer }: Transactor): Steps {
  yield* add(producer, partitions)
  yield* awaitMarkers(partitions, 0)
}

export const longestTimeout = 2 ** 31 - 1

function* askForLongTimeout(): Steps {
  const request = { name: "t0", timeout: longestTimeout }
  yield* ask("initProducer", request, {
    says: `init the transactional producer t0 with a timeout of ${request.timeout} ms`,
    expect: [[transactionRules["timeouts-have-a-maximum"], { error: "INVALID_TRANSACTION_TIMEOUT" }]],
  })
}

/** A server that begins transactions must let them end. Without EndTxn, the runs can still abort them with InitProducerId. */
function* lookForEndTxn({ offer }: State): Steps {
  if (offer.versions.EndTxn !== undefined) return
  yield* ask(
    "findEndTxn",
    {},
    {
      says: "look for EndTxn in ApiVersions, which lists AddPartitionsToTxn",
      expect: [[transactionRules["transactions-can-end"], { listed: true }]],
    },
  )
}
