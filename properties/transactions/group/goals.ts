import { sameData } from "../../../src/engine/data.ts"
import { type Property, sometimes } from "../../../src/engine/index.ts"
import { offsetsLog } from "../../../src/model/transactions/entries.ts"
import { committedOffset } from "../../../src/model/transactions/group/offsets-log.ts"
import type { Transactional } from "../../../src/model/transactions/state.ts"
import type { Transactions } from "../../../src/model/transactions/transactions.ts"
import { latestLog } from "../leaders.ts"
import { offsetInForce, repeatedInput, skippedBelow, skippedByGroup } from "./inputs.ts"
import { readersIn } from "./offsets.ts"

/** The first goal shows that the application works. The others show what Kafka does not guarantee. */
export function groupGoals(transactions: Transactions): readonly Property<Transactional>[] {
  const { rules, members } = transactions
  const inForce = (state: Transactional): number | undefined => {
    const log = latestLog(transactions, state, offsetsLog)
    return log === null ? undefined : offsetInForce(log)
  }
  return [
    sometimes<Transactional>({
      name: "an-offset-is-committed",
      says: "A consumer group commits an offset",
      cites: ["offsets.application"],
      reached: (_before, after) => inForce(after) !== undefined,
    }),
    sometimes<Transactional>({
      name: "an-abort-skips-an-input",
      says: "An application keeps reading after an abort, and its next commit skips the input",
      cites: ["offsets.rewind"],
      reached: (_before, after) => rules.application === "exactly-once" && skippedByGroup(transactions, after) !== null,
    }),
    sometimes<Transactional>({
      name: "two-members-read",
      says: "Two members of a group read the same partition at the same time",
      cites: ["offsets.lost-partition"],
      reached: (_before, after) => readersIn(transactions, after).length > 1,
    }),
    sometimes<Transactional>({
      name: "an-input-is-processed-again",
      says: "An application without transactions processes an input a second time",
      cites: ["offsets.start"],
      reached: (_before, after) =>
        rules.application !== "exactly-once" && repeatedInput(transactions, after) !== undefined,
    }),
    sometimes<Transactional>({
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
    sometimes<Transactional>({
      name: "a-failed-offset-commit-takes-effect",
      says: "An offset commit returns an error, but takes effect",
      cites: ["offsets.coordinator"],
      reached(_before, after) {
        const { failed } = after.history.group
        const log = failed && latestLog(transactions, after, offsetsLog)
        return !!log && sameData(committedOffset(log.entries.slice(0, log.highWatermark)), failed)
      },
    }),
    sometimes<Transactional>({
      name: "a-reset-skips-an-input",
      says: "A group without a committed offset skips unprocessed inputs",
      cites: ["offsets.start"],
      reached: (_before, after) =>
        rules.offsetReset === "latest" &&
        members.some((member) => skippedBelow(transactions, after, after.members[member]?.position ?? 0) !== undefined),
    }),
  ]
}

/** The high watermark of a new coordinator may lag, which lowers no offset. */
function hasSameCoordinator(transactions: Transactions, before: Transactional, after: Transactional): boolean {
  const [earlier, later] = [before, after].map((state) => latestLog(transactions, state, offsetsLog))
  return earlier?.leaderEpoch === later?.leaderEpoch
}
