import type { Action } from "../../../engine/model.ts"
import type { TransactionalState } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { applicationActions } from "./application.ts"
import { groupCoordinatorActions } from "./coordinator.ts"
import { deposedCoordinatorActions } from "./coordinator.variants.ts"
import { membershipActions } from "./membership.ts"

/** All that the consumer group, its coordinator and its application do. Nothing without an application. */
export const groupActions = (transactions: TransactionSetup): readonly Action<TransactionalState>[] =>
  transactions.members.length === 0
    ? []
    : [
        ...membershipActions(transactions),
        ...groupCoordinatorActions(transactions),
        ...applicationActions(transactions),
        ...(transactions.rules.waitingCommits === "refused" ? [] : deposedCoordinatorActions(transactions)),
      ]
