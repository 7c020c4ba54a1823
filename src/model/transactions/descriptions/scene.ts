import type { Step } from "../../../engine/index.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { Content } from "../entries.ts"
import type { Call, CallName, Transactional } from "../state.ts"
import type { Transactions } from "../transactions.ts"
import { contentsOf } from "./names.ts"

/** One step, as the parts of the timeline see it. */
export interface Scene {
  readonly transactions: Transactions
  readonly before: Transactional
  readonly after: Transactional
  readonly action: string
  readonly choice: Readonly<Record<string, unknown>>
  /** The call that the choice names, as it was before the step, and its name. */
  readonly call: Call | null
  readonly name: CallName
  /** The broker that acts. */
  readonly broker: BrokerId
}

export function sceneOf(transactions: Transactions, before: Transactional, after: Transactional, step: Step): Scene {
  const choice = (step.choice ?? {}) as Scene["choice"]
  const name = String(choice.call)
  const call = before.calls[name] ?? null
  const broker = Number(choice.broker ?? call?.atLeader?.broker ?? 0)
  return { transactions, before, after, action: step.action, choice, call, name, broker }
}

/** The entry that the broker has appended to a partition in this step. */
export function appendedTo(
  { transactions, before, after, broker }: Scene,
  partition: PartitionName,
): Content | undefined {
  const [old, now] = [before, after].map((state) => transactions.logs.leader(state, broker, partition))
  return old && old.leaderEpoch === now?.leaderEpoch ? contentsOf(now, old.entries.length)[0] : undefined
}

/** Whether a producer has got an error in this step. */
export const getsError = ({ before, after }: Scene, producer: number): boolean =>
  before.history.producerErrors[producer] !== after.history.producerErrors[producer] ||
  (before.producers[producer]?.status !== "failed" && after.producers[producer]?.status === "failed")
