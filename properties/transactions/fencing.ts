import { sameData } from "../../src/engine/data.ts"
import { always, alwaysForEach, type Property, type Where } from "../../src/engine/index.ts"
import { transactionLog } from "../../src/model/transactions/entries.ts"
import type { FencedWrite } from "../../src/model/transactions/history.ts"
import type { ProducerNumber } from "../../src/model/transactions/requests.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"
import { hasCause } from "./error-causes.ts"
import { leaderLogs } from "./leaders.ts"
import { secondProducer, successor, transactionalProducer } from "./situations.ts"

/** The first of these writes that is committed. A deposed coordinator may accept a request, but it cannot commit the write. */
function findCommittedWrite(
  transactions: TransactionSetup,
  state: TransactionalState,
  writes: readonly FencedWrite[],
): Where | null {
  const found = writes.find(({ offset, leaderEpoch }) =>
    leaderLogs(transactions, state, transactionLog).some(
      ({ entries, highWatermark }) => offset < highWatermark && entries[offset]?.epoch === leaderEpoch,
    ),
  )
  return found ? { producer: found.producer, request: found.request, status: found.status } : null
}

export const successorsFence = (transactions: TransactionSetup): Property<TransactionalState> =>
  always<TransactionalState>({
    name: "successors-fence",
    exercisedBy: successor,
    says: "Once a later producer of a transactional id is initialised, the coordinator accepts no commit of an earlier one",
    cites: ["transactions.init-producer-id", "transactions.end-txn"],
    broken(state) {
      const commits = state.history.fencedWrites.filter(({ status }) => status === "PrepareCommit")
      return findCommittedWrite(transactions, state, commits)
    },
  })

export const theFencedDoNoHarm = (transactions: TransactionSetup): Property<TransactionalState> =>
  always<TransactionalState>({
    name: "the-fenced-do-no-harm",
    exercisedBy: successor,
    says: "Once a later producer of a transactional id is initialised, no request of an earlier one changes the state of that id",
    cites: ["transactions.init-producer-id", "transactions.add-partitions", "transactions.end-txn"],
    broken: (state) => findCommittedWrite(transactions, state, state.history.fencedWrites),
  })

export const oneInstancePerEpoch = ({ producers }: TransactionSetup): Property<TransactionalState> =>
  always<TransactionalState>({
    name: "one-instance-per-epoch",
    exercisedBy: secondProducer,
    says: "No two producers are given the same producer id and epoch",
    cites: ["transactions.init-producer-id", "transactions.end-txn"],
    broken({ history: { identities } }) {
      for (const producer of producers)
        for (const identity of identities[producer] ?? []) {
          const other = producers.find(
            (one) => one > producer && identities[one]?.some((its) => sameData(its, identity)),
          )
          if (other !== undefined) return { producers: [producer, other], ...identity }
        }
      return null
    },
  })

export const producersFailForAReason = (transactions: TransactionSetup): Property<TransactionalState> =>
  alwaysForEach<TransactionalState, ProducerNumber>({
    name: "producers-fail-for-a-reason",
    exercisedBy: transactionalProducer,
    says: "A producer gets an error only after a fault or if another producer has its transactional id, and leaders reject a stale epoch as INVALID_PRODUCER_EPOCH. A failed send alone causes no fatal error or sequence gap",
    cites: ["transactions.verification-guard", "transactions.end-txn"],
    each: () => transactions.producers,
    broken(state, producer) {
      const { misled, producerErrors } = state.history
      if (misled?.producer === producer) return { what: "wrong reason", ...misled }
      const error = producerErrors[producer]
      return error === undefined || hasCause(transactions, state, producer, error) ? null : { producer, error }
    },
  })
