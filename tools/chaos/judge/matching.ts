import { cached, groupBy } from "../../../src/support/collections.ts"
import type { IdCandidate, KafkaRunEvent } from "./events.ts"
import { findBinaryStrings, isBinary, isIdField, isNumeric, isSmallNumber, parseFields, searchedMax } from "./fields.ts"

/*
 * Finds the input that each output belongs to, without knowing the application. A link is a pair of an input field and
 * an output field that have equal values, such as `key → orderId`. The link that identifies the most inputs wins, so a
 * quantity of 1 is not mistaken for the id 1.
 */

type Output = KafkaRunEvent<"output">

/** The field that stands for the id of an input, and for the id that an output claims. */
const ownId = "its id"

/** `names` has the fields and values by which an output could refer to this input. */
interface IdentifiedInput {
  readonly id: string
  readonly topic?: string | undefined
  readonly names: readonly IdCandidate[]
}

/**
 * `from` is the input field, and `to` the output field. `ids` has the inputs that it gives each output. `isNumeric`
 * says that its first value was a small number, which can match by chance.
 */
interface Link {
  readonly name: string
  readonly from: string
  readonly to: string
  readonly isNumeric: boolean
  readonly ids: Map<Output, string[]>
}

export interface SinkMatches {
  /** The ids of an output's inputs. The result of a join and a batch have several. */
  idsOf(output: Output): readonly string[]
  /** False if the outputs have only an id that the input lacks, as when the response to a request was lost. */
  canTrace(input: IdentifiedInput): boolean
  /** The best links. */
  readonly links: readonly string[]
  /** Two fields that identify inputs equally well, and disagree. */
  readonly rivals: readonly string[] | undefined
  /**
   * Whether the best link rests only on small numbers, in a field that is not named like an id. They could be counts
   * that match by chance.
   */
  readonly isGuess: boolean
}

/** For each text, the inputs that have it, and in which field. */
export type InputIdIndex = ReadonlyMap<string, readonly { readonly field: string; readonly id: string }[]>

/** Only a field that differs between all inputs of a topic identifies them. */
export function buildIdIndex(items: readonly IdentifiedInput[]): InputIdIndex {
  const index = new Map<string, { field: string; id: string }[]>()
  for (const ofTopic of groupBy(items, ({ topic }) => topic).values()) {
    const columns = new Map<string, Map<string, string>>()
    const repeated = new Set<string>()
    for (const { id, names } of ofTopic)
      for (const [field, text] of [[ownId, id] as const, ...names]) {
        const column = cached(columns, field, () => new Map<string, string>())
        if (column.has(text)) repeated.add(field)
        else column.set(text, id)
      }
    for (const [field, column] of columns)
      if (!repeated.has(field)) for (const [text, id] of column) cached(index, text, () => []).push({ field, id })
  }
  return index
}

/** An id without a boundary around it, as in `invoice-order-4`. */
function findEmbeddedId(text: string, index: InputIdIndex, lengths: readonly number[]): string | undefined {
  for (const length of lengths)
    for (let at = 0; at + length <= Math.min(text.length, searchedMax); at += 1) {
      const part = text.slice(at, at + length)
      if (index.has(part) && !/\d/.test(text.charAt(at + length)) && !isNumeric(part)) return part
    }
  return undefined
}

function findMentionsInField(field: string, text: string, index: InputIdIndex): readonly IdCandidate[] {
  if (index.has(text)) return [[field, text]]
  const strings = isBinary(text) ? findBinaryStrings(field, text).filter(([, one]) => index.has(one)) : []
  if (strings.length > 0) return strings
  return (text.match(/[\w-]+/g) ?? [])
    .map((word, at): IdCandidate => [isNumeric(word) ? `${field}#${at + 1}` : field, word])
    .filter(([, word]) => index.has(word))
}

/**
 * The fields of an output that hold a text from the index. `claims` is an id that the application or the option `match`
 * has stated, so it needs no search.
 */
function findMentions(output: Output, index: InputIdIndex, lengths: readonly number[]): readonly IdCandidate[] {
  if (output.claims !== undefined) return [[ownId, output.claims]]
  const whole: IdCandidate = ["value", output.value ?? ""]
  const found = index.has(whole[1]) ? [whole] : []
  for (const [field, texts] of parseFields(output))
    for (const text of texts) found.push(...findMentionsInField(field, text, index))
  if (found.length > 0) return found
  return [["key", output.key ?? ""] as const, whole].map(([field, text]) => [
    field,
    findEmbeddedId(text, index, lengths) ?? "",
  ])
}

/** Drops the suffix, such as `#2`, that tells several ids within one field apart. */
const fieldOf = (to: string): string => to.replace(/#\d+$/, "")

function findLinks(outputs: readonly Output[], index: InputIdIndex): readonly Link[] {
  const links = new Map<string, Map<string, Link>>()
  const lengths = [...new Set([...index.keys()].map(({ length }) => length))]
    .filter((length) => length >= 4 && length <= 64)
    .sort((one, other) => other - one)
  for (const output of outputs)
    for (const [to, text] of findMentions(output, index, lengths))
      for (const { field: from, id } of index.get(text) ?? []) {
        const toField = cached(links, to, () => new Map<string, Link>())
        const link = cached(toField, from, () => ({
          name: `${from} → ${to}`,
          from,
          to,
          isNumeric: isSmallNumber(text),
          ids: new Map(),
        }))
        const ids = link.ids.get(output) ?? []
        if (!ids.includes(id)) link.ids.set(output, [...ids, id])
      }
  return [...links.values()].flatMap((toField) => [...toField.values()])
}

/** Whether a link is unlikely to match by chance, as a small number in an unrelated field can. */
const isReliable = (link: Link): boolean => !link.isNumeric || isIdField(link.to) || link.from === link.to

/** The scores of a link. Links are compared by the first score, then by the second, and so on. Higher is better. */
function rankLink(link: Link): readonly number[] {
  const all = [...link.ids.values()].flat()
  // The average number of inputs for one output. Of two links that identify equally many inputs, the narrower one wins.
  const breadth = all.length / link.ids.size
  // The "id" of an output is often a serial number of its own.
  const hasSameName = link.from === link.to && link.to !== "id"
  return [
    new Set(all).size,
    -breadth,
    ...[!link.isNumeric, link.to === "key", hasSameName, isReliable(link)].map(Number),
  ]
}

const disagree = (one: Link, other: Link): boolean =>
  [...one.ids].some(([output, ids]) => other.ids.get(output)?.some((id) => !ids.includes(id)))

/**
 * Matches the outputs of one sink. Links from calibration come first, because after a loss a wrong link could look
 * better.
 */
export function matchOutputs(
  outputs: readonly Output[],
  index: InputIdIndex,
  knownLinks: readonly string[] = [],
  idField?: string,
): SinkMatches {
  const isChosen = idField !== undefined && outputs.some((output) => parseFields(output).has(idField))
  const ranked = findLinks(outputs, index)
    .filter(({ to }) => !isChosen || fieldOf(to) === idField)
    .map((link) => ({ ...link, rank: knownLinks.includes(link.name) ? [1] : [0, ...rankLink(link)] }))
    .sort((one, other) => other.rank.map((value, at) => value - (one.rank[at] ?? 0)).find(Boolean) ?? 0)
  const [best] = ranked
  const equals = ranked.filter(({ rank }) => `${rank}` === `${best?.rank}`)
  const rival = best && equals.find((link) => disagree(best, link))
  // Outputs of another shape have their id elsewhere.
  const usable = ranked.filter((link) => link === best || isReliable(link))
  return {
    idsOf: (output) => usable.find(({ ids }) => ids.has(output))?.ids.get(output) ?? [],
    canTrace: ({ names }) => usable.some(({ from }) => names.some(([field]) => field === from)),
    links: equals.map(({ name }) => name),
    rivals: rival && [best.to, rival.to].map(fieldOf),
    isGuess: best !== undefined && !isChosen && !isReliable(best),
  }
}

/** The field of the outputs in the name of a link. */
export const outputFieldOf = (link: string): string => fieldOf(link.split(" → ").at(-1) ?? "")
