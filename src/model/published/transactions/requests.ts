import type { Action } from "../../../engine/model.ts"
import type { TxnConfig } from "./config.ts"
import { append } from "./log.ts"
import { defineReceiveAction, send } from "./messages.ts"
import {
  brokerIn,
  type TxnSpecBroker,
  type TxnSpecCode,
  type TxnSpecMessage,
  type TxnSpecMetadata,
  type TxnState,
} from "./state.ts"

/** The states from which a transaction may change to Empty. */
const beforeEmpty: readonly TxnSpecMetadata["state"][] = ["Empty", "CompleteAbort"]

/**
 * A broker rejects a request at once, or appends a change to its log and responds when that is committed. The broker
 * `own` coordinates the only transactional id if it believes that it is the `leader`. Its `txn` is the committed state
 * of that id, and its `transition` is a change that is not committed yet. `pidSource` is the last producer id that was
 * given out.
 */
export const requestActions = (config: TxnConfig): readonly Action<TxnState>[] => [
  defineReceiveAction(config, "InitPidRequest", {
    cites: ["published.transactions-init-pid", "published.transactions-fencing"],
    effect(draft, { client, broker }) {
      const response = { type: "InitPidResponse", client, broker } as const
      const own = brokerIn(draft, broker)
      if (own.leader !== broker) return send(draft, { ...response, code: "NotCoordinator" })
      own.txn ??= { state: "Empty", pid: draft.pidSource + 1, epoch: -1, lastEpoch: -1 }
      const { state, pid, epoch } = own.txn
      draft.pidSource = pid
      const isAborting = state === "PrepareAbort" && config.preparedAbort === "awaited"
      if (isAborting || own.transition !== null) return send(draft, { ...response, code: "ConcurrentTransactions" })
      // The old producer's transaction is aborted with a higher epoch, which fences it. The new producer must retry.
      if (state === "Ongoing") {
        const abort = { state: "PrepareAbort", pid, epoch: epoch + 1, lastEpoch: -1 } as const
        return append(own, abort, { ...response, code: "ConcurrentTransactions" })
      }
      if (!beforeEmpty.includes(state)) return send(draft, { ...response, code: "InvalidTransition" })
      const next = config.producerEpoch === "raised" ? epoch + 1 : Math.max(epoch, 0)
      append(own, { state: "Empty", pid, epoch: next, lastEpoch: epoch }, { ...response, code: "OK", pid, epoch: next })
    },
  }),
  defineReceiveAction(config, "AddPartitionsToTxnRequest", {
    cites: ["published.transactions-add-partitions"],
    effect(draft, request) {
      const { client, broker } = request
      const own = brokerIn(draft, broker)
      const response = {
        type: "AddPartitionsToTxnResponse",
        client,
        broker,
        code: validateAddPartitions(own, request),
      } as const
      if (response.code === "OK") append(own, { ...(own.txn as TxnSpecMetadata), state: "Ongoing" }, response)
      else send(draft, response)
    },
  }),
]

function validateAddPartitions(
  { leader, txn, transition }: TxnSpecBroker,
  { broker, pid, epoch }: TxnSpecMessage,
): TxnSpecCode {
  if (leader !== broker) return "NotCoordinator"
  if (txn === null || txn.pid !== pid) return "InvalidProducerIdMapping"
  if (txn.epoch !== epoch) return "ProducerFenced"
  return transition !== null || txn.state === "PrepareAbort" ? "ConcurrentTransactions" : "OK"
}
