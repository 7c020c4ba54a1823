import { brokersWithoutClients } from "../../commands/survive/failures.ts"
import type { FailureRow } from "../../commands/survive/rows.ts"
import type { Survival } from "../../commands/survive/survival.ts"
import { alignColumns, widest } from "../../support/columns.ts"
import { createStyles, type Io } from "../io.ts"

const heads = [
  "What fails",
  "acks=all writes",
  "reads",
  "new topics",
  "acknowledged records",
  "consumer groups",
  "transactions",
]

const cell = (goesOn: boolean): string => (goesOn ? "ok" : "STOP")

/** What happens to clients in a failure. A single replica is worth a word where there should be more. */
const cellsOf = ({ fails, outcome }: FailureRow, replicationFactor: number): readonly [string, ...string[]] => [
  fails,
  outcome.writes && outcome.copies === 1 && replicationFactor > 1 ? "ok, on 1 replica" : cell(outcome.writes),
  cell(outcome.reads),
  outcome.newTopicsRefuseWrites ? "not writable" : cell(outcome.newTopics),
  outcome.keepsRecords ? "kept" : "LOST",
  cell(outcome.groups),
  outcome.transactions === null ? "none" : cell(outcome.transactions),
]

/** No setting helps a broker that clients cannot reach. */
export const isUnavoidable = (fails: string): boolean => fails === brokersWithoutClients(1).says

export const isAlarming = (cell: string): boolean => cell === "STOP" || cell === "LOST"

/** The heads in two lines, for a narrow terminal. */
const narrowHeads = [
  ["", "acks=all", "", "new", "acked", "consumer", "trans-"],
  ["What fails", "writes", "reads", "topics", "records", "groups", "actions"],
]

/** The columns of a table of failures. */
interface Columns {
  readonly heads: readonly string[]
  readonly narrowHeads?: readonly (readonly string[])[]
  readonly cellsOf: typeof cellsOf
}

export const columnsBySystem: Readonly<Record<Survival["system"], Columns>> = {
  kafka: { heads, narrowHeads, cellsOf },
  zookeeper: {
    heads: ["What fails", "writes", "reads", "acknowledged writes"],
    cellsOf: ({ fails, outcome }) => [
      fails,
      cell(outcome.writes),
      cell(outcome.reads),
      outcome.keepsRecords ? "kept" : "LOST",
    ],
  },
}

/** The failures as a table for a terminal. */
export function formatFailureTable(
  rows: readonly FailureRow[],
  replicationFactor: number,
  io: Io,
  system: Survival["system"] = "kafka",
): readonly string[] {
  const { heads, narrowHeads = [heads], cellsOf } = columnsBySystem[system]
  const { strong, bad } = createStyles(io)
  const alarming = (cell: string): string => (isAlarming(cell) ? bad(cell) : cell)
  const cells = rows.map((row) => cellsOf(row, replicationFactor).map(alarming))
  const table = (top: readonly (readonly string[])[]): readonly string[] =>
    alignColumns([...top.map((row) => row.map(strong)), ...cells])
  const wide = table([heads])
  return widest(wide) <= io.width || !io.isTerminal ? wide : table(narrowHeads)
}
