import { dataText, sameData } from "../data.ts"
import type { RowModel } from "../memo/row-model.ts"
import type { Pause } from "./breadth-first.ts"
import type { Position } from "./checkpoint-header.ts"
import {
  anotherSearch,
  damaged,
  type Header,
  headerBytes,
  type Load,
  readBytes,
  type SearchIdentity,
  savedIdentity,
} from "./checkpoint-header.ts"
import { command, statesOf } from "./commands.ts"
import { findingsIn } from "./findings.ts"
import type { Canon } from "./parts/canon.ts"
import { newLayout, unpack, widthsOf } from "./parts/row-layout.ts"
import { countOf, reportFields, type SharedBoard, sumOf } from "./parts/shared-board.ts"
import { valueOfText, valueText } from "./parts/value-text.ts"
import { checkNewActions, countsByName } from "./saved-actions.ts"
import { spotCheck } from "./spot-check.ts"
import { leaveKernel, newStateLoader } from "./state-loader.ts"
import type { SearchThread } from "./thread.ts"

/** Words that are written or read at a time. */
const pieceWords = 2 ** 18
/** Words before the packed row of a saved state: its parent and the ordinal. */
const stateHead = 2

/** The bytes of a search between two rounds: the header, then the parent, the ordinal and the packed row of each state. */
export function* checkpointBytes<S extends object>(
  rowModel: RowModel<S>,
  thread: SearchThread<S>,
  board: SharedBoard,
  of: SearchIdentity,
  { position, counts, widest }: Pause,
): Iterable<Uint8Array> {
  // Rows of the kernel can end with words that are not used.
  const layout = newLayout(widthsOf(thread.store.layout))
  yield* headerBytes({
    format: 2,
    of: dataText(of),
    position,
    counts,
    widest,
    findings: findingsIn(board).filter(({ parent }) => parent < position.expanded),
    components: rowModel.catalogue.slots.map(({ place, list }) => ({ path: place.path, values: list.map(valueText) })),
    widths: [...widthsOf(layout)],
  })
  const size = stateHead + layout.words
  const piece = new Int32Array(Math.max(1, Math.floor(pieceWords / size)) * size)
  let at = 0
  for (const { parent, ordinal, words, at: from } of statesOf(thread, board, 0, position.distinct)) {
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
  readonly header: Header
  readonly load: Load
}

/** Loads a saved search and returns how far it was. Fails with FILE where it is damaged, or the search of something else. */
export function resume<S extends object>(
  rowModel: RowModel<S>,
  thread: SearchThread<S>,
  board: SharedBoard,
  of: SearchIdentity,
  { header, load }: SavedSearch,
  canon: Canon | undefined,
): Position {
  if (!sameData({ ...savedIdentity(header), actions: of.actions }, of)) throw anotherSearch()
  const counts = countsByName(rowModel.model, header)
  restoreNumbers(rowModel, header)
  if (thread.kernel?.hasRoom(thread.kernel.nextLayout()) === false) leaveKernel(thread, board, 0)
  command(thread, board, "relayout")
  const { position, findings } = header
  loadStates(rowModel, thread, board, header, load)
  const ours = board.counts[0] as Float64Array
  for (const [at, count] of counts.entries()) ours[at] = (ours[at] as number) + count - countOf(board, at)
  for (const { property, parent, ordinal } of findings) board.findings.set([parent, ordinal], property * 2)
  board.reports[reportFields.maxOutDegree] = header.widest
  checkNewActions(rowModel, thread, board, header)
  spotCheck(rowModel, canon, thread, board, header)
  command(thread, board, "resumeAt", position.expanded)
  return position
}

/** Gives every component and value the number that it had, as the saved rows are made of these numbers. */
function restoreNumbers<S extends object>({ catalogue }: RowModel<S>, { components }: Header): void {
  for (const [slot, { path, values }] of components.entries()) {
    const top = catalogue.top.get(path[0] ?? "")
    const place = top && path.slice(1).reduce((above, name) => catalogue.child(above, name), top)
    const isSame = (text: string, number: number) => catalogue.numberOf(slot, savedValue(text)) === number
    if (place?.slot !== slot || !values.every(isSame)) throw damaged("its values cannot be restored")
  }
}

function savedValue(text: string): unknown {
  try {
    return valueOfText(text)
  } catch {
    throw damaged("one of its values is damaged")
  }
}

/** Sends each saved state to the thread that owns it now, as the number of threads can be different. */
function loadStates<S extends object>(
  rowModel: RowModel<S>,
  thread: SearchThread<S>,
  board: SharedBoard,
  { position, widths }: Header,
  load: Load,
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
      if (!isKnown || (global > 0 && !(parent >= 0 && parent < global))) throw damaged(`state ${global} is damaged`)
      loader.add(global, parent, ordinal, row)
    }
  }
  loader.end()
  if (sumOf(board, "states") !== position.distinct) throw damaged("some of its states are damaged")
}
