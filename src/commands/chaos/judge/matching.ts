import { cached, groupedBy } from "../../../support/collections.ts"
import type { Name, RunEvent } from "./events.ts"
import { fieldsOf, isIdField, isNumeric } from "./fields.ts"

/* Which input does an output belong to? A link pairs a field of the inputs with a field of the outputs that has the same
 * value. The link that identifies the most inputs wins, so a quantity of 1 is not taken for the id 1. */

type Output = RunEvent<"output">

interface Named {
  readonly id: string
  readonly topic?: string | undefined
  readonly names: readonly Name[]
}

interface Link {
  readonly name: string
  readonly from: string
  readonly to: string
  readonly isNumeric: boolean
  readonly ids: Map<Output, Set<string>>
}

export interface Matches {
  /** Several for the result of a join, or for a batch. */
  idsOf(output: Output): readonly string[]
  /** The best links. */
  readonly links: readonly string[]
  /** Two fields that identify inputs equally well, and disagree. */
  readonly rivals: readonly string[] | undefined
  /** Whether only small numbers in a field without a telling name are the same. They could be counts. */
  readonly isGuess: boolean
}

/** For each text, the inputs that have it, and in which field. */
export type NameIndex = ReadonlyMap<string, readonly { readonly field: string; readonly id: string }[]>

/** Only a field that differs between all inputs of a topic identifies them. */
export function nameIndexOf(items: readonly Named[]): NameIndex {
  const all = items.flatMap(({ id, topic, names }) =>
    [["its id", id] as const, ...names].map(([field, text]) => ({ id, topic, field, text })),
  )
  const columns = [...groupedBy(all, ({ topic, field }) => `${topic} ${field}`).values()]
  const distinct = columns.filter((column) => new Set(column.map(({ text }) => text)).size === column.length)
  return groupedBy(distinct.flat(), ({ text }) => text)
}

const searchedMax = 1000

/** An id without a boundary around it, as in `invoice-order-4` or in Avro. */
function embeddedIn(text: string, index: NameIndex, lengths: readonly number[]): string | undefined {
  for (const length of lengths)
    for (let at = 0; at + length <= Math.min(text.length, searchedMax); at += 1) {
      const part = text.slice(at, at + length)
      if (index.has(part) && !/\d/.test(text.charAt(at + length)) && !isNumeric(part)) return part
    }
  return undefined
}

function mentionsIn(output: Output, index: NameIndex, lengths: readonly number[]): readonly Name[] {
  if (output.claims !== undefined) return [["id", output.claims]]
  const parts = [...fieldsOf(output)].flatMap(([field, texts]) => texts.map((text): Name => [field, text]))
  const words = parts.flatMap(([field, text]): Name[] =>
    index.has(text)
      ? [[field, text]]
      : (text.match(/[\w-]+/g) ?? []).map((word, at) => [isNumeric(word) ? `${field}#${at + 1}` : field, word]),
  )
  const whole: Name = ["value", output.value ?? ""]
  const found = [...words, whole].filter(([, text]) => index.has(text))
  if (found.length > 0) return found
  return [["key", output.key ?? ""] as const, whole].map(([field, text]) => [
    field,
    embeddedIn(text, index, lengths) ?? "",
  ])
}

const fieldOf = (to: string): string => to.replace(/#\d+$/, "")

function linksIn(outputs: readonly Output[], index: NameIndex): readonly Link[] {
  const links = new Map<string, Link>()
  const lengths = [...new Set([...index.keys()].map(({ length }) => length))]
    .filter((length) => length >= 4 && length <= 64)
    .sort((one, other) => other - one)
  for (const output of outputs)
    for (const [to, text] of mentionsIn(output, index, lengths))
      for (const { field: from, id } of index.get(text) ?? []) {
        const name = `${from} → ${to}`
        const link = cached(links, name, () => ({
          name,
          from,
          to,
          isNumeric: isNumeric(text) && text.length <= 5,
          ids: new Map(),
        }))
        cached(link.ids, output, () => new Set<string>()).add(id)
      }
  return [...links.values()]
}

const isTelling = (link: Link): boolean => !link.isNumeric || isIdField(link.to) || link.from === link.to

/** Higher is better, and an earlier criterion decides. */
function rankOf(link: Link): readonly number[] {
  const all = [...link.ids.values()].flatMap((ids) => [...ids])
  const breadth = all.length / link.ids.size
  return [
    new Set(all).size,
    -breadth,
    ...[!link.isNumeric, link.to === "key", link.from === link.to, isTelling(link)].map(Number),
  ]
}

const disagree = (one: Link, other: Link): boolean =>
  [...one.ids].some(([output, ids]) => [...(other.ids.get(output) ?? [])].some((id) => !ids.has(id)))

/** Matches the outputs of one sink. Links that were `learnt` come first, because after a loss a wrong link could look better. */
export function matchesOf(
  outputs: readonly Output[],
  index: NameIndex,
  learnt: readonly string[] = [],
  idField?: string,
): Matches {
  const isChosen = idField !== undefined && outputs.some((output) => fieldsOf(output).has(idField))
  const ranked = linksIn(outputs, index)
    .filter(({ to }) => !isChosen || fieldOf(to) === idField)
    .map((link) => ({ ...link, rank: learnt.includes(link.name) ? [1] : [0, ...rankOf(link)] }))
    .sort((one, other) => other.rank.map((value, at) => value - (one.rank[at] ?? 0)).find(Boolean) ?? 0)
  const [best] = ranked
  const equals = ranked.filter(({ rank }) => `${rank}` === `${best?.rank}`)
  const rival = best && equals.find((link) => disagree(best, link))
  // Outputs of another shape have their id elsewhere.
  const usable = ranked.filter((link) => link === best || isTelling(link))
  return {
    idsOf: (output) => [...(usable.find(({ ids }) => ids.has(output))?.ids.get(output) ?? [])],
    links: equals.map(({ name }) => name),
    rivals: rival && [best.to, rival.to].map(fieldOf),
    isGuess: best !== undefined && !isChosen && !isTelling(best),
  }
}
