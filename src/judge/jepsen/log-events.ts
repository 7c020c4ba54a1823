import type { JepsenOperation, MicroOperation } from "./operation.ts"

/** An event of ours, without its process. */
export type Fields = Readonly<Record<string, unknown>>

/** Jepsen's clients map a number to a topic and a partition, each in its own way. */
export const partitionOf = (key: unknown): string => (/^\d+$/.test(String(key)) ? `key-${key}` : `${key}-0`)

/** The record that a part of a transaction sends: `[:send k v]` of a queue, `[:append k v]` of lists. */
export const recordOf = ([name, key, value]: MicroOperation): Fields | undefined =>
  name === "send" || name === "append" ? { f: "produce", partition: partitionOf(key), value } : undefined

/** The answer to it. The offset is known where the send is completed as `[:send k [offset v]]`. */
export function answerOf({ type, error }: JepsenOperation, completed: MicroOperation | undefined): Fields {
  const sent = completed?.[0] === "send" ? completed[2] : undefined
  const offset = type === "ok" && Array.isArray(sent) ? sent[0] : undefined
  const name = Array.isArray(error) ? error[0] : error
  return {
    type,
    ...(typeof offset === "number" && { offset }),
    ...(typeof name === "string" && { error: name.toUpperCase().replaceAll("-", "_") }),
  }
}

/** What consumers were shown in one partition. */
export interface Shown {
  readonly partition: string
  readonly records: readonly (readonly [offset: number, value: unknown])[]
}

/**
 * The records that a part of a transaction reads: `[:poll {k [[offset v] …]}]` of a queue, and `[:r k [v …]]` of lists. A
 * list is read from its start, so the place of a value is as good as an offset.
 */
export function shownBy([name, first, list]: MicroOperation): readonly Shown[] {
  if (name === "r" && Array.isArray(list))
    return [{ partition: partitionOf(first), records: list.map((value, offset) => [offset, value]) }]
  if (name !== "poll" || typeof first !== "object" || first === null) return []
  return Object.entries(first).flatMap(([key, pairs]) => {
    const records = Array.isArray(pairs)
      ? pairs.filter((pair) => Array.isArray(pair) && typeof pair[0] === "number")
      : []
    return records.length === 0 ? [] : [{ partition: partitionOf(key), records }]
  })
}
