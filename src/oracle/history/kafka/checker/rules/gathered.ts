import type { Consumers } from "../consumers.ts"
import type { Offsets } from "../groups.ts"
import type { Cluster } from "../partition.ts"
import type { Transactions } from "../transactions.ts"

/** All that the lines have shown. */
export interface Gathered {
  readonly cluster: Cluster
  readonly transactions: Transactions
  readonly consumers: Consumers
  readonly offsets: readonly Offsets[]
  /** Whether the history has its end. Without that, nothing is blamed for being absent. */
  readonly isWhole: boolean
  /** Throws `ReadingStopped` if time is up. What was blamed until then stays true. */
  checkTime(): void
}
