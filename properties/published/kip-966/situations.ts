// What exercises the invariants of the published specification of KIP-966. Its offsets begin at 1.

import type { Kip966State } from "../../../src/model/published/kip-966/index.ts"
import { inState, inStep } from "../../define-situation.ts"

export const committedRecord = inState<Kip966State>("a committed record", ({ seen }) => seen.trueHwm > 1)

export const consumedRecord = inState<Kip966State>(
  "a record that a consumer has read",
  ({ seen }) => seen.consumed.length > 0,
)

export const metadataChange = inStep<Kip966State>(
  "a new record in the metadata log",
  (before, after) => after.metadataLog.length > before.metadataLog.length,
)

export const isrChange = inStep<Kip966State>(
  "a new record in the metadata log, or a request to change the ISR",
  (before, after, step) => step.action === "SendAlterPartitionRequest" || metadataChange.reached(before, after, step),
)

export const noElectableReplica = inState<Kip966State>(
  "an empty ISR and an empty ELR",
  ({ partition: { isr, elr } }) => isr.length + elr.length === 0,
)
