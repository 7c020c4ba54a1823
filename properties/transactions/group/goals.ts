import { sameData } from "../../../src/engine/data.ts"
import { type Property, sometimes } from "../../../src/engine/index.ts"
import { offsetsLog } from "../../../src/model/transactions/entries.ts"
import { committedOffset } from "../../../src/model/transactions/offsets/offsets-log.ts"
import type { TransactionalState } from "../../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../../src/model/transactions/transactions.ts"
import { latestLog } from "../leaders.ts"
import { findRepeatedInput, findSkippedByGroup, findSkippedInput, offsetInForce } from "./inputs.ts"
import { listReaders } from "./offsets.ts"

/** The first goal shows that the application works. The others show what Kafka does not guarantee. */
export function groupGoals(transactions: TransactionSetup): readonly Property<TransactionalState>[] {
  const { rules, members } = transactions
  const inForce = (state: TransactionalState): number | undefined => {
    const log = latestLog(transactions, state, offsetsLog)
    return log === null ? undefined : offsetInForce(log)
  }
  return [
    sometimes<TransactionalState>({
      name: "an-offset-is-committed",
      says: "A consumer group commits an offset",
      cites: ["offsets.application"],
      reached: (_before, after) => inForce(after) !== undefined,
    }),
    sometimes<TransactionalState>({
      name: "an-abort-skips-an-input",
      says: "An application keeps reading after an abort, and its next commit skips the input",
      cites: ["offsets.rewind"],
      reached: (_before, after) =>
        rules.application === "exactly-once" && findSkippedByGroup(transactions, after) !== null,
    }),
    sometimes<TransactionalState>({
      name: "two-members-read",
      says: "Two members of a group read the same partition at the same time",
      cites: ["offsets.lost-partition"],
      reached: (_before, after) => listReaders(transactions, after).length > 1,
    }),
    sometimes<TransactionalState>({
      name: "an-input-is-processed-again",
      says: "An application without transactions processes an input a second time",
      cites: ["offsets.start"],
      reached: (_before, after) =>
        rules.application !== "exactly-once" && findRepeatedInput(transactions, after) !== undefined,
    }),
    sometimes<TransactionalState>({
      name: "a-committed-offset-falls",
      says: "A late commit lowers the committed offset of a group",
      cites: ["offsets.commit"],
      reached(before, after) {
        const offset = inForce(after)
        return (
          offset !== undefined && offset < (inForce(before) ?? 0) && hasSameCoordinator(transactions, before, after)
        )
      },
    }),
    sometimes<TransactionalState>({
      name: "a-failed-offset-commit-takes-effect",
      says: "An offset commit returns an error, but takes effect",
      cites: ["offsets.coordinator"],
      reached(_before, after) {
        const { failed } = after.history.group
        const log = failed && latestLog(transactions, after, offsetsLog)
        return !!log && sameData(committedOffset(log.entries.slice(0, log.highWatermark)), failed)
      },
    }),
    sometimes<TransactionalState>({
      name: "a-reset-skips-an-input",
      says: "A group without a committed offset skips unprocessed inputs",
      cites: ["offsets.start"],
      reached: (_before, after) =>
        rules.offsetReset === "latest" &&
        members.some(
          (member) => findSkippedInput(transactions, after, after.members[member]?.position ?? 0) !== undefined,
        ),
    }),
  ]
}

/** The high watermark of a new coordinator may lag, which lowers no offset. */
function hasSameCoordinator(
  transactions: TransactionSetup,
  before: TransactionalState,
  after: TransactionalState,
): boolean {
  const [earlier, later] = [before, after].map((state) => latestLog(transactions, state, offsetsLog))
  return earlier?.leaderEpoch === later?.leaderEpoch
}
