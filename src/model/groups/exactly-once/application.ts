import type { Draft } from "immer"
import type { Action, Visible } from "../../../engine/model.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { offsetsLog, type Result } from "../../transactions/entries.ts"
import { crashProducer } from "../../transactions/producer/actions.ts"
import { begin, initialise } from "../../transactions/producer/next-request.ts"
import type { Producer } from "../../transactions/state.ts"
import { producerCall } from "../../transactions/transactions.ts"
import { decisionAt, isServing, viewAt } from "../actions/runtime.ts"
import { dropPositions, giveUp, offsetFetchOf } from "../consumer/positions.ts"
import { endAbruptly, type Process, type Seen } from "../consumer/process.ts"
import { consumerAction, protocolOf } from "../consumer/thread.ts"
import type { PendingCommit } from "../coordinator/records.ts"
import { checkPendingCommit } from "../coordinator/runtime.ts"
import { type Consumer, type Grouped, groupId } from "../state.ts"
import type { ExactlyOnceConfig } from "./config.ts"
import {
  type Application,
  type ExactlyOnce,
  type ExactlyOnceWorld,
  newApplication,
  outputLog,
  producerOf,
} from "./world.ts"

// The consume-transform-produce loop. For each record, one transaction writes an output and commits the next offset.

interface Input {
  readonly partition: PartitionName
  readonly offset: number
}

const stateOf = ({ state }: Seen): Visible<ExactlyOnce> => state as ExactlyOnce
const draftOf = ({ draft }: Process): Draft<ExactlyOnce> => draft as Draft<ExactlyOnce>
const applicationOf = (it: Seen): Application => stateOf(it).applications[it.name] as Application
const producerIn = (world: ExactlyOnceWorld, it: Seen): Producer =>
  stateOf(it).producers[producerOf(world, it.name)] as Producer
const isStarted = ({ status }: Producer): boolean => status !== "absent" && status !== "crashed"

/** What the application does between two polls. */
export function applicationActions(world: ExactlyOnceWorld): readonly Action<Grouped>[] {
  const cites = ["offsets.application"]
  const hasInput = (it: Seen): boolean => it.own.tasks[0]?.does === "process" && applicationOf(it).transaction === null
  return [
    consumerAction(world, "InitTransactions", {
      kind: "protocol",
      cites: ["transactions.init-producer-id"],
      guard: (it) => !isStarted(producerIn(world, it)) && !stateOf(it).calls[producerCall(producerOf(world, it.name))],
      effect: (it) => initialise(world.transactions, draftOf(it), producerOf(world, it.name)),
    }),
    consumerAction(world, "ProcessAndCommit", {
      kind: "protocol",
      cites: [...cites, "offsets.in-transaction", "offsets.group-metadata"],
      guard: hasInput,
      effect: (it) => beginProcessing(world, it, "commit"),
    }),
    consumerAction(world, "ProcessAndAbort", {
      kind: "fault",
      spends: "applicationAborts",
      cites,
      guard: hasInput,
      effect: (it) => beginProcessing(world, it, "abort"),
    }),
    consumerAction(world, "EndProcessing", {
      kind: "protocol",
      cites: ["offsets.rewind"],
      guard: (it) => (applicationOf(it).transaction ?? "open") !== "open",
      effect: (it) => endProcessing(world, it),
    }),
    consumerAction(world, "StopApplication", {
      kind: "protocol",
      cites,
      guard: (it) => producerIn(world, it).status === "failed",
      effect: (it) => endAbruptly(it, "failed"),
    }),
  ]
}

/** Without a listener, a fenced KIP-848 consumer needs no poll to lose its partitions (AbstractMembershipManager.transitionToFenced). */
export const rejoinInBackground = (world: ExactlyOnceWorld, config: ExactlyOnceConfig): Action<Grouped> =>
  consumerAction(world, "RejoinInBackground", {
    kind: "protocol",
    cites: ["offsets.fenced-rejoin"],
    guard({ name, own, settings }) {
      const isFenced = settings.protocol === "consumer" && own.phase === "unjoined" && !own.isOverdue
      return isFenced && own.tasks[0]?.does === "process" && !config.consumers[name]?.listener && !waitsForPoll(config)
    },
    effect(it) {
      giveUp(it, it.own.owned)
      protocolOf(it).rebalance(it)
    },
  })

/** The TxnOffsetCommit after an input (sendOffsetsToTransaction). */
function commitAfter(world: ExactlyOnceWorld, it: Seen, input: Input): PendingCommit {
  const { memberId, generation } = applicationOf(it).metadata
  const offset = input.offset + 1
  const from = { memberId, generation, instanceId: it.settings.instanceId ?? null }
  const commit = {
    kind: "OffsetCommit",
    isTransactional: true,
    ...from,
    offsets: { [input.partition]: offset },
  } as const
  return { kind: "offset", offset, member: producerOf(world, it.name), generation, groupId, commit }
}

function beginProcessing(world: ExactlyOnceWorld, it: Process, result: Result): void {
  const input = it.own.tasks[0] as Input
  const output = { kind: "record", value: 1, input: input.offset, source: input.partition } as const
  const writes = [
    { partition: outputLog, payload: output },
    { partition: offsetsLog, payload: { ...commitAfter(world, it, input), value: 2 } },
  ]
  Object.assign(applicationOf(it), { transaction: "open" })
  begin(world.transactions, draftOf(it), producerOf(world, it.name), writes, result)
}

/** An abort does not move the consumer back, so the application looks up the committed offset again. */
function endProcessing({ transactions }: ExactlyOnceWorld, it: Process): void {
  const [input, ...tasks] = it.own.tasks
  const hasAborted = applicationOf(it).transaction === "abort"
  if (hasAborted && transactions.rules.afterAbort === "rewinds") dropPositions(it, [(input as Input).partition])
  Object.assign(it.own, { tasks, isOverdue: false, uncommitted: [] })
  Object.assign(applicationOf(it), { transaction: null, hasAborted })
}

/** Call it after each step of a consumer. Its group metadata may have changed, or its process may have ended. */
export function followConsumer(world: ExactlyOnceWorld, draft: Draft<ExactlyOnce>, name: string): void {
  const { status, phase, received, memberId, epoch } = draft.consumers[name] as Consumer
  const producer = producerOf(world, name)
  // A classic consumer updates its metadata in the poll that applies the assignment (onJoinComplete).
  if (phase === "stable" && (received === null || world.config.consumers[name]?.protocol === "consumer"))
    Object.assign(draft.applications[name]?.metadata ?? {}, { memberId, generation: epoch })
  if (status === "running" || status === "paused" || !isStarted(draft.producers[producer] as Producer)) return
  crashProducer(draft, producer)
  draft.applications[name] = newApplication
}

type Condition = (world: ExactlyOnceWorld, it: Seen, partition: PartitionName) => boolean

/**
 * When the application holds its consumer back, by the consumer's action. It subscribes after `initTransactions()`. A retry that the
 * coordinator would refuse is no step, because otherwise the states would never end.
 */
export const waitsWith: Readonly<Record<string, Condition>> = {
  Rebalance: (world, it) => producerIn(world, it).identity === null,
  FetchCommittedOffsets: (world, it) =>
    decisionAt(world, it.state, 0, offsetFetchOf(world, it)).deferred.some(
      (one) => "to" in one && one.unstable?.length,
    ),
  PollRecord: (world, it, partition) =>
    applicationOf(it).hasAborted &&
    (!isServing(world, it.state, 0) ||
      checkPendingCommit(viewAt(world, it.state, 0), commitAfter(world, it, { partition, offset: 0 })) !== null),
}

/** The fix of `background-rejoin`. */
const waitsForPoll = ({ group }: ExactlyOnceConfig): boolean => group.fencedRejoin === "inPoll"
