import { afterHealing, always, type Property, type Sometimes } from "../../../src/engine/index.ts"
import { offsetsLog } from "../../../src/model/transactions/entries.ts"
import { isSubscribed } from "../../../src/model/transactions/group/membership.ts"
import type { LeaderLog } from "../../../src/model/transactions/logs.ts"
import { committedOffset } from "../../../src/model/transactions/offsets/offsets-log.ts"
import { visibleWrites } from "../../../src/model/transactions/partition/stable-offset.ts"
import type { TransactionalState } from "../../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../../src/model/transactions/transactions.ts"
import { upTo } from "../../../src/model/up-to.ts"
import { inStep } from "../../define-situation.ts"
import { leaderLogs } from "../leaders.ts"
import { isAvailable, isBlocked, isWritable } from "../outages.ts"
import { listAborted } from "../outcomes.ts"
import { offsetCommit } from "../situations.ts"

const inputsBelow = (offset: number): readonly number[] => upTo(offset).map((number) => number - 1)

/** How many outputs of an input consumers can read. Without transactions: how often it has been processed. */
function countProcessed(transactions: TransactionSetup, state: TransactionalState, input: number): number {
  const { rules, dataPartitions } = transactions
  if (rules.application !== "exactly-once") return state.history.group.processed[input] ?? 0
  const outputsIn = (log: LeaderLog): number =>
    visibleWrites(rules, log).filter(({ written }) => written.kind === "record" && written.input === input).length
  return Math.max(0, ...leaderLogs(transactions, state, dataPartitions[0] ?? "").map(outputsIn))
}

/** How often the application has begun to process an input. Unlike its outputs, this does not vanish while a partition has no leader. */
const countAttempts = ({ history: { group, begun } }: TransactionalState): number =>
  Object.values(group.processed).reduce((sum, times) => sum + times, 0) +
  Object.values(begun).filter(({ writes }) =>
    writes.some(({ payload }) => payload.kind === "record" && payload.input !== undefined),
  ).length

/** An input that was processed before a run began does not count, because no fault of the run can have interrupted that. */
const processedInput = inStep<TransactionalState>(
  "an application that processes an input",
  (before, after) => countAttempts(after) > countAttempts(before),
)

/** With auto.offset.reset=latest, the application starts after the last input, and so has none to process. */
const skipsInputs = ({ offsetReset }: TransactionSetup["rules"]): boolean => offsetReset === "latest"

const waitingInput = ({ members, rules }: TransactionSetup): Sometimes<TransactionalState> =>
  inStep(
    `a running application with an input to process${skipsInputs(rules) ? ", which needs auto.offset.reset=earliest" : ""}`,
    (before, after) =>
      !skipsInputs(rules) &&
      members.some((member) => isSubscribed(after, member)) &&
      inputsBelow(rules.inputs).some((input) => !isDone(before, input, [])),
  )

export const findRepeatedInput = (transactions: TransactionSetup, state: TransactionalState): number | undefined =>
  inputsBelow(transactions.rules.inputs).find((input) => countProcessed(transactions, state, input) > 1)

/** Whether the application has done its part for an input. A commit counts while its markers are in flight, but not once it is aborted. */
const isDone = ({ history }: TransactionalState, input: number, aborted: readonly number[]): boolean =>
  input in history.group.processed ||
  Object.entries(history.begun).some(
    ([number, { called, writes }]) =>
      called === "commit" &&
      !aborted.includes(Number(number)) &&
      writes.some(({ payload }) => payload.kind === "record" && payload.input === input),
  )

/** The first input below an offset that the application has not processed. */
export function findSkippedInput(
  transactions: TransactionSetup,
  state: TransactionalState,
  offset: number,
): number | undefined {
  const aborted = offset > 0 ? listAborted(transactions, state, offsetsLog) : []
  return inputsBelow(offset).find((input) => !isDone(state, input, aborted))
}

/** The offset that is in force by the committed part of a coordinator's log. */
export const offsetInForce = ({ entries, highWatermark }: LeaderLog): number | undefined =>
  committedOffset(entries.slice(0, highWatermark))?.offset

export function findSkippedByGroup(
  transactions: TransactionSetup,
  state: TransactionalState,
): { readonly input: number; readonly offset: number } | null {
  for (const log of leaderLogs(transactions, state, offsetsLog)) {
    const offset = offsetInForce(log) ?? 0
    const input = findSkippedInput(transactions, state, offset)
    if (input !== undefined) return { input, offset }
  }
  return null
}

export const groupsSkipNothing = (transactions: TransactionSetup): Property<TransactionalState> =>
  always<TransactionalState>({
    name: "groups-skip-nothing",
    exercisedBy: offsetCommit(transactions),
    says: "The application has processed every input below the committed offset of its group",
    cites: ["offsets.start", "offsets.auto-commit", "offsets.rewind"],
    broken: (state) => findSkippedByGroup(transactions, state),
  })

export const processedOnce = (transactions: TransactionSetup): Property<TransactionalState> =>
  always<TransactionalState>({
    name: "processed-once",
    exercisedBy: processedInput,
    says: "Consumers can read at most one output for each input",
    cites: ["offsets.in-transaction", "offsets.member-check", "offsets.stable-fetch"],
    broken(state) {
      const input = findRepeatedInput(transactions, state)
      return input === undefined ? null : { input, times: countProcessed(transactions, state, input) }
    },
  })

/** Whether an instance of the application runs, and the partitions that it needs are available. */
export function groupCanWork(transactions: TransactionSetup, state: TransactionalState): boolean {
  const { members, rules, dataPartitions } = transactions
  if (!members.some((member) => isSubscribed(state, member))) return false
  if (members.some((member) => isBlocked(transactions, state, member))) return false
  return rules.application === "exactly-once"
    ? [offsetsLog, dataPartitions[0] ?? ""].every((partition) => isAvailable(transactions, state, partition))
    : isWritable(transactions, state, offsetsLog)
}

export const everyInputIsProcessed = (transactions: TransactionSetup): Property<TransactionalState> =>
  afterHealing<TransactionalState>({
    name: "every-input-is-processed",
    exercisedBy: waitingInput(transactions),
    says: "Once faults stop, every input has its output, if an application instance still runs",
    cites: ["offsets.application", "offsets.rewind", "offsets.lost-partition"],
    broken(state) {
      if (skipsInputs(transactions.rules) || !groupCanWork(transactions, state)) return null
      const input = inputsBelow(transactions.rules.inputs).find((one) => countProcessed(transactions, state, one) === 0)
      return input === undefined ? null : { input }
    },
  })
