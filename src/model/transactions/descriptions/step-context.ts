import type { Step } from "../../../engine/index.ts"
import { noBroker } from "../../broker/ids.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { TxnLogContent } from "../entries.ts"
import type { CallName, TransactionalState, TxnCall } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { contentsOf, toShownBroker } from "./names.ts"

/** One step, as the parts of the timeline see it. */
export interface TxnStepContext {
  readonly transactions: TransactionSetup
  readonly before: TransactionalState
  readonly after: TransactionalState
  readonly action: string
  readonly choice: Readonly<Record<string, unknown>>
  /** The call that the choice names, as it was before the step, and its name. */
  readonly call: TxnCall | null
  readonly name: CallName
  /** The broker that acts. */
  readonly broker: BrokerId
  /** That broker as the timeline names it: `noBroker` if the model hides its brokers. */
  readonly shown: BrokerId
}

export function createStepContext(
  transactions: TransactionSetup,
  before: TransactionalState,
  after: TransactionalState,
  step: Step,
): TxnStepContext {
  const choice = (step.choice ?? {}) as TxnStepContext["choice"]
  const name = String(choice.call)
  const call = before.calls[name] ?? null
  const broker = Number(choice.broker ?? call?.atLeader?.broker ?? (transactions.logs.hidesBrokers ? 0 : noBroker))
  const shown = toShownBroker(transactions, broker)
  return { transactions, before, after, action: step.action, choice, call, name, broker, shown }
}

/** The entry that the broker has appended to a partition in this step. */
export function findAppended(
  { transactions, before, after, broker }: TxnStepContext,
  partition: PartitionName,
): TxnLogContent | undefined {
  const [old, now] = [before, after].map((state) => transactions.logs.leader(state, broker, partition))
  return old && old.leaderEpoch === now?.leaderEpoch ? contentsOf(now, old.entries.length)[0] : undefined
}

/** Whether a producer has got an error in this step. */
export const getsError = ({ before, after }: TxnStepContext, producer: number): boolean =>
  before.history.producerErrors[producer] !== after.history.producerErrors[producer] ||
  (before.producers[producer]?.status !== "failed" && after.producers[producer]?.status === "failed")
