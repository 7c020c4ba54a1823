import { groupedBy } from "../../../support/collections.ts"
import { fieldsOf, isNumeric } from "./fields.ts"
import type { Appearance, Ledger } from "./ledger.ts"
import { isDeadLetter, type Specification } from "./specification.ts"

/** What the runs without faults agree on, for one sink. */
export interface SinkBaseline {
  readonly sink: string
  readonly outputs: readonly Appearance[]
  /** In these fields, each run has the same set of outputs. */
  readonly fields: readonly string[]
  /** Whether each of those outputs also appears equally often. */
  readonly hasCounts: boolean
  /** In these, each key ends with the same value. */
  readonly lastFields: readonly string[]
  /** These depend on the order of processing, but reach the same maximum, as a running total does. */
  readonly totals: readonly string[]
  readonly leftOut: readonly string[]
}

export type Baseline = readonly SinkBaseline[]

/** Stands for the input that an output belongs to. */
export const inputField = "its input"

/** The order within an array can depend on the order of processing, so it is not compared. */
export const valueIn = ({ output, ids }: Appearance, field: string): string | undefined =>
  (field === inputField ? ids : fieldsOf(output).get(field))?.toSorted().join()

export const signatureOf = (one: Appearance, fields: readonly string[]): string =>
  JSON.stringify(fields.map((field) => valueIn(one, field)))

export const lastOfEachKey = (outputs: readonly Appearance[]): ReadonlyMap<string | null, Appearance> =>
  new Map(outputs.filter(({ output }) => output.key !== null).map((one) => [one.output.key, one]))

export const isNumber = (outputs: readonly Appearance[], field: string): boolean =>
  field !== "key" && field !== inputField && outputs.every((one) => isNumeric(valueIn(one, field) ?? ""))

export const maximumOf = (outputs: readonly Appearance[], field: string): number =>
  outputs.reduce((most, one) => Math.max(most, Number(valueIn(one, field))), Number.NEGATIVE_INFINITY)

type Runs = readonly (readonly Appearance[])[]

const agree = (runs: Runs, summary: (outputs: readonly Appearance[]) => unknown): boolean =>
  new Set(runs.map(summary)).size === 1
const signatures = (outputs: readonly Appearance[], fields: readonly string[]): readonly string[] =>
  outputs.map((one) => signatureOf(one, fields)).sort()
const variety = (outputs: readonly Appearance[], fields: readonly string[]): number =>
  new Set(signatures(outputs, fields)).size

/** Takes each candidate with which the runs still agree. */
function stableAmong(candidates: readonly string[], runs: Runs): readonly string[] {
  const stable: string[] = []
  for (const field of candidates)
    if (agree(runs, (outputs) => [...new Set(signatures(outputs, [...stable, field]))].join())) stable.push(field)
  return stable
}

function sinkBaselineOf(sink: string, ledgers: readonly Ledger[], { ignore }: Specification): SinkBaseline {
  const runs = ledgers.map(({ stored }) => stored.filter(({ output }) => output.sink === sink))
  const [outputs = []] = runs
  const isTraced = ledgers.every(({ matches, missing }) => {
    const { links = [], rivals, isGuess } = matches.get(sink) ?? {}
    return links.length > 0 && !rivals && (!isGuess || missing.length === 0)
  })
  const all = [...new Set(runs.flat().flatMap(({ output }) => [...fieldsOf(output).keys()]))].filter(
    (field) => !field.startsWith("header "),
  )
  const wanted = all.filter((field) => !ignore.some((name) => field === name || field.startsWith(`${name}.`)))
  // A serial number agrees as a set, but would then rule out the fields that say what an output is. So numbers come last.
  const numbers = wanted.filter((field) => isNumber(outputs, field))
  const candidates = [...wanted.filter((field) => !numbers.includes(field)), ...numbers]
  const fields = stableAmong(isTraced ? [inputField, ...candidates] : candidates, runs)
  const lastFields = fields.includes("key")
    ? stableAmong(
        candidates,
        runs.map((one) => [...lastOfEachKey(one).values()]),
      )
    : []
  const isCompared = (field: string): boolean => fields.includes(field) || lastFields.includes(field)
  const totals = numbers.filter(
    (field) =>
      !isCompared(field) &&
      variety(outputs, [field]) > outputs.length / 2 &&
      agree(runs, (one) => maximumOf(one, field)),
  )
  const hasCounts = agree(runs, (one) => signatures(one, fields).join())
  return {
    sink,
    outputs,
    fields,
    hasCounts,
    lastFields,
    totals,
    leftOut: all.filter((field) => !isCompared(field) && !totals.includes(field)),
  }
}

/** Learns the specification from runs without faults on the same input. */
export const baselineOf = (ledgers: readonly Ledger[], spec: Specification): Baseline =>
  [
    ...groupedBy(
      ledgers.flatMap(({ stored }) => stored),
      ({ output }) => output.sink,
    ).keys(),
  ]
    .filter((sink) => !isDeadLetter(spec, sink))
    .map((sink) => sinkBaselineOf(sink, ledgers, spec))

/** Whether a comparison with it could not notice a lost input. */
export function isBlind({ outputs, fields, hasCounts, lastFields, totals, leftOut }: SinkBaseline): boolean {
  if (fields.includes(inputField) || totals.length > 0 || (hasCounts && outputs.length > 1)) return false
  return (
    leftOut.length > 0 &&
    ![...fields, ...lastFields].some(
      (field) => field !== "key" && (isNumber(outputs, field) || variety(outputs, [field]) > 1),
    )
  )
}
