// What exercises the properties of transactions and of their consumer group.

import type { Sometimes } from "../../src/engine/index.ts"
import { isSubscribed } from "../../src/model/transactions/group/membership.ts"
import type { LeaderLog } from "../../src/model/transactions/logs.ts"
import { listWrites } from "../../src/model/transactions/partition/stable-offset.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"
import { byAction, inState } from "../define-situation.ts"
import { leaderLogs, listMarkers } from "./leaders.ts"

type State = TransactionalState

/** A situation in the log of some partition's leader. */
const inLog =
  (says: string, has: (log: LeaderLog) => boolean) =>
  (transactions: TransactionSetup): Sometimes<State> =>
    inState(says, (state) => transactions.partitions.some((one) => leaderLogs(transactions, state, one).some(has)))

export const transactionalWrite = inLog("a transaction that writes", ({ entries }) => listWrites(entries).length > 0)

export const transactionMarker = inLog("a transaction marker", ({ entries }) => listMarkers(entries).length > 0)

export const laterCoordinatorMarker = inLog("a transaction marker of a second coordinator", ({ entries }) =>
  listMarkers(entries).some(({ coordinatorEpoch }) => coordinatorEpoch > 0),
)

export const offsetCommit = inLog("an offset commit", ({ entries }) =>
  entries.some((entry) => entry?.content?.kind === "offset"),
)

export const successfulCommit = inState<State>("a transaction whose commit succeeds", ({ history }) =>
  Object.values(history.begun).some(({ called, hasSucceeded }) => called === "commit" && hasSucceeded),
)

export const transactionalProducer = inState<State>("a transactional producer that has started", ({ producers }) =>
  Object.values(producers).some(({ status }) => status !== "absent"),
)

export const secondProducer = inState<State>(
  "two transactional producers with a producer id",
  ({ history }) => Object.values(history.identities).filter((identities) => identities.length > 0).length > 1,
)

export const successor = inState<State>("a second producer of one transactional id", ({ history }) =>
  Object.values(history.initialised).some((producers) => producers.length > 1),
)

export const rebalance = byAction("a rebalance that moves the input partition", ["MoveInputPartition", "ReplaceOwner"])

export const acknowledgedOffset = inState<State>("an acknowledged offset commit", ({ history }) =>
  Boolean(history.group.acknowledged),
)

export const runningApplication = ({ members }: TransactionSetup): Sometimes<State> =>
  inState("a running instance of the application", (state) => members.some((member) => isSubscribed(state, member)))
