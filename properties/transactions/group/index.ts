import type { Property } from "../../../src/engine/index.ts"
import type { TransactionalState } from "../../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../../src/model/transactions/transactions.ts"
import { groupGoals } from "./goals.ts"
import { everyInputIsProcessed, groupsSkipNothing, processedOnce } from "./inputs.ts"
import { acknowledgedOffsetsSurvive, groupsGoOn, removedMembersCommitNothing } from "./offsets.ts"

/** The properties and goals of the consumer group and its application. */
export const groupProperties = (transactions: TransactionSetup): readonly Property<TransactionalState>[] => [
  removedMembersCommitNothing(transactions),
  acknowledgedOffsetsSurvive(transactions),
  groupsSkipNothing(transactions),
  processedOnce(transactions),
  everyInputIsProcessed(transactions),
  groupsGoOn(transactions),
  ...groupGoals(transactions),
]
