import type { PropertyMutant } from "./mutant.ts"

const system = "kafka/published/transactions"

/** A mutant for each property of the published specification of transactions. */
export const publishedTxnMutants: readonly PropertyMutant[] = [
  {
    property: "NoBadStateResponse",
    system,
    wrong: "a new coordinator serves a new producer before it has completed a prepared abort",
    config: { brokers: 2, clients: 2, maxElections: 1 },
    set: { preparedAbort: "ignored" },
  },
  {
    property: "ClientsHaveDifferentProducerEpochs",
    system,
    wrong: "a new producer gets the epoch of the one before it",
    config: { brokers: 1, clients: 2, maxElections: 0 },
    set: { producerEpoch: "reused" },
  },
  {
    property: "TCsHaveDifferentEpochs",
    system,
    wrong: "an election does not raise the epoch of the coordinator",
    config: { brokers: 2, clients: 1, maxElections: 1 },
    set: { coordinatorEpoch: "reused" },
  },
]
