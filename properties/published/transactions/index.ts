import { alwaysForEach, type Property } from "../../../src/engine/index.ts"
import { brokerIn, clientIn, idsOf, type TxnState } from "../../../src/model/published/transactions/index.ts"
import { byAction, inState } from "../../define-situation.ts"
import { type IdPair, unorderedPairs } from "../pairs.ts"

/** The invariants of the published specification of transactions, with its names and in its order. */
export const publishedTxnProperties: readonly Property<TxnState>[] = [
  alwaysForEach<TxnState, number>({
    name: "NoBadStateResponse",
    exercisedBy: byAction("a coordinator that handles InitProducerId", ["ReceiveInitPidRequest"]),
    says: "No InitProducerId request fails because the coordinator attempts an invalid transition",
    cites: ["published.transactions-no-bad-state-response"],
    each: ({ clients }) => idsOf(clients),
    broken: ({ messages }, client) => (messages[client]?.code === "InvalidTransition" ? { client } : null),
  }),
  alwaysForEach<TxnState, IdPair>({
    name: "ClientsHaveDifferentProducerEpochs",
    exercisedBy: inState<TxnState>(
      "two clients with a producer id",
      ({ clients }) => Object.values(clients).filter(({ pid }) => pid !== -1).length > 1,
    ),
    says: "Two clients never have the same producer id with the same epoch",
    cites: ["published.transactions-different-producer-epochs"],
    each: ({ clients }) => unorderedPairs(idsOf(clients)),
    broken(state, { one, other }) {
      const { pid, epoch } = clientIn(state, one)
      const second = clientIn(state, other)
      return pid !== -1 && pid === second.pid && epoch === second.epoch ? { clients: [one, other], pid, epoch } : null
    },
  }),
  alwaysForEach<TxnState, IdPair>({
    name: "TCsHaveDifferentEpochs",
    exercisedBy: byAction("a second coordinator", ["ElectLeader"]),
    says: "Two brokers never act as the coordinator in the same epoch",
    cites: ["published.transactions-different-coordinator-epochs"],
    each: ({ brokers }) => unorderedPairs(idsOf(brokers)),
    broken(state, { one, other }) {
      const { leader, epoch } = brokerIn(state, one)
      const second = brokerIn(state, other)
      return leader === one && second.leader === other && epoch === second.epoch
        ? { brokers: [one, other], epoch }
        : null
    },
  }),
]
