import {
  type Checkpoint,
  type ExhaustiveOptions,
  type ExploreOptions,
  exhaustive,
  explore,
  noDeadlockIn,
  type Property,
  type Report,
} from "../../engine/index.ts"
import { withAllowedLosses } from "../../formats/spec/allowed-losses.ts"
import type { RunSettings, Scenario } from "../../formats/spec/scenario.ts"
import { QuorateError } from "../../support/errors.ts"
import { propertiesFor, watchedScenario } from "./chosen-properties.ts"
import { neverReached, withoutRuledOutGoals, withUnseenNotices } from "./goal.ts"
import type { Host } from "./host.ts"
import type { CheckOptions } from "./options.ts"
import type { Outcome, Running } from "./outcome.ts"
import { identityOf, isFormerSearch, knownIn, savedIn, savingIn, withFileName } from "./saved-search.ts"
import { crewOf } from "./threads/crew.ts"
import { referToSystem } from "./threads/jobs.ts"
import { newRunCrew } from "./threads/run-crew.ts"
import { bytesLeft } from "./watch.ts"

/** One exhaustive search, or random runs of one strategy, in the scenario's own cluster. `more` are options of those runs. */
export function runEngine(given: Scenario, running: Running, more: ExploreOptions = {}): Outcome {
  const { host, settings, request, shards } = running
  const { goal, shard } = request
  const scenario = watchedScenario(given, settings, request)
  const { model, allowedLosses } = scenario
  const chosen = goal === undefined ? propertiesFor(scenario, request.properties) : [neverReached(scenario, goal)]
  const properties = [
    ...withAllowedLosses(model, chosen, allowedLosses),
    ...(request.deadlock ? [noDeadlockIn(model)] : []),
  ]
  const known = request.known === undefined ? undefined : knownIn(host, request.known, scenario)
  const watch = { shouldStop: running.watch.shouldStop, onProgress: running.watch.onProgress }
  const saving = savingIn(host, request)
  const crew = newRunCrew(host, request, {
    ...referToSystem(given.system),
    config: given.config,
    isWatched: model !== given.model,
    properties: properties.map(({ name }) => name),
    allowedLosses,
    goal,
  })
  const { runs, depth, seed } = settings
  const strategy = settings.strategy === "mixed" ? undefined : settings.strategy
  const tallies = shards?.tallies
  const walked =
    settings.engine === "exhaustive"
      ? searchAll(host, scenario, properties, settings, request, watch, saving?.checkpoint)
      : explore(
          model,
          properties,
          defined<ExploreOptions>({ ...watch, ...more, runs, depth, seed, strategy, crew, shard, tallies }),
        )
  const threads = crew?.close() ?? 1
  const proved = request.properties === undefined ? withoutRuledOutGoals(scenario, walked) : walked
  const isWhole = goal === undefined && running.watch.stopped() === undefined
  const report = isWhole ? withUnseenNotices(scenario, properties, proved) : walked
  const workers = report.engine === "random" ? threads : report.workers
  return { scenario, properties, report, workers, known, checkpoint: saving?.result() }
}

function searchAll(
  host: Host,
  scenario: Scenario,
  properties: readonly Property<object>[],
  { depth, maxStates }: RunSettings,
  request: CheckOptions,
  watch: Pick<ExploreOptions, "shouldStop" | "onProgress">,
  checkpoint: Checkpoint | undefined,
): Report {
  const { model } = scenario
  const { checkpoint: file, search } = request
  const { all, verify } = search
  // Other threads know the properties of the model only.
  const workers = request.goal === undefined ? (search.workers ?? 1) : 1
  const symmetry = search.symmetry === "on"
  const crew = workers > 1 ? crewOf(host, scenario, workers, { symmetry, verify: verify === true }) : undefined
  const searchFrom = (place: Checkpoint | undefined): Report =>
    withFileName(file, () =>
      exhaustive(
        model,
        properties,
        defined<ExhaustiveOptions>({
          ...watch,
          depth,
          maxStates,
          all,
          verify,
          symmetry,
          crew,
          checkpoint: place,
          memoryLeft: (needed) => bytesLeft(host, request, needed),
          of: identityOf(scenario, place?.load === undefined || file === undefined ? undefined : savedIn(host, file)),
        }),
      ),
    )
  try {
    return searchFrom(checkpoint)
  } catch (error) {
    const isUnusable = error instanceof QuorateError && error.code === "FILE"
    if (!isUnusable || file === undefined || !isFormerSearch(savedIn(host, file), scenario)) throw error
    host.err(
      `note: ${file}: an earlier version of Quorate saved this search, and the model has changed: it begins again`,
    )
    return searchFrom(defined<Checkpoint>({ ...(checkpoint as Checkpoint), load: undefined }))
  }
}

/** Leaves out options that were not given, so that the defaults of the engine apply. */
function defined<T extends object>(options: { readonly [K in keyof T]?: T[K] | undefined }): T {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)) as T
}
