/**
 * Formats `where`, the details that a property returns about a violation, for models that have no sentence of their own
 * for it. For example, `{ broker: 1, leaderEpoch: 2 }` becomes "broker 1, leader epoch 2".
 */
import type { Where } from "../../engine/index.ts"
import { isRecord } from "../../support/collections.ts"
import { formatData, truncateAlike } from "../../support/text.ts"

/** Characters of a value at most, unless the whole value is wanted. */
const longestValue = 60

/**
 * Where a property is violated, as text. The key `what` becomes the heading. Unless `isWhole`, long values are cut, and
 * the entries that all maps have in common are left out.
 */
export function formatWhere({ what, ...others }: Where, { isWhole = false } = {}): string {
  const entries = Object.entries(isWhole ? others : withoutCommon(others))
  const texts = entries.map(([, value]) => (isWhole ? formatData(value) : formatShort(value)))
  const isLong = (text: string): boolean => !isWhole && text.length > longestValue
  const cut = truncateAlike(texts.filter(isLong), longestValue)
  const values = texts.map((text) => (isLong(text) ? (cut[texts.filter(isLong).indexOf(text)] ?? "") : text))
  const parts = entries.map(([name], index) => formatPart(name, values[index] ?? "")).join(", ")
  if (what === undefined) return parts
  const heading = typeof what === "string" ? what : formatData(what)
  return parts === "" ? heading : `${heading}: ${parts}`
}

/** The name of the process that a part of `where` may be about. An id is often a key of a map, and so a string. */
export const formatSubject = (name: string, value: unknown): string =>
  typeof value === "string" ? formatPart(name, value) : formatWhere({ [name]: value })

/** `offset 3`, and `client 1` for a client called client1. */
const formatPart = (name: string, value: string): string =>
  `${formatName(name)} ${value.replace(/\d+$/, "") === name ? value.slice(name.length) || value : value}`

/** `leaderEpoch` → `leader epoch` */
const formatName = (name: string): string =>
  name === "isr" ? "ISR" : name.replaceAll(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)

/** A list of numbers without brackets, as Kafka's tools print an ISR. */
function formatShort(value: unknown): string {
  if (!Array.isArray(value) || !value.every((item) => typeof item === "number")) return formatData(value)
  return value.length === 0 ? "none" : value.join(",")
}

/** Removes the entries that all maps have in common, for example of `answers` and `expected`. */
function withoutCommon(where: Where): Where {
  const maps = Object.values(where).filter(isRecord)
  const [first = {}] = maps
  const common = Object.keys(first).filter((key) =>
    maps.every((map) => formatData(map[key]) === formatData(first[key])),
  )
  if (maps.length < 2 || common.length === 0) return where
  const left = (map: Readonly<Record<string, unknown>>) =>
    Object.fromEntries(Object.entries(map).filter(([key]) => !common.includes(key)))
  return Object.fromEntries(Object.entries(where).map(([key, value]) => [key, isRecord(value) ? left(value) : value]))
}
