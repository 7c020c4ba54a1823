import type { Shard } from "../../engine/index.ts"
import { QuorateError } from "../../errors.ts"
import type { Override } from "../../spec/overrides.ts"
import { checkStrategies, type RunSettings, type Scenario } from "../../spec/scenario.ts"
import { duration, memorySize, oneOf, parse, seedNumber, wholeNumber } from "../input/arguments.ts"
import { setOptions } from "../input/set-options.ts"
import { pageFile } from "../print/page-file.ts"
import { type PrintedForm, pictureOptions, printedForm } from "../print/picture-options.ts"
import { type Shown, shownBy, traceOptions } from "../print/violation-lines.ts"
import { workersMax } from "../process/search-threads.ts"
import { isNone } from "./chosen-properties.ts"

/** The options that `merge` shares with `check`. They do not change a result. */
export const mergeOptions = {
  workers: { type: "string" },
  "trace-dir": { type: "string" },
  ...traceOptions,
  ...pictureOptions,
} as const

/** The options of `check`. */
const checkOptions = {
  engine: { type: "string" },
  set: { type: "string", multiple: true },
  property: { type: "string", multiple: true },
  goal: { type: "string" },
  runs: { type: "string" },
  seed: { type: "string" },
  depth: { type: "string" },
  strategy: { type: "string" },
  budget: { type: "string" },
  "max-states": { type: "string" },
  "max-memory": { type: "string" },
  checkpoint: { type: "string" },
  "checkpoint-every": { type: "string" },
  known: { type: "string" },
  shard: { type: "string" },
  symmetry: { type: "string" },
  all: { type: "boolean" },
  verify: { type: "boolean" },
  deadlock: { type: "boolean" },
  strict: { type: "boolean" },
  ...mergeOptions,
} as const

/** The parsed options; undefined if they were not given. */
export interface CheckRequest {
  readonly scenarios: readonly string[]
  readonly overrides: readonly Override[]
  /** Undefined: those of the scenario. */
  readonly properties: readonly string[] | undefined
  /** The goal to look for, instead of a broken promise. */
  readonly goal: string | undefined
  readonly run: RunSettings
  readonly budget: number | undefined
  /** Whether the strategy `mixed` uses all of the budget, because no number of runs was given. */
  readonly isEndless: boolean
  readonly maxMemory: number | undefined
  /** The file in which an exhaustive search is saved, and the seconds between two saves. */
  readonly checkpoint: string | undefined
  readonly checkpointEvery: number
  /** The file of a saved search that random runs are compared with. */
  readonly known: string | undefined
  /** The part of the random runs to make. */
  readonly shard: Shard | undefined
  readonly traceDir: string | undefined
  /** Whether states in which nothing more can happen are judged too. */
  readonly deadlock: boolean
  /** Whether known defects and allowed losses are violations. */
  readonly strict: boolean
  readonly json: boolean
  /** What to print of traces in place of their stories. */
  readonly form: PrintedForm
  /** The file for a page about the violations. */
  readonly html: string | undefined
  readonly shown: Shown
  /** Whether to print each promise and all that was covered. */
  readonly verbose: boolean
  readonly search: SearchRequest
}

/** Options of exhaustive searches. Random runs have `workers` too. */
interface SearchRequest {
  readonly workers: number | undefined
  readonly symmetry: "on" | "off" | undefined
  readonly all: boolean | undefined
  readonly verify: boolean | undefined
}

/** Parses the words after `check`. */
export function checkRequest(args: readonly string[]): CheckRequest | "help" {
  const { values, positionals } = parse("check", args, checkOptions)
  if (values.help === true) return "help"
  if (values.goal !== undefined && (values.property !== undefined || values.deadlock === true))
    throw new QuorateError(
      "USAGE",
      "--goal looks for a situation and judges no promise; leave out --property and --deadlock",
    )
  if (values.shard !== undefined && values.known !== undefined)
    throw new QuorateError("USAGE", "--known compares all runs with a saved search; leave out --shard")
  const engine = oneOf("engine", values.engine, ["random", "exhaustive"])
  const strategy = oneOf("strategy", values.strategy, checkStrategies)
  return {
    scenarios: positionals.length === 0 ? ["default"] : positionals,
    overrides: setOptions(values.set, args),
    properties: values.property?.flatMap((names) => names.split(",").map((name) => name.trim())),
    goal: values.goal,
    run: given({
      engine,
      strategy,
      runs: wholeNumber("runs", values.runs, 1),
      depth: wholeNumber("depth", values.depth, 1),
      seed: seedNumber(values.seed),
      maxStates: wholeNumber("max-states", values["max-states"], 1),
    }),
    budget: duration("budget", values.budget),
    isEndless: values.budget !== undefined && values.runs === undefined,
    maxMemory: memorySize("max-memory", values["max-memory"]),
    checkpoint: values.checkpoint,
    checkpointEvery: duration("checkpoint-every", values["checkpoint-every"]) ?? 60,
    known: values.known,
    shard: shardIn(values.shard),
    traceDir: values["trace-dir"],
    deadlock: values.deadlock === true,
    strict: values.strict === true,
    json: values.json === true,
    form: printedForm(values),
    html: pageFile(values.html),
    shown: shownBy(values),
    verbose: values.verbose === true,
    search: {
      workers: wholeNumber("workers", values.workers, 1, workersMax),
      symmetry: oneOf("symmetry", values.symmetry, ["on", "off"]),
      all: values.all,
      verify: values.verify,
    },
  }
}

function shardIn(text: string | undefined): Shard | undefined {
  if (text === undefined) return undefined
  const [, index = 0, count = 0] = /^(\d{1,9})\/(\d{1,9})$/.exec(text)?.map(Number) ?? []
  if (index >= 1 && index <= count) return { index, count }
  throw new QuorateError("USAGE", `--shard: expected a part such as 3/16, from 1/16 to 16/16, found ${text}`)
}

type Loose<T> = { readonly [K in keyof T]: T[K] | undefined }

/** Only the settings that were given, so that they can replace those of the scenario. */
function given(settings: Loose<RunSettings>): RunSettings {
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined))
}

const ownOptions = {
  random: ["maxStates"],
  exhaustive: ["runs", "seed", "strategy"],
} as const satisfies Record<"random" | "exhaustive", readonly (keyof RunSettings)[]>

const spelled = { maxStates: "max-states", runs: "runs", seed: "seed", strategy: "strategy" } as const

/** The settings of a run: those of the command line, then those of the scenario. Options of the other engine are refused. */
export function settingsFor(scenario: Scenario, request: CheckRequest): RunSettings {
  const engine = request.run.engine ?? scenario.run.engine ?? "random"
  const other = engine === "random" ? "exhaustive" : "random"
  const odd = [
    ...ownOptions[engine].filter((option) => request.run[option] !== undefined).map((option) => spelled[option]),
    ...(engine === "exhaustive" && request.known !== undefined ? ["known"] : []),
    ...(engine === "exhaustive" && request.shard !== undefined ? ["shard"] : []),
    ...(engine === "random" && request.checkpoint !== undefined ? ["checkpoint"] : []),
    ...(engine === "random" ? searchOptions.filter((option) => isGiven(request.search[option])) : []),
  ][0]
  if (odd !== undefined) throw new QuorateError("USAGE", `--${odd} is for --engine ${other}, and this run is ${engine}`)
  const settings = { ...scenario.run, ...request.run, engine }
  return engine === "random" ? { ...settings, strategy: strategyFor(scenario, settings, request) } : settings
}

/** `mixed` draws faults by their budgets. It has no single model whose states could be compared or get stuck. */
function strategyFor({ model }: Scenario, { strategy }: RunSettings, request: CheckRequest): RunSettings["strategy"] {
  const odd = request.deadlock ? "deadlock" : request.known && "known"
  if (odd && request.run.strategy === "mixed")
    throw new QuorateError("USAGE", `--${odd} needs the runs of one model; leave out --strategy mixed`)
  const fits = !odd && !isNone(request.properties) && model.actions.some(({ spends }) => spends !== undefined)
  return strategy === undefined || (strategy === "mixed" && odd) ? (fits ? "mixed" : "swarm") : strategy
}

const searchOptions = ["symmetry", "all", "verify"] as const satisfies readonly (keyof SearchRequest)[]

const isGiven = (value: unknown): boolean => value !== undefined && value !== "off" && value !== false
