// The features `transactions` and `transactions-kip-890`. Most commands exist in both protocols: the original one
// ("first"), in which a client adds partitions explicitly, and that of KIP-890. The files beside this one send the
// requests.

import * as fc from "fast-check"
import type { ExchangeSteps } from "../../core/exchange.ts"
import { command, oneOf, type StrictCommand, type StrictFeature } from "../../core/feature.ts"
import { recordCount as count, onPartition } from "../logs/arguments.ts"
import { isolationRules } from "../logs/isolation.ts"
import { read } from "../logs/reading.ts"
import { ask } from "../operations/index.ts"
import type { StrictTransactionProtocol } from "../operations/producers.ts"
import { type KafkaCapabilities, requireApis, type StrictKafkaState } from "../state.ts"
import { endNothing, endOpen, repeatEnd, replace, reverseEnd, transact } from "./ending.ts"
import {
  actAsZombie,
  interrupt,
  sendLateEnd,
  sendLateWrite,
  staleAdd,
  staleEnd,
  staleOffset,
  staleWrite,
} from "./fencing.ts"
import { newIdentity } from "./identity.ts"
import { advanceOffset } from "./offsets.ts"
import type { StrictTransactionalProducer } from "./state.ts"
import { kip890Rules, transactionRules } from "./transaction-rules.ts"
import { add, awaitMarkers, produce, produceUnadded, type TransactionalWriter } from "./writing.ts"

/** Each protocol has producers of its own. With both on one transactional id, Kafka itself can undo fencing. */
const names = { first: ["t1", "t2"], "kip-890": ["t3", "t4"] } as const

const end = oneOf("commit", "abort")

/** The next transaction has begun when a request with an old epoch arrives. */
const hasBegun = fc.boolean()

/** One byte ends the response to a fetch before the marker. 0 is no limit. */
const limit = oneOf(0, 1)

type Commands = Readonly<Record<string, (protocol: StrictTransactionProtocol) => StrictCommand<StrictKafkaState>>>

const inBothProtocols: Commands = {
  "produce-in-a-transaction": transactionalCommand(10, { count }, (at, given) => produce(at, given.count)),
  "send-offset": transactionalCommand(1, { count }, (at, given) => advanceOffset(at, given.count)),
  "send-offset-and-end": transactionalCommand(2, { end }, function* (at, given) {
    yield* advanceOffset(at, 1)
    yield* endOpen(at, given.end)
  }),
  "end-transaction": transactionalCommand(5, { end }, (at, given) => endOpen(at, given.end)),
  "end-and-read": transactionalCommand(2, { end, limit }, (at, given) =>
    readAfter(at, transact(at, given.end), given.limit),
  ),
  "replace-and-read": transactionalCommand(1, { limit }, (at, given) => readAfter(at, interrupt(at), given.limit)),
  "repeat-end": transactionalCommand(1, { end }, (at, given) => repeatEnd(at, given.end)),
  "reverse-end": transactionalCommand(1, { end }, (at, given) => reverseEnd(at, given.end)),
  "end-nothing": transactionalCommand(2, { end }, (at, given) => endNothing(at, given.end)),
  "new-instance": transactionalCommand(1, {}, replace),
  "zombie-produce": transactionalCommand(1, { hasBegun }, (at, given) => actAsZombie(at, staleWrite, given.hasBegun)),
  "zombie-offset": transactionalCommand(1, { hasBegun }, (at, given) => actAsZombie(at, staleOffset, given.hasBegun)),
  "zombie-end": transactionalCommand(1, { end, hasBegun }, (at, given) =>
    actAsZombie(at, staleEnd(given.end), given.hasBegun),
  ),
}

const inFirstProtocol: Commands = {
  "add-all-partitions": transactionalCommand(1, {}, addAll),
  "produce-unadded": transactionalCommand(1, {}, produceUnadded),
  "late-produce": transactionalCommand(1, { end }, function* (at, given) {
    yield* transact(at, given.end)
    yield* produceUnadded(at)
  }),
  "zombie-add": transactionalCommand(1, { hasBegun }, (at, given) => actAsZombie(at, staleAdd, given.hasBegun)),
}

const inKip890: Commands = {
  "late-produce": transactionalCommand(1, { end, hasBegun }, (at, given) =>
    sendLateWrite(at, given.end, given.hasBegun),
  ),
  "late-end": transactionalCommand(1, { end }, (at, given) => sendLateEnd(at, given.end)),
}

const uses = ["fetch", "offsets", "produce-with-acks-1"]

export const transactions: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "transactions",
  rules: { ...transactionRules, ...isolationRules },
  commands: {
    ...commandsIn("first", { ...inBothProtocols, ...inFirstProtocol }),
    "ask-for-a-long-timeout": command(1, {}, askForLongTimeout),
    "look-for-end-txn": command(1, {}, lookForEndTxn),
  },
  uses,
  lacks: requireApis("Produce", "ListOffsets", "FindCoordinator", "InitProducerId", "AddPartitionsToTxn"),
}

/** Its runs also check the rules that both protocols share. Those count in the row of `transactions`. */
export const kip890Transactions: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "transactions-kip-890",
  rules: kip890Rules,
  commands: commandsIn("kip-890", { ...inBothProtocols, ...inKip890 }),
  uses,
  lacks: (offer) => transactions.lacks?.(offer) ?? lacksKip890(offer),
}

function lacksKip890({ levels, versions }: KafkaCapabilities): string | undefined {
  if ((levels["transaction.version"] ?? 0) < 2) return "transaction.version 2"
  if ((versions.Produce?.[1] ?? 0) < 12) return "Produce v12"
  return (versions.EndTxn?.[1] ?? 0) < 5 ? "EndTxn v5" : undefined
}

function commandsIn(
  protocol: StrictTransactionProtocol,
  commands: Commands,
): Record<string, StrictCommand<StrictKafkaState>> {
  const suffix = protocol === "first" ? "" : "-kip-890"
  return Object.fromEntries(Object.entries(commands).map(([name, make]) => [name + suffix, make(protocol)]))
}

/** A command of one of the two producers of a protocol. */
function transactionalCommand<Given extends { readonly [name: string]: string | number | boolean }>(
  weight: number,
  takes: { readonly [name in keyof Given]: fc.Arbitrary<Given[name]> },
  run: (at: TransactionalWriter, given: Given) => ExchangeSteps,
): (protocol: StrictTransactionProtocol) => StrictCommand<StrictKafkaState> {
  return (protocol) =>
    onPartition<Given & { readonly producer: string }>(
      weight,
      { producer: oneOf(...names[protocol]), ...takes } as never,
      function* (partition, given, state) {
        const producer = yield* ensureProducer(state, given.producer, protocol)
        if (producer !== undefined) yield* run({ state, producer, partition }, given)
      },
    )
}

function* ensureProducer(
  state: StrictKafkaState,
  name: string,
  protocol: StrictTransactionProtocol,
): ExchangeSteps<StrictTransactionalProducer | undefined> {
  const { transactional } = state.producers
  const identity = transactional.has(name) ? undefined : yield* newIdentity(state, name, true)
  if (identity !== undefined)
    transactional.set(name, { session: { by: { ...identity, name, protocol }, sequences: new Map() } })
  return transactional.get(name)
}

/** Reads what a transaction has left. */
function* readAfter(
  { partition }: TransactionalWriter,
  transaction: ExchangeSteps<unknown>,
  maxBytes: number,
): ExchangeSteps {
  const from = partition.end
  yield* transaction
  yield* read(partition, from, "read_committed", maxBytes || undefined)
}

/** Adds every partition to the transaction. Each gets a marker at its end even without a record, but none may get one now. */
function* addAll({ state: { partitions = [] }, producer }: TransactionalWriter): ExchangeSteps {
  yield* add(producer, partitions)
  yield* awaitMarkers(partitions, 0)
}

export const longestTimeout = 2 ** 31 - 1

function* askForLongTimeout(): ExchangeSteps {
  const request = { name: "t0", timeout: longestTimeout }
  yield* ask("initProducer", request, {
    says: `init the transactional producer t0 with a timeout of ${request.timeout} ms`,
    expect: [[transactionRules["timeouts-have-a-maximum"], { error: "INVALID_TRANSACTION_TIMEOUT" }]],
  })
}

/** A server that begins transactions must let them end. Without EndTxn, the runs can still abort them with InitProducerId. */
function* lookForEndTxn({ offer }: StrictKafkaState): ExchangeSteps {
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
