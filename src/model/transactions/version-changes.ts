import { type Action, action } from "../../engine/model.ts"
import type { BrokerId } from "../broker/ids.ts"
import { withFollowUpSteps } from "../budgets.ts"
import { isInFlight } from "./calls.ts"
import { isRunning } from "./producer/actions.ts"
import { includePartition } from "./producer/responses.ts"
import type { ProducerNumber } from "./requests.ts"
import type { TransactionalState, TransactionalView, TransactionVersion } from "./state.ts"
import { producerCall, type TransactionSetup } from "./transactions.ts"
import {
  findCommonProtocol,
  protocolInUse,
  switchProtocol,
  transactionVersions,
  updateCoordinator,
  updateProducer,
  versionAt,
} from "./versions.ts"

interface Choice {
  readonly producer: ProducerNumber
}

/**
 * An administrator changes `transaction.version`, and coordinators and producers each learn of it in their own time.
 * `versions.finalized` is the cluster's level. A producer first hears of the protocol for that level (`offered`), and
 * begins to use it only at its start or when its application calls commit or abort.
 */
export function versionChangeActions(transactions: TransactionSetup): readonly Action<TransactionalState>[] {
  const { rules, logs, budgets } = transactions
  if (budgets.transactionVersionChanges === undefined) return []
  const each = transactions.producers.map((producer) => ({ producer }))
  return withFollowUpSteps(budgets, [
    action<TransactionalState, { readonly version: TransactionVersion }>("ChangeTransactionVersion", {
      kind: "workload",
      spends: "transactionVersionChanges",
      cites: ["transactions.version-change"],
      choices: transactionVersions.map((version) => ({ version })),
      guard: (state, { version }) => version !== state.versions.finalized && rules.versionFeature === "changeable",
      effect(draft, { version }) {
        draft.versions.finalized = version
      },
    }),
    action<TransactionalState, { readonly broker: BrokerId }>("ApplyTransactionVersion", {
      kind: "protocol",
      cites: ["transactions.version-change", "transactions.record-at-version-zero"],
      choices: logs.brokers.map((broker) => ({ broker })),
      guard: (state, { broker }) =>
        versionAt(state, broker) !== state.versions.finalized && !!state.coordinators[broker],
      effect: (draft, { broker }) => updateCoordinator(draft, broker),
    }),
    action<TransactionalState, Choice>("LearnTransactionVersion", {
      kind: "protocol",
      cites: ["transactions.protocol-switch"],
      choices: each,
      guard: (state, { producer }) =>
        state.versions.offered[producer] !== findCommonProtocol(transactions, state, producer) &&
        isRunning(state, producer),
      effect: (draft, { producer }) => updateProducer(transactions, draft, producer),
    }),
    // `send` does not wait, so this is what applications usually do. It is a step only where it changes the protocol.
    action<TransactionalState, Choice>("CommitBeforeFlush", {
      kind: "protocol",
      cites: ["transactions.protocol-switch"],
      choices: each,
      guard: (state, { producer }) =>
        state.versions.offered[producer] !== protocolInUse(state, producer) &&
        mayCommitBeforeFlush(state, producer) &&
        rules.protocolSwitch === "atCall",
      effect(draft, { producer }) {
        const own = draft.producers[producer]
        const request = draft.calls[producerCall(producer)]?.request
        if (!own?.transaction) return
        const protocol = protocolInUse(draft, producer)
        // Requests to the coordinator keep this protocol, whereas the unsent records get the new one.
        own.transaction.committedWith = protocol
        // With KIP-890, `send` has already counted each partition as added.
        if (protocol === "KIP-890") for (const { partition } of own.transaction.writes) includePartition(own, partition)
        switchProtocol(draft, producer)
        if (request?.kind === "Produce") request.protocol = protocolInUse(draft, producer)
      },
    }),
  ])
}

/** The call that sends offsets blocks, so only records can be left. A request that has arrived keeps its protocol. */
function mayCommitBeforeFlush(state: TransactionalView, producer: ProducerNumber): boolean {
  const transaction = state.producers[producer]?.transaction
  if (transaction?.result !== "commit" || transaction.committedWith !== undefined) return false
  const { writes } = transaction
  return (
    writes.length > 0 &&
    writes.every(({ payload }) => payload.kind === "record") &&
    isInFlight(state.calls[producerCall(producer)])
  )
}
