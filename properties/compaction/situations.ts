// What exercises the properties of a compacted partition.

import type { CompactedPartition as State } from "../../src/model/compaction/state.ts"
import { byAction, inState, inStep } from "../define-situation.ts"
import { listRecordsByOutcome, stableEnd } from "./facts.ts"

export const transactionalRecord = inState<State>("a record of a transaction", ({ written }) =>
  written.some(({ producer }) => producer?.isTransactional),
)

export const committedValue = inState<State>("a committed value", (state) =>
  listRecordsByOutcome(state, "committed").some(({ value }) => value !== null),
)

export const committedTombstone = inState<State>("a committed tombstone", (state) =>
  listRecordsByOutcome(state, "committed").some(({ value }) => value === null),
)

export const stableOffset = inState<State>("a record below the last stable offset", (state) => stableEnd(state) > 0)

export const replicatedRecord = inState<State>(
  "a committed record with two in-sync replicas",
  ({ isr, history }) => isr.length > 1 && history.committed > 0,
)

export const numberedBatch = inState<State>("a committed batch with a producer id", ({ written, history }) =>
  written.some(({ producer, last }) => producer !== undefined && last < history.committed),
)

export const cleaningPass = byAction("a cleaning pass", ["CleanLog"])

export const cleaningOfMarker = inStep<State>(
  "a cleaning pass after a transaction marker",
  ({ written }, _, { action }) => action === "CleanLog" && written.some(({ marker }) => marker !== undefined),
)
