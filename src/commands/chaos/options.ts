import { z } from "zod"
import { groupedBy } from "../../support/collections.ts"
import { QuorateError } from "../../support/errors.ts"
import { readText } from "../../support/file.ts"
import { refusal } from "../../support/problem.ts"
import { isMap } from "../../support/text.ts"
import { check, checkDocument, checkOptions } from "../../support/validate.ts"
import { parseText } from "../../support/yaml/document.ts"
import { apis } from "../../wire/kafka/messages.ts"
import { applicationProperties, faultId, faultLabel, faultNames, propertyNames } from "./catalogue.ts"
import { kindsIn } from "./plans.ts"
import type {
  Application,
  ApplicationProperty,
  ChaosOptions,
  ChaosReport,
  FaultName,
  FaultPlan,
  InputRecord,
} from "./types.ts"

const [name, seconds] = [z.string().min(1), z.number().positive().max(86_400)]
const faultSpellings = [...new Set([...faultNames.map(faultLabel), ...faultNames])]
const recordsMax = 10_000
const fileBytesMax = 16 * 2 ** 20

const inputRecord = z.strictObject({
  key: name,
  value: z.string().nullable(),
  id: name.optional(),
  headers: z.record(z.string(), z.string()).optional(),
})

/** What a saved failure holds. The command is no part of it, so that a file never starts a program. */
const saved = z
  .strictObject({
    // `startCluster` checks the values of its own options.
    brokers: z.int(),
    topics: z.record(z.string(), z.any()),
    kafka: name,
    set: z.record(z.string(), z.any()),
    input: z.union([name, z.array(name).max(1)]),
    output: z.union([name, z.array(name)]),
    records: z.array(inputRecord).min(1).max(recordsMax),
    promises: z.array(z.enum(propertyNames)),
    plan: z
      .array(
        z.strictObject({
          kind: z.enum(faultSpellings),
          at: z.enum(["record", ...Object.keys(apis)]),
          count: z.int().min(1),
        }),
      )
      .max(100),
    slow: seconds,
    outage: seconds,
    patience: seconds,
  })
  .partial()

const schema = saved
  .extend({
    port: z.int(),
    faults: z.array(z.enum(["default", ...faultSpellings])).min(1),
    properties: saved.shape.promises,
    timeout: seconds,
    runs: z.int().min(1),
    budget: seconds,
    seed: z.int(),
    parallel: z.int().min(1).max(64),
    match: z.unknown(),
    onFailure: z.unknown(),
    onProgress: z.unknown(),
    shouldStop: z.unknown(),
  })
  .partial()

/** The options with their defaults. */
export interface Setup extends Omit<ChaosOptions, "promises" | "patience"> {
  readonly input?: string | undefined
  readonly records?: readonly InputRecord[] | undefined
  readonly plan: FaultPlan | undefined
  readonly application: Application
  readonly output: readonly string[]
  readonly properties: readonly ApplicationProperty[]
  readonly slow: number
  readonly outage: number
  readonly timeout: number
  readonly parallel: number
}

function mistakeIn({ application, input, output, records, port, parallel }: Setup): string | undefined {
  if (typeof application !== "function" && !(Array.isArray(application) && application[0]))
    return "expected a function that starts the application, or its command as an array of strings"
  if (port && typeof application === "function")
    return "port: only for a command. A function receives the brokers in its argument"
  if (input === undefined && output.length === 0) return "expected the input topic, the output topic, or both"
  if (input === undefined && records) return "records: expected an input topic to write them to"
  if (input !== undefined && output.includes(input)) return `${input} cannot be both the input and an output`
  if (port && parallel > 1) return "a fixed port allows only one run at a time. Leave out port or parallel"
  const [twice] = [...groupedBy(records ?? [], ({ id, key }) => id ?? key)].find(([, same]) => same.length > 1) ?? []
  return twice && `records: ${twice} appears twice. If keys repeat, give each record an id that its output contains`
}

export const withFaultIds = (plan: FaultPlan<FaultName>): FaultPlan =>
  plan.map((fault) => ({ ...fault, kind: faultId(fault.kind) }))

export function setupOf(application: Application, options: ChaosOptions, platform = process.platform): Setup {
  checkOptions(schema, options)
  const {
    output = [],
    slow = 3,
    outage = 3,
    timeout = options.patience ?? 30,
    parallel = options.port ? 1 : 8,
  } = options
  const properties = propertyNames.filter(
    (one) =>
      applicationProperties[one].isDefault || options.properties?.includes(one) || options.promises?.includes(one),
  )
  const setup = {
    ...options,
    application,
    input: [options.input].flat()[0],
    records: options.records as Setup["records"],
    output: [...new Set([output].flat())],
    properties,
    plan: options.plan && withFaultIds(options.plan),
    slow,
    outage,
    timeout,
    parallel,
  }
  const mistake = mistakeIn(setup)
  if (mistake !== undefined) throw new QuorateError("USAGE", mistake)
  return platform === "win32" && typeof application !== "function" ? withoutGracefulStops(setup) : setup
}

/** Windows cannot send SIGTERM. A kill in its place would blame a correct application. */
function withoutGracefulStops(setup: Setup): Setup {
  const needsSignal = (name: string): boolean => name === "stop" || name === "second-instance"
  const named = (setup.plan?.map(({ kind }) => kind) ?? setup.faults)?.find(needsSignal)
  if (named !== undefined)
    throw new QuorateError("USAGE", `the fault ${named} needs SIGTERM, which Windows lacks. Leave it out, or use WSL`)
  return { ...setup, faults: kindsIn(setup.faults).filter((kind) => !needsSignal(kind)) }
}

const format = "quorate-chaos/1"

/** In the file format, `properties` is called `promises`, and `timeout` is called `patience`. */
export const savedText = (
  { properties, timeout, ...options }: ChaosOptions,
  { plan, story }: NonNullable<ChaosReport["failure"]>,
): string =>
  `${JSON.stringify({ format, story, ...saved.strip().parse({ promises: properties, patience: timeout, ...options, plan }) }, null, 2)}\n`

export function readSaved(file: string): ChaosOptions {
  const document = parseText(readText(file, 2 * fileBytesMax), file)
  checkDocument(document, z.object({ format: z.literal(format) }))
  const {
    promises: properties,
    patience: timeout,
    ...options
  } = saved
    .strip()
    .parse(
      checkDocument(document, saved.required({ plan: true }).extend({ format: name, story: z.array(name).optional() })),
    )
  return { ...options, properties, timeout }
}

/** One record on each line: JSON with `key` and `value`, or else just the value. */
export function readInputs(file: string): readonly InputRecord[] {
  const lines = readText(file, fileBytesMax).split(/\r\n?|\n/)
  return lines.flatMap((line, index) => {
    const refuse = (says: string): never => {
      throw refusal("BAD_SPEC", file, [{ line: index + 1, column: 1, says }])
    }
    if (line.trim() === "") return []
    if (index >= recordsMax) refuse(`expected at most ${recordsMax} lines`)
    const data = /^\s*[{[]/.test(line) ? jsonIn(line) : {}
    if (!isMap(data)) return refuse('expected one record on each line, such as {"key":"a","value":"b"}')
    if (!("key" in data && "value" in data)) return { key: `line-${index + 1}`, value: line }
    const text = (given: unknown): unknown =>
      typeof given === "string" || given === null ? given : JSON.stringify(given)
    const checked = check(inputRecord, { ...data, key: text(data.key), value: text(data.value) })
    return checked.ok
      ? checked.value
      : refuse(checked.mistakes.map(({ path, says }) => `${path.join(".")}: ${says}`).join("; "))
  })
}

export function jsonIn(line: string): unknown {
  try {
    return JSON.parse(line)
  } catch {
    return undefined
  }
}
