import type { MatchedOutput } from "./events.ts"
import { isIdField, isNumeric, parseFields } from "./fields.ts"
import type { RecordLedger } from "./ledger.ts"
import type { OutputBaseline, SinkBaseline } from "./profile.ts"
import { isDeadLetter, isEvidence, type RunSpecification } from "./specification.ts"

/*
 * Learns the baseline for `--expect baseline`: which fields of the outputs are the same in all runs without faults, and
 * can therefore be required of runs with faults. `differences.ts` does the comparison.
 */

/** A pseudo-field, whose value is the id of the input that an output belongs to. */
export const inputField = "its input"

/** The order within an array can depend on the order of processing, so it is not compared. */
export function valueIn({ output, ids }: MatchedOutput, field: string): string | undefined {
  const values = field === inputField ? ids : parseFields(output).get(field)
  return values?.length === 1 ? values[0] : values?.toSorted().join()
}

/** The values of these fields as one text. Two outputs count as equal if their signatures are. */
export const signatureOf = (one: MatchedOutput, fields: readonly string[]): string =>
  JSON.stringify(fields.map((field) => valueIn(one, field)))

export const lastOfEachKey = (outputs: readonly MatchedOutput[]): ReadonlyMap<string | null, MatchedOutput> =>
  new Map(outputs.filter(({ output }) => output.key !== null).map((one) => [one.output.key, one]))

/** The values of a field. Outputs without the field, such as tombstones, are skipped. */
const valuesIn = (outputs: readonly MatchedOutput[], field: string): readonly string[] =>
  outputs.map((one) => valueIn(one, field)).filter((value) => value !== undefined)

const isNumber = (outputs: readonly MatchedOutput[], field: string): boolean =>
  field !== inputField && valuesIn(outputs, field).every(isNumeric)

export const findMaximum = (outputs: readonly MatchedOutput[], field: string): number =>
  valuesIn(outputs, field)
    .filter(isNumeric)
    .reduce((most, value) => Math.max(most, Number(value)), Number.NEGATIVE_INFINITY)

/** The numbers that count or sum something. The others are ids, as the first column is in rows of numbers only. */
export function findAmountFields(fields: readonly string[], outputs: readonly MatchedOutput[]): readonly string[] {
  const numbers = fields.filter((field) => isNumber(outputs, field))
  const hasIdColumn = outputs.length > 1 && numbers.length === fields.length
  return numbers.filter((field) => !isIdField(field) && !(hasIdColumn && field === "column 1"))
}

type Runs = readonly (readonly MatchedOutput[])[]

const agree = (runs: Runs, summary: (outputs: readonly MatchedOutput[]) => unknown): boolean =>
  new Set(runs.map(summary)).size === 1
const signatures = (outputs: readonly MatchedOutput[], fields: readonly string[]): readonly string[] =>
  outputs.map((one) => signatureOf(one, fields)).sort()
const countDistinct = (outputs: readonly MatchedOutput[], fields: readonly string[]): number =>
  new Set(signatures(outputs, fields)).size

/** Adds the candidate fields one by one, and keeps each with which all runs still have the same set of outputs. */
function findStableFields(candidates: readonly string[], runs: Runs): readonly string[] {
  const stable: string[] = []
  for (const field of candidates)
    if (agree(runs, (outputs) => [...new Set(signatures(outputs, [...stable, field]))].join())) stable.push(field)
  return stable
}

/**
 * Whether a field holds ids from a database sequence. These agree between runs without faults, but a rollback or a
 * restart leaves gaps, so they are not compared.
 */
function isSerial(outputs: readonly MatchedOutput[], field: string): boolean {
  if (!(isIdField(field) || field === "column 1") || !isNumber(outputs, field)) return false
  const values = new Set(valuesIn(outputs, field))
  const last = findMaximum(outputs, field)
  return (
    values.size >= countDistinct(outputs, [inputField]) && [...values].every((one) => Number(one) > last - values.size)
  )
}

/** An aggregate often keeps the latest time of its inputs. That looks like an id, until an input is delivered again. */
const isTime = (field: string): boolean => /([tT]ime(stamp)?|[dD]ate|At|_at|\bts)$/.test(field)

/**
 * Whether a sink is traced: in each run one unambiguous link identifies the inputs, and all runs name the same ones.
 * `rivals` are two links that disagree, and `isGuess` marks a link that could match by chance.
 */
function isTracedIn(sink: string, ledgers: readonly RecordLedger[], runs: Runs, hasCache: boolean): boolean {
  const isMatched = ledgers.every(({ matches, missing }) => {
    const { links = [], rivals, isGuess } = matches.get(sink) ?? {}
    return links.some((link) => !(hasCache && isTime(link))) && !rivals && (!isGuess || missing.length === 0)
  })
  return isMatched && agree(runs, (outputs) => [...new Set(outputs.flatMap(({ ids }) => ids))].sort().join())
}

type ComparedFields = Pick<SinkBaseline, "fields" | "lastFields" | "totals" | "isTable" | "hasCounts">

/**
 * Chooses what later runs must match. `fields`: all runs have the same set of outputs in them. `lastFields`: each key
 * ends with the same value. `totals`: they reach the same maximum. `isTable`: updates of a key may be merged.
 * `hasCounts`: each output also appears equally often.
 */
function chooseComparedFields(
  wanted: readonly string[],
  runs: Runs,
  isTraced: boolean,
  hasCache: boolean,
): ComparedFields {
  const [outputs = []] = runs
  // Numeric fields are tried last. A serial number has the same set of values in each run, but is paired with other
  // records each time. Once it was chosen, no meaningful field could be added.
  const numbers = wanted.filter((field) => field !== "key" && isNumber(outputs, field))
  const candidates = [...wanted.filter((field) => !numbers.includes(field)), ...numbers]
  const stable = findStableFields(isTraced ? [inputField, ...candidates] : candidates, runs)
  const ends = runs.map((one) => [...lastOfEachKey(one).values()])
  const lastFields = stable.includes("key") ? findStableFields(candidates, ends) : []
  // A cache merges other updates after a fault, so amounts and times are compared only in the last value of each key.
  const merged = hasCache && !isTraced ? [...findAmountFields(lastFields, outputs), ...lastFields.filter(isTime)] : []
  const fields = stable.filter((field) => !merged.includes(field))
  // A running total has a different value in most outputs, and ends at the same maximum in each run.
  const totals = findAmountFields(wanted, outputs).filter(
    (field) =>
      ![...fields, ...lastFields].includes(field) &&
      countDistinct(outputs, [field]) > outputs.length / 2 &&
      agree(runs, (one) => findMaximum(one, field)),
  )
  const isTable = !fields.includes(inputField) && lastFields.some((field) => !fields.includes(field))
  const isBatched = isTraced && !fields.includes(inputField)
  // Faults change where a batch ends, and so its size and its sums.
  if (isBatched && !isTable) return { fields: [], lastFields: [], totals: [], isTable, hasCounts: false }
  return {
    fields,
    lastFields,
    totals,
    isTable,
    hasCounts: !isTable && agree(runs, (one) => signatures(one, fields).join()),
  }
}

/** Larger numbers are taken to be timestamps. */
const amountMax = 1e9

function learnSinkBaseline(sink: string, ledgers: readonly RecordLedger[], spec: RunSpecification): SinkBaseline {
  const isOwn = ({ output }: MatchedOutput): boolean => output.sink === sink
  const runs = ledgers.map(({ stored }) => stored.filter(isOwn))
  // The stores of Kafka Streams have a cache, which merges more updates after a fault.
  const hasCache = ledgers.some(({ matches }) => [...matches.keys()].some((topic) => topic.endsWith("-changelog")))
  const [outputs = []] = runs
  const isTraced = isTracedIn(sink, ledgers, runs, hasCache)
  const all = [...new Set(runs.flat().flatMap(({ output }) => [...parseFields(output).keys()]))].filter(
    (field) => !field.startsWith("header ") && !isDeadLetter(spec, sink),
  )
  const wanted = all.filter(
    (field) =>
      !spec.ignore.some((name) => `${field}.`.startsWith(`${name}.`)) && !(isTraced && isSerial(outputs, field)),
  )
  const compared = chooseComparedFields(wanted, runs, isTraced, hasCache)
  const leftOut = all.filter(
    (field) => ![...compared.fields, ...compared.lastFields, ...compared.totals].includes(field),
  )
  const amounts = findAmountFields(wanted, outputs).filter((field) => findMaximum(outputs, field) < amountMax)
  const isUpdated = !compared.hasCounts || ledgers.some(({ history }) => history.filter(isOwn).length > outputs.length)
  // Outputs replace each other, and none of their amounts can be compared, as with a counter that nobody resets.
  const isDrifting = isUpdated && amounts.length > 0 && amounts.every((field) => leftOut.includes(field))
  return { sink, outputs, isTraced, ...compared, leftOut, isDrifting }
}

/**
 * Learns the baseline from runs without faults on the same input. For a dead-letter topic, it records only which inputs
 * that contains.
 */
export const learnBaseline = (ledgers: readonly RecordLedger[], spec: RunSpecification): OutputBaseline =>
  [...new Set(ledgers.flatMap(({ stored }) => stored.map(({ output }) => output.sink)))]
    .filter((sink) => isEvidence(spec, sink))
    .map((sink) => learnSinkBaseline(sink, ledgers, spec))
    .filter(({ sink, isTraced }) => isTraced || !isDeadLetter(spec, sink))

/** Whether a baseline compares too little to notice a lost input. */
export function cannotDetectLoss({
  outputs,
  isTraced,
  isDrifting,
  fields,
  hasCounts,
  lastFields,
  totals,
  leftOut,
}: SinkBaseline): boolean {
  if (isTraced || totals.length > 0 || leftOut.length === 0) return false
  const isInformative = (field: string): boolean =>
    field !== "key" && (isNumber(outputs, field) || countDistinct(outputs, [field]) > 1)
  return isDrifting || !((hasCounts && outputs.length > 1) || [...fields, ...lastFields].some(isInformative))
}
