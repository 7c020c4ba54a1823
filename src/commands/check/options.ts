// The options of a check, and how they combine with the scenario's own settings for its runs.

import type { Shard } from "../../engine/index.ts"
import type { RunSettings, Scenario } from "../../formats/spec/scenario.ts"
import type { IncidentTrace } from "../../incidents/report/incident-trace.ts"
import type { searchTimings } from "../../incidents/timings/search.ts"
import type { runWeakScripts } from "../../incidents/weak-settings.ts"
import { QuorateError } from "../../support/errors.ts"
import type { Candidates } from "../replay/guesses.ts"
import type { TraceEvents } from "./trace-events.ts"

/** How to check a scenario. `run` has only the settings that replace those of the scenario. */
export interface CheckOptions {
  /** Undefined: those of the scenario. */
  readonly properties?: readonly string[] | undefined
  /** The goal to look for, instead of a violated property. */
  readonly goal?: string | undefined
  /** Set if the runs are timings of the events of a trace. */
  readonly trace?: TraceEvents | undefined
  /** Set if they are timings of the events of an incident. */
  readonly incident?: IncidentToCheck | undefined
  /**
   * Runs the few fixed events with which each weak setting loses a record. It is passed in, because only the models of
   * a cluster load that code.
   */
  readonly runWeakScripts?: typeof runWeakScripts | undefined
  readonly run: RunSettings
  readonly budget?: number | undefined
  /** Whether the strategy `mixed` uses all of the budget, because no number of runs was given. */
  readonly isEndless: boolean
  /** Set if the host ends an endless search by interrupting it. That counts as the end of its time. */
  readonly endsWhenStopped?: boolean
  readonly maxMemory?: number | undefined
  /** The file in which an exhaustive search is saved, and the seconds between two saves. */
  readonly checkpoint?: string | undefined
  readonly checkpointEvery?: number | undefined
  /** The file of a saved search that random runs are compared with. */
  readonly known?: string | undefined
  /** The part of the random runs to make. */
  readonly shard?: Shard | undefined
  /** Whether states in which nothing more can happen are checked too. */
  readonly deadlock: boolean
  /** Whether known bugs and allowed losses are violations. */
  readonly strict: boolean
  /** Whether the liveness properties are left out. */
  readonly isSafetyOnly?: boolean
  /** Whether the properties of the servers' internal state are left out. */
  readonly isClientsOnly?: boolean
  /** Whether stderr also gets the thread count and early progress. */
  readonly verbose?: boolean
  readonly search: SearchRequest
}

/** An incident, with the code that only some models and commands load. */
export interface IncidentToCheck {
  /** The settled run of each cluster that the file can stand for. */
  readonly candidates: Candidates<IncidentTrace>
  readonly searchTimings: typeof searchTimings
}

/** Options of exhaustive searches. Random runs have `workers` too. */
interface SearchRequest {
  readonly workers?: number | undefined
  readonly symmetry?: "on" | "off" | undefined
  readonly all?: boolean | undefined
  readonly verify?: boolean | undefined
}

/**
 * The settings of a run: those of the command line, then those of the scenario. Options of the other engine are
 * rejected.
 */
export function resolveRunSettings(scenario: Scenario, request: CheckOptions): RunSettings {
  const { run, known, shard, checkpoint } = request
  const { symmetry, all, verify } = request.search
  const engine = run.engine ?? scenario.run.engine ?? "random"
  const other = engine === "random" ? "exhaustive" : "random"
  const flags = {
    random: { runs: run.runs, seed: run.seed, strategy: run.strategy, known, shard },
    exhaustive: { "max-states": run.maxStates, checkpoint, symmetry: symmetry === "on", all, verify },
  }
  const conflictingFlag = Object.entries(flags[other]).find(([, value]) => value !== undefined && value !== false)?.[0]
  if (conflictingFlag !== undefined)
    throw new QuorateError("USAGE", `--${conflictingFlag} is for --engine ${other}, and this run is ${engine}`)
  const settings = { ...scenario.run, ...run, engine }
  return engine === "random" ? { ...settings, strategy: chooseStrategy(scenario, settings, request) } : settings
}

/**
 * The default is `mixed`, but that generates faults by their budgets, so a model without budgets gets `swarm`. `mixed`
 * also uses many models, whereas `--known` compares the states of one model, and `--deadlock` looks for a stuck state
 * in one.
 */
function chooseStrategy(
  { model }: Scenario,
  { strategy }: RunSettings,
  request: CheckOptions,
): RunSettings["strategy"] {
  const conflictingFlag = request.deadlock ? "deadlock" : request.known && "known"
  if (conflictingFlag && request.run.strategy === "mixed")
    throw new QuorateError(
      "USAGE",
      `--${conflictingFlag} needs all runs to use the same cluster; leave out --strategy mixed`,
    )
  const fits =
    !conflictingFlag && !isNone(request.properties) && model.actions.some(({ spends }) => spends !== undefined)
  if (strategy === undefined) return fits ? "mixed" : "swarm"
  return strategy === "mixed" && conflictingFlag ? "swarm" : strategy
}

/** Whether the user asked for runs that check nothing. */
export const isNone = (names: readonly string[] | undefined): boolean => names?.length === 1 && names[0] === "none"
