// The header of a saved search: its format, its validation, and the identity that decides whether a search may resume
// it. A file begins with a title line, the length of the header in four bytes, and the header as JSON. The states
// follow, and checkpoint.ts reads and writes them.

import { isRecord, tryParseJson } from "../../support/collections.ts"
import { QuorateError, upgradeAdvice } from "../../support/errors.ts"
import type { Model } from "../model.ts"
import type { Property } from "../property.ts"
import { isSplits, type Splits } from "../splits/split.ts"
import type { TransitionFinding } from "./findings.ts"

/** Saves a search and loads it again. The engine has no access to files, so the caller stores the bytes. */
export interface Checkpoint {
  /** Whether it is time to save. Called between rounds. */
  isDue(): boolean
  /** Replaces the saved bytes atomically: if saving fails, the old bytes must remain. */
  save(parts: Iterable<Uint8Array>): void
  /** Returns the next `count` saved bytes, or fewer at the end. Undefined where nothing was saved. */
  readonly load: ((count: number) => Uint8Array) | undefined
}

export type CheckpointReader = NonNullable<Checkpoint["load"]>

/** How far a search has come. States are numbered in the order in which they were found. */
export interface SearchPosition {
  /** All states before this number are expanded. */
  readonly expanded: number
  /** Where the level that is being expanded ends, and its depth. */
  readonly levelEnd: number
  readonly depth: number
  /** States that are known. */
  readonly distinct: number
}

/** The part of a saved search that comes before its states, stored as JSON. */
export interface CheckpointHeader {
  readonly format: 2
  /** The identity of the search, see `identifySearch`. It is resumed only where this is the same, except for the actions. */
  readonly of: string
  readonly position: SearchPosition
  /** How often each action was taken, then the sums of `sumFields`. */
  readonly counts: readonly number[]
  /** The most transitions that one state has. */
  readonly widest: number
  readonly findings: readonly TransitionFinding[]
  /** Only for a model without `components`. */
  readonly splits?: Splits
  /** Every component with the values it has had, in the order of their numbers. */
  readonly components: readonly { readonly path: readonly string[]; readonly values: readonly string[] }[]
  /** Bits of each component in a packed row. */
  readonly widths: readonly number[]
}

const title = "quorate search\n"

export function encodeHeader(header: CheckpointHeader): readonly Uint8Array[] {
  const text = new TextEncoder().encode(JSON.stringify(header))
  return [new TextEncoder().encode(title), new Uint8Array(Int32Array.of(text.length).buffer), text]
}

export function readHeader(load: CheckpointReader): CheckpointHeader {
  const begins = new TextDecoder().decode(load(title.length))
  if (begins !== title) throw cannotResumeError("it does not begin like a saved search")
  const length = new Int32Array(readBytes(load, 4).buffer)[0] ?? 0
  const header = tryParseJson(new TextDecoder().decode(readBytes(load, length)))
  if (isRecord(header) && Number(header.format) > 2)
    throw cannotResumeError(`expected format 2, found ${header.format}. ${upgradeAdvice}`)
  if (!isHeader(header)) throw cannotResumeError("its header is damaged")
  return header
}

const isWhole = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0
const isText = (value: unknown): boolean => typeof value === "string"
const isListOf = (value: unknown, isRight: (entry: never) => boolean): boolean =>
  Array.isArray(value) && value.every((entry) => isRight(entry as never))

/** Whether parsed JSON has the fields of a header, with plausible values. */
function isHeader(value: unknown): value is CheckpointHeader {
  const {
    format,
    of,
    position,
    counts,
    widest,
    findings,
    splits = {},
    components,
    widths,
  } = (value ?? {}) as Partial<CheckpointHeader>
  const { expanded = -1, levelEnd = -1, depth, distinct = -1 } = (position ?? {}) as Partial<SearchPosition>
  return (
    format === 2 &&
    isText(of) &&
    isSplits(splits) &&
    [expanded, levelEnd, depth, distinct, widest].every(isWhole) &&
    expanded <= levelEnd &&
    levelEnd <= distinct &&
    isListOf(counts, Number.isFinite) &&
    isListOf(
      findings,
      (one: Partial<TransitionFinding> | null) =>
        isWhole(one?.property) && [one?.parent, one?.ordinal].every(Number.isInteger),
    ) &&
    isListOf(
      components,
      (one: Partial<CheckpointHeader["components"][number]> | null) =>
        isListOf(one?.path, isText) && isListOf(one?.values, isText),
    ) &&
    isListOf(widths, (width: number) => isWhole(width) && width < 32) &&
    (widths?.length ?? 0) <= (components?.length ?? 0)
  )
}

/** Reads exactly this many bytes into memory of their own. A caller may return a part of a larger buffer. */
export function readBytes(load: CheckpointReader, count: number): Uint8Array<ArrayBuffer> {
  const bytes = load(count)
  if (bytes.length !== count) throw cannotResumeError("it ends too early")
  return new Uint8Array(bytes)
}

export const cannotResumeError = (why: string): QuorateError =>
  new QuorateError("FILE", `the saved search cannot be resumed: ${why}`)

export const otherSearchError = (): QuorateError =>
  cannotResumeError(
    "it belongs to another search, with a different model, configuration, properties or version of quorate",
  )

/** What a saved search says about the states of a model. */
export interface KnownStates extends Pick<SearchIdentity, "properties" | "all"> {
  readonly model: string
  /** The `of` that the caller gave to the search. */
  readonly of: string
  readonly distinct: number
  /** Whether these are all reachable states. */
  readonly isComplete: boolean
  /** Whether symmetry was used, so that one saved state can represent several. */
  readonly symmetry: boolean
}

/** Reads how many states of a model a saved search knows. */
export function readKnownStates(load: CheckpointReader): KnownStates {
  const header = readHeader(load)
  const { position } = header
  const { model, of, properties, all, symmetry } = parseSavedIdentity(header)
  const isComplete = position.expanded === position.distinct
  return { model, of, properties, all, distinct: position.distinct, isComplete, symmetry }
}

/** What was searched. For a search to be resumed, only actions that it has never taken may differ. */
export interface SearchIdentity {
  readonly model: string
  readonly actions: readonly string[]
  readonly of: string
  readonly properties: readonly string[]
  readonly all: boolean
  readonly symmetry: boolean
}

export const identifySearch = <S extends object>(
  { name, actions }: Model<S>,
  properties: readonly Property<S>[],
  { of, all, symmetry }: Pick<SearchIdentity, "of" | "all" | "symmetry">,
): SearchIdentity => ({
  model: name,
  actions: actions.map((action) => action.name),
  of,
  properties: properties.map((property) => property.name),
  all,
  symmetry,
})

export function parseSavedIdentity(header: CheckpointHeader): SearchIdentity {
  const identity = (tryParseJson(header.of) ?? {}) as SearchIdentity
  const { model, of, actions, symmetry } = identity
  if (isText(model) && isText(of) && isListOf(actions, isText) && typeof symmetry === "boolean") return identity
  throw cannotResumeError("its header is damaged")
}
