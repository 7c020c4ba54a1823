// Builds one thread of a search: its rows and memos, its view of the shared board, and its loops. The first thread
// calls `setUpThread` from exhaustive.ts, and each worker thread calls `joinSearch`. All threads must split the state
// and order the actions in the same way, so the first thread decides both, and passes them on in the shared memory.

import { OtherThreadFailed } from "../../support/errors.ts"
import { withoutUnbudgetedActions } from "../budgets.ts"
import { exemptOutside } from "../constraint.ts"
import { sameData } from "../data.ts"
import { newRowModel, type RowModel, type RowSplits } from "../memo/row-model.ts"
import type { Model } from "../model.ts"
import type { Property } from "../property.ts"
import { makeTrialRuns } from "../splits/infer.ts"
import { declaredSplits } from "../splits/split.ts"
import { type CheckpointHeader, otherSearchError } from "./checkpoint-header.ts"
import { runCommands } from "./commands.ts"
import { newSharedKernel } from "./kernel/shared-kernel.ts"
import type { ExhaustiveOptions } from "./options.ts"
import { type Canonicaliser, newCanonicaliser } from "./parts/canon.ts"
import type { ThreadHeap } from "./parts/loops.ts"
import { fitSplitsTo } from "./parts/renaming.ts"
import { newBarrier, recordFailure } from "./parts/shared-barrier.ts"
import { type BoardSizes, newBoard, type SharedBoard } from "./parts/shared-board.ts"
import { shareFacts } from "./parts/shared-facts.ts"
import { openSharedLog } from "./parts/shared-log.ts"
import { shareNumbers } from "./parts/shared-numbers.ts"
import { viewWords } from "./parts/shared-words.ts"
import { symmetriesOf } from "./parts/symmetry.ts"
import { ThreadReport } from "./parts/thread-report.ts"
import { newVerifier } from "./sampling/verifier.ts"
import { reorderActions } from "./saved-actions.ts"
import { attachBoard, type SharedMemory } from "./shared-memory.ts"
import { divideChoices, listItemPaths, splitSets } from "./split-sets.ts"
import { SearchThread } from "./thread.ts"

interface ThreadSetup<S extends object> {
  readonly rowModel: RowModel<S>
  readonly canon: Canonicaliser | undefined
  readonly board: SharedBoard
  readonly thread: SearchThread<S>
}

/** The options that every thread has to know. */
export interface MemberOptions extends Pick<ExhaustiveOptions, "symmetry" | "verify"> {
  /** The heap of the calling thread. Without it, the search does not notice that the heap is nearly full. */
  readonly heap?: ThreadHeap
}

export function sizesOf<S extends object>(
  { actions }: Model<S>,
  properties: readonly Property<S>[],
  threads: number,
): BoardSizes {
  return { threads, properties: properties.length + 1, actions: actions.length }
}

/**
 * Decides how a state splits into components: as the model declares, or else from trial runs. A resumed search keeps
 * its saved splits, because its rows depend on them. A header without splits stands for the declared ones.
 */
export function chooseSplits<S extends object>(
  model: Model<S>,
  symmetry: boolean,
  saved: CheckpointHeader | undefined,
): RowSplits {
  if (model.components !== undefined) return { splits: declaredSplits(model) }
  const trial = makeTrialRuns(model)
  const symmetries = symmetry ? symmetriesOf(model) : []
  const splits =
    saved === undefined
      ? splitSets(model, fitSplitsTo(symmetries, trial.splits), symmetries, trial)
      : (saved.splits ?? declaredSplits(model))
  if (!sameData(Object.keys(splits).sort(), Object.keys(model.initial).sort())) throw otherSearchError()
  return { splits, choiceBounds: listItemPaths(splits).length > 0 ? divideChoices(model, splits, trial) : undefined }
}

/** Builds everything that one thread of a search needs. */
export function setUpThread<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  {
    symmetry = false,
    verify = false,
    heap,
    shouldStop,
    kernelBytes,
    splits,
    choiceBounds,
  }: MemberOptions & Pick<ExhaustiveOptions, "shouldStop" | "kernelBytes"> & RowSplits,
  memory: SharedMemory | undefined,
  me: number,
): ThreadSetup<S> {
  const rowModel = newRowModel(model, properties, { splits, choiceBounds })
  const memos = [rowModel.transitions.memo, rowModel.stateChecker, rowModel.stepChecker.memo]
  for (const memo of memos) memo.evaluatesTwice = verify
  const barrier = memory && newBarrier(memory, memory.sizes.threads, shouldStop)
  const board =
    memory === undefined || barrier === undefined
      ? newBoard(sizesOf(model, properties, 1), shouldStop ?? (() => false))
      : attachBoard(memory, barrier)
  const sharedFacts =
    memory === undefined
      ? undefined
      : shareFacts(
          memos,
          memory.facts.map(viewWords),
          me,
          shareNumbers(rowModel.catalogue, openSharedLog(viewWords(memory.numbers), barrier?.checkOthers)),
        )
  const canon = symmetry ? newCanonicaliser(rowModel.catalogue, symmetriesOf(model)) : undefined
  const parts = {
    rowModel,
    board,
    me,
    report: new ThreadReport(board, me, model.actions.length),
    canon,
    ...(verify && { verifier: newVerifier(rowModel, canon) }),
    ...(sharedFacts && { sharedFacts }),
    ...(heap && { heap }),
  }
  const thread = new SearchThread(parts, memory === undefined ? newSharedKernel(1, kernelBytes) : memory.kernel)
  thread.begin()
  // Without the kernel, another thread may own the initial state.
  if (thread.kernel === undefined) board.waitForAll()
  return { rowModel, canon, board, thread }
}

/**
 * Runs any thread of a search except the first one, until the search ends. If this thread fails, the first thread
 * throws its error.
 */
export function joinSearch<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  options: MemberOptions,
  memory: SharedMemory,
  me: number,
): void {
  try {
    const { thread, board } = setUpThread(
      reorderActions(withoutUnbudgetedActions(model), memory.actions),
      exemptOutside(model, properties),
      { ...options, splits: memory.splits, choiceBounds: memory.choiceBounds },
      memory,
      me,
    )
    runCommands(thread, board)
  } catch (error) {
    if (!(error instanceof OtherThreadFailed)) recordFailure(memory, error)
  }
}
