import type { Property } from "../../src/engine/index.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"
import {
  decisionsStand,
  noIllegalTransition,
  openTransactionsAreListed,
  replacedCoordinatorsAreFenced,
} from "./coordinator.ts"
import { oneInstancePerEpoch, producersFailForAReason, successorsFence, theFencedDoNoHarm } from "./fencing.ts"
import { transactionGoals } from "./goals.ts"
import { groupProperties } from "./group/index.ts"
import { allowedOutcomes } from "./not-guaranteed.ts"
import { commitsBecomeVisible, commitsSurvive, oneOutcome, onlyCommittedIsVisible } from "./outcomes.ts"
import { stableReads } from "./stable-reads.ts"
import { transactionsEnd } from "./transactions-end.ts"

/** The properties and goals of transactions, whatever keeps the logs. */
export const transactionProperties = (transactions: TransactionSetup): readonly Property<TransactionalState>[] => [
  oneOutcome(transactions),
  onlyCommittedIsVisible(transactions),
  commitsSurvive(transactions),
  decisionsStand(transactions),
  openTransactionsAreListed(transactions),
  replacedCoordinatorsAreFenced(transactions),
  successorsFence(transactions),
  oneInstancePerEpoch(transactions),
  theFencedDoNoHarm(transactions),
  stableReads(transactions),
  noIllegalTransition,
  producersFailForAReason(transactions),
  transactionsEnd(transactions),
  commitsBecomeVisible(transactions),
  ...transactionGoals(transactions),
  ...allowedOutcomes(transactions),
  ...groupProperties(transactions),
]
