// Finds what a step writes to a row. An ordinary effect simply runs (effect-runner.ts). An effect in stages runs on a
// scratch copy of the row, where each stage is looked up in a memo of its own. Their reads and writes are then
// combined, so the caller sees one effect. The comments call that effect "the whole".

import type { EnabledStep } from "../model.ts"
import { runEffect } from "../return-values.ts"
import { type EffectStages, programOf, type StagedProgram } from "../stages.ts"
import { actionError } from "../walk.ts"
import { countEffect } from "../work.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import type { RowWrites } from "./effect-runner.ts"
import { newEffectRunner } from "./effect-runner.ts"
import { newReadRecorder, type ReadRecorder } from "./read-recorder.ts"
import { withSlots } from "./row-capacity.ts"
import { oneState } from "./row-reader.ts"
import { newRowView } from "./row-view.ts"
import { StageMemo, type StageResult } from "./stage-memo.ts"
import { StageValues } from "./stage-values.ts"

/** Runs effects on the row that the recorder holds. An effect from `inStages` runs only those of its stages that are new. */
export interface StepRunner<S> {
  /** What the effect of a step writes. Fails with BAD_MODEL, naming the action, where the effect fails. */
  run(step: EnabledStep<S>): RowWrites
  /** How many values and tree nodes of stages are in memory. */
  weight(): number
}

interface ProgramRunner<S> {
  run(program: StagedProgram<S, unknown>, choice: unknown): RowWrites
  weight(): number
}

export function newStepRunner<S extends object>(
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
): StepRunner<S> {
  const whole = newEffectRunner(catalogue, recorder)
  let staged: ProgramRunner<S> | undefined
  return {
    run({ definition, choice }) {
      const program = programOf<S>(definition.effect)
      try {
        if (program === undefined) return whole.run((draft) => runEffect(definition, draft, choice))
        staged ??= newProgramRunner(catalogue, recorder)
        return staged.run(program, choice)
      } catch (cause) {
        throw actionError(definition, "effect", choice, cause)
      }
    },
    weight: () => staged?.weight() ?? 0,
  }
}

/** The stages work on a copy of the row. The whole has read what a stage reads, unless an earlier stage has written it. */
function newProgramRunner<S extends object>(catalogue: ComponentCatalogue<S>, ofWhole: ReadRecorder): ProgramRunner<S> {
  const values = new StageValues(catalogue)
  const ofStage = newReadRecorder()
  const memo = new StageMemo(catalogue, ofStage)
  const view = newRowView(values.catalogue, ofStage, oneState)
  const runner = newEffectRunner(values.catalogue, ofStage)
  let row: Int32Array = new Int32Array(0)
  /** By slot: 1 where the whole has read it, and 1 where it has written it. */
  let isRead: Int32Array = row
  let isWritten: Int32Array = row
  /** The row of the last run, in the numbers of the catalogue. */
  let copiedFrom: Int32Array = row
  const written: number[] = []

  function makeRoom(): void {
    const { length } = catalogue.slots
    if (length <= row.length) return
    row = withSlots(row, length)
    copiedFrom = withSlots(copiedFrom, length)
    isRead = withSlots(isRead, length)
    isWritten = withSlots(isWritten, length)
  }

  function onRead(slot: number): void {
    if (slot >= row.length) makeRoom()
    if (isRead[slot] === 1 || isWritten[slot] === 1) return
    isRead[slot] = 1
    ofWhole.recordRead(slot)
  }

  function runStage(stage: object, choice: unknown, evaluate: () => StageResult): unknown {
    const { value, writes, listed } = memo.answer(memo.queryOf(stage, choice), row, evaluate, onRead)
    for (const place of listed) ofWhole.listed.add(place)
    makeRoom()
    for (let at = 0; at < writes.length; at += 2) {
      const slot = writes[at] as number
      row[slot] = writes[at + 1] as number
      if (isWritten[slot] === 0) written.push(slot)
      isWritten[slot] = 1
    }
    return value
  }

  const stages: EffectStages<S> = {
    read: <T>(query: (state: S) => T) => runStage(query, null, () => ({ value: query(view()), writes: [] })) as T,
    change(effect, choice) {
      runStage(effect, choice, () => {
        countEffect()
        return { value: undefined, writes: runner.run((draft) => effect(draft, choice)) }
      })
    },
  }

  function run(program: StagedProgram<S, unknown>, choice: unknown): RowWrites {
    makeRoom()
    const before = ofWhole.row
    // Rows that follow each other are similar, so only their differences are converted. The stages of the last run have overwritten
    // some slots of the copy. No value has the number -1, so those slots are converted again.
    for (const slot of written) copiedFrom[slot] = -1
    for (let slot = 0; slot < row.length; slot += 1) {
      const number = slot < before.length ? (before[slot] as number) : 0
      if (number === copiedFrom[slot]) continue
      copiedFrom[slot] = number
      row[slot] = values.own(slot, number)
    }
    isRead.fill(0)
    isWritten.fill(0)
    written.length = 0
    program(stages, choice)
    const writes: number[] = []
    for (const slot of written) {
      const number = values.inCatalogue(slot, row[slot] as number)
      // A write of the old value is left out if the whole has read that slot. That is safe, because the cached answer then serves only
      // rows that have this value there.
      if (isRead[slot] === 0 || number !== (before[slot] ?? 0)) writes.push(slot, number)
    }
    return writes
  }

  return { run, weight: () => values.count + memo.weight }
}
