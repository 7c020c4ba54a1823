// Saves an exhaustive search between two rounds, and resumes it later.
//
// A saved row consists of the numbers of values, which mean nothing on their own. So the header lists every value of
// every component, and `resume` gives them their old numbers before it loads the states. The file does not contain the
// model's code, so `resume` also checks that the model still leads to the saved states.

import { sameData, toCanonicalJson } from "../data.ts"
import type { StatePlace } from "../memo/place.ts"
import type { RowModel } from "../memo/row-model.ts"
import type { SearchPause } from "./breadth-first.ts"
import type { SearchPosition } from "./checkpoint-header.ts"
import {
  type CheckpointHeader,
  type CheckpointReader,
  cannotResumeError,
  encodeHeader,
  otherSearchError,
  parseSavedIdentity,
  readBytes,
  type SearchIdentity,
} from "./checkpoint-header.ts"
import { readStates, sendCommand } from "./commands.ts"
import { collectFindings } from "./findings.ts"
import type { Canonicaliser } from "./parts/canon.ts"
import { newLayout, unpack, widthsOf } from "./parts/row-layout.ts"
import { reportFields, type SharedBoard, sumCounts, sumReported } from "./parts/shared-board.ts"
import { decodeValue, encodeValue } from "./parts/value-text.ts"
import { checkNewActions, remapCounts } from "./saved-actions.ts"
import { spotCheck } from "./spot-check.ts"
import { leaveKernel, newStateLoader } from "./state-loader.ts"
import type { SearchThread } from "./thread.ts"

/** Words that are written or read at a time. */
const pieceWords = 2 ** 18
/** Words before the packed row of a saved state: its parent and the ordinal. */
const stateHead = 2

/** The bytes of a search between two rounds: the header, then the parent, the ordinal and the packed row of each state. */
export function* encodeCheckpoint<S extends object>(
  rowModel: RowModel<S>,
  thread: SearchThread<S>,
  board: SharedBoard,
  of: SearchIdentity,
  { position, counts, widest }: SearchPause,
): Iterable<Uint8Array> {
  // Rows of the kernel can end with words that are not used. A new layout of the same widths leaves those out.
  const layout = newLayout(widthsOf(thread.store.layout))
  yield* encodeHeader({
    format: 2,
    of: toCanonicalJson(of),
    position,
    counts,
    widest,
    findings: collectFindings(board).filter(({ parent }) => parent < position.expanded),
    ...(rowModel.model.components === undefined && { splits: rowModel.catalogue.splits }),
    components: rowModel.catalogue.slots.map(({ place, list }) => ({
      path: place.path,
      values: list.map(encodeValue),
    })),
    widths: [...widthsOf(layout)],
  })
  const size = stateHead + layout.words
  const piece = new Int32Array(Math.max(1, Math.floor(pieceWords / size)) * size)
  let at = 0
  for (const { parent, ordinal, words, at: from } of readStates(thread, board, 0, position.distinct)) {
    piece[at] = parent
    piece[at + 1] = ordinal
    for (let word = 0; word < layout.words; word += 1) piece[at + stateHead + word] = words[from + word] as number
    at += size
    if (at < piece.length) continue
    yield new Uint8Array(piece.buffer.slice(0))
    at = 0
  }
  yield new Uint8Array(piece.buffer.slice(0, at * 4))
}

/** A saved search whose header has been read. `load` returns its states. */
export interface SavedSearch {
  readonly header: CheckpointHeader
  readonly load: CheckpointReader
}

/** Loads a saved search and returns how far it was. Fails with FILE where it is damaged, or the search of something else. */
export function resume<S extends object>(
  rowModel: RowModel<S>,
  thread: SearchThread<S>,
  board: SharedBoard,
  of: SearchIdentity,
  { header, load }: SavedSearch,
  canon: Canonicaliser | undefined,
): SearchPosition {
  if (!sameData({ ...parseSavedIdentity(header), actions: of.actions }, of)) throw otherSearchError()
  const counts = remapCounts(rowModel.model, header)
  restoreNumbers(rowModel, header)
  // The 0 is the number of expanded states. `resumeAt` sets the saved number below.
  if (thread.kernel?.hasRoom(thread.kernel.nextLayout()) === false) leaveKernel(thread, board, 0)
  sendCommand(thread, board, "relayout")
  const { position, findings } = header
  loadStates(rowModel, thread, board, header, load)
  // The board sums the counts of all threads. The first thread's are adjusted, so that the sums equal the saved ones.
  const ours = board.counts[0] as Float64Array
  for (const [at, count] of counts.entries()) ours[at] = (ours[at] as number) + count - sumCounts(board, at)
  // The board has two words for each property, and those of the first thread come first.
  for (const { property, parent, ordinal } of findings) board.findings.set([parent, ordinal], property * 2)
  board.reports[reportFields.maxOutDegree] = header.widest
  checkNewActions(rowModel, thread, board, header)
  spotCheck(rowModel, canon, thread, board, header)
  sendCommand(thread, board, "resumeAt", position.expanded)
  return position
}

/** Gives every component and value the number that it had, as the saved rows are made of these numbers. */
function restoreNumbers<S extends object>({ catalogue }: RowModel<S>, { components }: CheckpointHeader): void {
  const childOf = (above: StatePlace | undefined, name: string): StatePlace | undefined =>
    typeof above?.split === "number" && above.split !== 0 ? catalogue.child(above, name) : above?.children.get(name)
  for (const [slot, { path, values }] of components.entries()) {
    const place = path.slice(1).reduce(childOf, catalogue.top.get(path[0] ?? ""))
    const isSame = (text: string, number: number) => catalogue.numberOf(slot, parseSavedValue(text)) === number
    if (place?.slot !== slot || !values.every(isSame)) throw cannotResumeError("its values cannot be restored")
  }
}

function parseSavedValue(text: string): unknown {
  try {
    return decodeValue(text)
  } catch {
    throw cannotResumeError("one of its values is damaged")
  }
}

/** Sends each saved state to the thread that owns it now, as the number of threads can be different. */
function loadStates<S extends object>(
  rowModel: RowModel<S>,
  thread: SearchThread<S>,
  board: SharedBoard,
  { position, widths }: CheckpointHeader,
  load: CheckpointReader,
): void {
  const loader = newStateLoader(thread, board)
  const layout = newLayout(widths)
  const size = stateHead + layout.words
  const { slots } = rowModel.catalogue
  const row = new Int32Array(slots.length)
  const many = Math.max(1, Math.floor(pieceWords / size))
  for (let first = 0; first < position.distinct; first += many) {
    const count = Math.min(many, position.distinct - first)
    const words = new Int32Array(readBytes(load, count * size * 4).buffer)
    for (let index = 0; index < count; index += 1) {
      const at = index * size
      unpack(layout, words, at + stateHead, row)
      const global = first + index
      const parent = words[at] as number
      const ordinal = words[at + 1] as number
      const isKnown = row.every((number, slot) => number < (slots[slot] as (typeof slots)[number]).list.length)
      if (!isKnown || (global > 0 && !(parent >= 0 && parent < global)))
        throw cannotResumeError(`state ${global} is damaged`)
      loader.add(global, parent, ordinal, row)
    }
  }
  loader.end()
  if (sumReported(board, "states") !== position.distinct) throw cannotResumeError("some of its states are damaged")
}
