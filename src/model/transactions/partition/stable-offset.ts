import type { TransactionRules } from "../config.ts"
import { isWritten, type TxnLogEntries, type TxnLogRecord, type TxnResult } from "../entries.ts"
import type { LeaderLog } from "../logs.ts"

/** A write of a transaction in a log, with the marker that has closed it. */
export interface LoggedWrite {
  readonly offset: number
  readonly written: TxnLogRecord
  /** Null while it is open. */
  readonly closed: { readonly result: TxnResult; readonly offset: number } | null
}

/** The writes of transactions below an offset. Each is closed by the next marker of its producer id. */
export function listWrites(entries: TxnLogEntries, end = entries.length): readonly LoggedWrite[] {
  const placed: { -readonly [Key in keyof LoggedWrite]: LoggedWrite[Key] }[] = []
  for (let offset = 0; offset < end; offset += 1) {
    const content = entries[offset]?.content
    if (isWritten(content)) placed.push({ offset, written: content, closed: null })
    if (content?.kind !== "marker") continue
    for (const one of placed)
      if (one.closed === null && one.written.producerId === content.producerId)
        one.closed = { result: content.result, offset }
  }
  return placed
}

/** The high watermark, or the first offset of the oldest transaction whose marker is not below it (UnifiedLog.lastStableOffset). */
export const lastStableOffset = ({ entries, highWatermark }: LeaderLog): number =>
  listWrites(entries, highWatermark).find(({ closed }) => closed === null)?.offset ?? highWatermark

/** Where a consumer's fetch ends. */
export const fetchEnd = ({ isolationLevel }: TransactionRules, log: LeaderLog): number =>
  isolationLevel === "read_committed" ? lastStableOffset(log) : log.highWatermark

/** The writes that a consumer is given. With read_committed, its client drops those of aborted transactions. */
export const visibleWrites = (
  rules: TransactionRules,
  log: LeaderLog,
  end = fetchEnd(rules, log),
): readonly LoggedWrite[] =>
  listWrites(log.entries).filter(
    ({ offset, closed }) => offset < end && (closed?.result !== "abort" || rules.isolationLevel === "read_uncommitted"),
  )
