import type { Draft } from "immer"
import type { Action, Visible } from "../../../engine/model.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { offsetsLog, type TxnResult } from "../../transactions/entries.ts"
import { crashProducer } from "../../transactions/producer/actions.ts"
import { begin, initialise } from "../../transactions/producer/next-request.ts"
import type { TxnProducer } from "../../transactions/state.ts"
import { producerCall } from "../../transactions/transactions.ts"
import { createShardView, isServing, previewDecisionAt } from "../actions/runtime.ts"
import { buildOffsetFetch, dropPositions, releasePartitions } from "../consumer/positions.ts"
import { type ConsumerProcess, type ConsumerView, endAbruptly } from "../consumer/process.ts"
import { consumerAction, protocolOf } from "../consumer/thread.ts"
import type { PendingCommit } from "../coordinator/records.ts"
import { checkPendingCommit } from "../coordinator/runtime.ts"
import { type GroupConsumer, type GroupModelState, groupId } from "../state.ts"
import type { ExactlyOnceConfig } from "./config.ts"
import {
  type ExactlyOnceApplication,
  type ExactlyOnceSetup,
  type ExactlyOnceState,
  newApplication,
  outputLog,
  producerOf,
} from "./setup.ts"

// The consume-transform-produce loop. For each record, one transaction writes an output and commits the next offset.

interface Input {
  readonly partition: PartitionName
  readonly offset: number
}

const stateOf = ({ state }: ConsumerView): Visible<ExactlyOnceState> => state as ExactlyOnceState
const draftOf = ({ draft }: ConsumerProcess): Draft<ExactlyOnceState> => draft as Draft<ExactlyOnceState>
const applicationOf = (it: ConsumerView): ExactlyOnceApplication =>
  stateOf(it).applications[it.name] as ExactlyOnceApplication
const producerIn = (setup: ExactlyOnceSetup, it: ConsumerView): TxnProducer =>
  stateOf(it).producers[producerOf(setup, it.name)] as TxnProducer
const isStarted = ({ status }: TxnProducer): boolean => status !== "absent" && status !== "crashed"

/**
 * What the application does between two polls. `it` is the consumer of one instance, and `it.own.tasks[0]` is a
 * `process` task while the application has a polled record. The application's `transaction` for that record is null
 * before it begins, then `"open"`, and finally its result. The application's `metadata` is what `groupMetadata()`
 * returns.
 */
export function applicationActions(setup: ExactlyOnceSetup): readonly Action<GroupModelState>[] {
  const cites = ["offsets.application"]
  const hasInput = (it: ConsumerView): boolean =>
    it.own.tasks[0]?.does === "process" && applicationOf(it).transaction === null
  return [
    consumerAction(setup, "InitTransactions", {
      kind: "protocol",
      cites: ["transactions.init-producer-id"],
      guard: (it) => !isStarted(producerIn(setup, it)) && !stateOf(it).calls[producerCall(producerOf(setup, it.name))],
      effect: (it) => initialise(setup.transactions, draftOf(it), producerOf(setup, it.name)),
    }),
    consumerAction(setup, "ProcessAndCommit", {
      kind: "protocol",
      cites: [...cites, "offsets.in-transaction", "offsets.group-metadata"],
      guard: hasInput,
      effect: (it) => beginProcessing(setup, it, "commit"),
    }),
    consumerAction(setup, "ProcessAndAbort", {
      kind: "fault",
      spends: "applicationAborts",
      cites,
      guard: hasInput,
      effect: (it) => beginProcessing(setup, it, "abort"),
    }),
    consumerAction(setup, "EndProcessing", {
      kind: "protocol",
      cites: ["offsets.rewind"],
      guard: (it) => (applicationOf(it).transaction ?? "open") !== "open",
      effect: (it) => endProcessing(setup, it),
    }),
    consumerAction(setup, "StopApplication", {
      kind: "protocol",
      cites,
      guard: (it) => producerIn(setup, it).status === "failed",
      effect: (it) => endAbruptly(it, "failed"),
    }),
  ]
}

/** Without a listener, a fenced KIP-848 consumer needs no poll to lose its partitions (AbstractMembershipManager.transitionToFenced). */
export const rejoinInBackground = (setup: ExactlyOnceSetup, config: ExactlyOnceConfig): Action<GroupModelState> =>
  consumerAction(setup, "RejoinInBackground", {
    kind: "protocol",
    cites: ["offsets.fenced-rejoin"],
    guard({ name, own, settings }) {
      const isFenced = settings.protocol === "consumer" && own.phase === "unjoined" && !own.isOverdue
      return isFenced && own.tasks[0]?.does === "process" && !config.consumers[name]?.listener && !waitsForPoll(config)
    },
    effect(it) {
      releasePartitions(it, it.own.owned)
      protocolOf(it).rebalance(it)
    },
  })

/** The TxnOffsetCommit after an input (sendOffsetsToTransaction). */
function buildPendingCommit(setup: ExactlyOnceSetup, it: ConsumerView, input: Input): PendingCommit {
  const { memberId, generation } = applicationOf(it).metadata
  const offset = input.offset + 1
  const from = { memberId, generation, instanceId: it.settings.instanceId ?? null }
  const commit = {
    kind: "OffsetCommit",
    isTransactional: true,
    ...from,
    offsets: { [input.partition]: offset },
  } as const
  return { kind: "offset", offset, member: producerOf(setup, it.name), generation, groupId, commit }
}

function beginProcessing(setup: ExactlyOnceSetup, it: ConsumerProcess, result: TxnResult): void {
  const input = it.own.tasks[0] as Input
  const output = { kind: "record", value: 1, input: input.offset, source: input.partition } as const
  const writes = [
    { partition: outputLog, payload: output },
    { partition: offsetsLog, payload: { ...buildPendingCommit(setup, it, input), value: 2 } },
  ]
  Object.assign(applicationOf(it), { transaction: "open" })
  begin(setup.transactions, draftOf(it), producerOf(setup, it.name), writes, result)
}

/** An abort does not move the consumer back, so the application looks up the committed offset again. */
function endProcessing({ transactions }: ExactlyOnceSetup, it: ConsumerProcess): void {
  const [input, ...tasks] = it.own.tasks
  const hasAborted = applicationOf(it).transaction === "abort"
  if (hasAborted && transactions.rules.afterAbort === "rewinds") dropPositions(it, [(input as Input).partition])
  Object.assign(it.own, { tasks, isOverdue: false, uncommitted: [] })
  Object.assign(applicationOf(it), { transaction: null, hasAborted })
}

/** Call it after each step of a consumer. Its group metadata may have changed, or its process may have ended. */
export function followConsumer(setup: ExactlyOnceSetup, draft: Draft<ExactlyOnceState>, name: string): void {
  const { status, phase, received, memberId, epoch } = draft.consumers[name] as GroupConsumer
  const producer = producerOf(setup, name)
  // A classic consumer updates its metadata in the poll that applies the assignment (onJoinComplete).
  if (phase === "stable" && (received === null || setup.config.consumers[name]?.protocol === "consumer"))
    Object.assign(draft.applications[name]?.metadata ?? {}, { memberId, generation: epoch })
  if (status === "running" || status === "paused" || !isStarted(draft.producers[producer] as TxnProducer)) return
  crashProducer(draft, producer)
  draft.applications[name] = newApplication
}

type Condition = (setup: ExactlyOnceSetup, it: ConsumerView, partition: PartitionName) => boolean

/**
 * When the application holds its consumer back, by the consumer's action. It subscribes after `initTransactions()`. A
 * retry that the coordinator would refuse is no step, because otherwise the states would never end. A condition returns
 * true to disable its action. Broker 0 is the only group coordinator. The check before a poll is about the member and
 * the partition, so its offset 0 is only a placeholder.
 */
export const waitConditions: Readonly<Record<string, Condition>> = {
  Rebalance: (setup, it) => producerIn(setup, it).identity === null,
  FetchCommittedOffsets: (setup, it) =>
    previewDecisionAt(setup, it.state, 0, buildOffsetFetch(setup, it)).deferred.some(
      (one) => "to" in one && one.unstable?.length,
    ),
  PollRecord: (setup, it, partition) =>
    applicationOf(it).hasAborted &&
    (!isServing(setup, it.state, 0) ||
      checkPendingCommit(
        createShardView(setup, it.state, 0),
        buildPendingCommit(setup, it, { partition, offset: 0 }),
      ) !== null),
}

/** The fix of `background-rejoin`. */
const waitsForPoll = ({ group }: ExactlyOnceConfig): boolean => group.fencedRejoin === "inPoll"
