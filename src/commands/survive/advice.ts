import { type Change, changesOf } from "./changes.ts"
import type { Failure } from "./failures.ts"
import { type Kind, kindsOf, namesOf } from "./kinds.ts"
import type { Layout } from "./layout.ts"
import { losesRecords } from "./losses.ts"
import { failuresOf, type Outcome, type Row, rowOf } from "./rows.ts"

/** From what matters most to what matters least. */
const parts = ["keepsRecords", "writes", "reads", "groups", "transactions", "newTopics"] as const

export type Part = (typeof parts)[number]

/** A table cell that the suggested change affects. */
export interface Difference {
  /** The row, such as `1 broker`. */
  readonly fails: string
  readonly what: Part
}

/** A configuration change that makes the cluster survive more failures. */
export interface Advice {
  readonly change: string
  /** The topics for which the change was checked. Empty if it concerns new topics with the broker defaults. */
  readonly topics: readonly string[]
  /** What keeps working only with the change. */
  readonly gains: readonly Difference[]
  /** What stops working only with the change. */
  readonly costs: readonly Difference[]
  /** True if the change prevents data loss from broker failures and restarts. */
  readonly keepsRecords: boolean
}

const kindOf = ({ topics }: Layout): Kind => kindsOf(topics)[0] as Kind

/**
 * The smallest change that repairs the first weakness of one kind of topic: a loss of records, or the first failure of the table
 * after which something stops. Each change is tried in the model, from the smallest on. Null if none helps.
 */
export function adviceFor(whole: Layout, kind: Kind, events: number): Advice | null {
  const layout = { ...whole, topics: kind.topics }
  const changes = changesOf(layout, kind.settings).map((change) => ({ ...change, kind: kindOf(change.changed) }))
  const failures = failuresOf(layout)
  const rows = failures.map((failure) => rowOf(whole, kind, failure))
  const adviceOf = ({ says, changed }: Change, keepsRecords: boolean): Advice => {
    const changedKind = kindOf(changed)
    const after = failures.map((failure) => rowOf(changed, changedKind, failure))
    const gains = differences(rows, after)
    const costs = differences(after, rows)
    return { change: says, topics: namesOf(kind.topics), gains, costs, keepsRecords }
  }
  if (losesRecords(layout, kind, events)) {
    const change = changes.find((one) => !losesRecords(one.changed, one.kind, events))
    if (change !== undefined) return adviceOf(change, true)
  }
  // A missing address costs nothing to add, so it comes before more brokers.
  const rank = ({ says }: Failure): number =>
    says.includes("ZooKeeper") && layout.servers.some(({ unknownSeats }) => unknownSeats) ? 0 : 1
  const ordered = [...failures.entries()].sort(([, a], [, b]) => rank(a) - rank(b))
  for (const part of parts.filter((one) => one !== "transactions" || layout.usesTransactions))
    for (const [index, failure] of ordered) {
      if (rows[index]?.outcome[part] !== false || !isFirst(failure.says)) continue
      const change = changes.find((one) => isSafe(rowOf(one.changed, one.kind, failure).outcome, part, failure.says))
      if (change !== undefined) return adviceOf(change, false)
    }
  return null
}

/**
 * Advice covers only single failures. Nobody adds servers for a second failure while the first one does harm. No configuration
 * helps a broker without clients.
 */
export const isFirst = (fails: string): boolean => /^(nothing|1 (?!broker cut off)|rolling)/.test(fails)

/** Writes that continue with a single replica after a failure are no gain: its disk may be the next to fail. */
const isSafe = (outcome: Outcome, part: Part, fails: string): boolean =>
  outcome[part] === true && (part !== "writes" || outcome.copies > 1 || fails === "nothing")

/** The cells that work only in the second table. */
export const differences = (worse: readonly Row[], better: readonly Row[]): readonly Difference[] =>
  worse.flatMap(({ fails, outcome }, index) =>
    parts
      .filter((part) => outcome[part] === false && better[index]?.outcome[part] === true)
      .map((what) => ({ fails: fails.trim(), what })),
  )
