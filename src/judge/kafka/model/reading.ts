import { cutEpochsAt, type Epochs, withLeaderOf, withRecordOf } from "./epochs.ts"
import { cutAt, entryAt, type Log } from "./log.ts"
import { canFillGaps, grownTo, type Next, shownAt } from "./records.ts"
import type { Done, Partition, Promises } from "./state.ts"

type FetchedRecord = readonly [offset: number, value: string, epoch?: number | undefined]

/** What a consumer reads from an offset on. */
export interface Fetched {
  readonly offset: number
  readonly records: readonly FetchedRecord[]
  readonly highWatermark?: number | undefined
  /** Whether everything has healed and the answer goes to the end of the log. */
  readonly isFinal?: boolean
}

/** A consumer reads records. All that consumers are shown stays. */
export function read(state: Partition, fetched: Fetched, promises: Promises): Next {
  const { offset, records, highWatermark = 0, isFinal = false } = fetched
  if (promises.noGaps && !isWithoutGaps(fetched)) return undefined
  let next: Next = state
  for (const [at, value] of records) {
    next = shownAt(next, at, value, promises)
    if (next === undefined) return undefined
  }
  const end = Math.max(offset, (records.at(-1)?.[0] ?? -1) + 1)
  if (isFinal && promises.noGaps) {
    const isAll = isWhole(next, offset, end)
    if (!isAll && fetched.highWatermark !== end) return undefined
    next = isAll ? { ...next, isReadWhole: true } : { ...next, shortRead: end }
  }
  const shown = grownTo(next, highWatermark)
  const firm = promises.readStay ? Math.max(shown.firm, highWatermark, records.length === 0 ? 0 : end) : shown.firm
  if (!canFillGaps(shown, promises)) return undefined
  const epochs = promises.oneLeader ? epochsAfter(state, records, firm) : state.epochs
  return epochs && { ...shown, firm, epochs }
}

function epochsAfter({ epochs }: Partition, records: readonly FetchedRecord[], firm: number): Epochs | undefined {
  let next: Epochs | undefined = epochs
  for (const [offset, , epoch] of records)
    if (next !== undefined && epoch !== undefined && offset < firm) next = withRecordOf(next, epoch, offset)
  return next
}

/** What a broker says of the leader. */
export interface Leader {
  readonly epoch: number
  readonly leader: number
}

/** Of a topic that was deleted and created again, nobody knows which one a broker means. */
export function learnsLeader(state: Partition, { epoch, leader }: Leader, { oneLeader }: Promises): Next {
  if (!oneLeader || state.deleted.length > 0) return state
  const epochs = withLeaderOf(state.epochs, epoch, leader)
  return epochs && { ...state, epochs }
}

function isWithoutGaps({ offset, records }: Fetched): boolean {
  const first = records[0]?.[0] ?? offset
  return first <= offset && records.every(([at], index) => at === first + index)
}

/** Whether a read to the end shows all records that must be there. */
const isWhole = ({ firm, sent }: Partition, from: number, end: number): boolean =>
  firm <= end && !sent.some((one) => one.isPromised && one.from >= from)

/** A broker that missed the deletion of a topic still answers from the old log. */
export const readsOldLog = ({ deleted }: Partition, { records, isFinal = false }: Fetched): boolean =>
  !isFinal && deleted.some((log) => records.every(([offset, value]) => isIn(log, offset, value)))

const isIn = (log: Log, offset: number, value: string): boolean => {
  const entry = entryAt(log, offset)
  return entry === value || entry === null
}

/** The topic starts anew with an empty log, if it is created again. Nothing that was promised for the old one counts. */
export function deletesTopic(state: Partition): Partition {
  const { sent, ...emptied } = losesEnd(state, 0)
  return {
    ...emptied,
    sent: sent.map((one) => ({ ...one, isPromised: false })),
    deletions: state.deletions - 1,
    deleted: [...state.deleted, state.log],
    epochs: [],
  }
}

/** Another replica leads, and its log ends here. */
export function losesEnd(state: Partition, length: number): Partition {
  const firm = Math.min(state.firm, length)
  const canComeEarlier = <T extends Done>(one: T): T => (one.from > firm ? { ...one, from: firm } : one)
  return {
    ...state,
    log: cutAt(state.log, length),
    epochs: cutEpochsAt(state.epochs, length),
    firm,
    unseen: state.unseen.filter(({ offset }) => offset < length),
    sent: state.sent.map(canComeEarlier),
    done: firm === state.firm ? state.done : state.done.map((piece) => piece.map(canComeEarlier)),
  }
}
