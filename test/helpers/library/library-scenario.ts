import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { onTestFinished } from "vitest"
import { acknowledgedRecords, always, type KraftCluster } from "../../../src/index.ts"

/** A definition of the smallest cluster that replicates a record. */
export const oneRecord = {
  model: "kraft",
  extends: "recommended",
  otherBudgets: 0,
  config: {
    start: "settled",
    kafka: {
      brokers: 2,
      acks: "all",
      retries: 0,
      consumer: "idle",
      topics: { orders: { partitions: 1, replicationFactor: 2 } },
    },
    budgets: { records: 1 },
  },
  run: { runs: 12 },
} as const

export const nothingAcknowledged = always<KraftCluster>({
  name: "nothing-acknowledged",
  says: "No record is acknowledged",
  broken: (state) => (acknowledgedRecords(state, "orders-0").length > 0 ? { partition: "orders-0" } : null),
})

/** An empty folder that is removed after the current test. */
export function newTraceDir(): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-traces-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}
