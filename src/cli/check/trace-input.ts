import { isNone } from "../../commands/check/options.ts"
import type { Candidates } from "../../commands/replay/guesses.ts"
import { loadReplay } from "../../commands/replay/replay.ts"
import { describeEarlyEnd } from "../../incidents/report/ending-text.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { QuorateError } from "../../support/errors.ts"
import type { CommandContext } from "../context.ts"
import { readTraceDocument } from "../input/trace-file.ts"
import { showEventProgress } from "../print/event-progress.ts"
import type { CheckRequest } from "./run-options.ts"

/** Reads the trace or the incident whose events a check tries in other timings. */
export function loadTraceToCheck(given: string, request: CheckRequest, context: CommandContext): Candidates {
  const { systems, root, incidents, io } = context
  refuseScenarioOptions(given, request)
  const { overrides } = request
  const options = { systems, overrides, root, incidents, onEvent: showEventProgress(io) }
  const candidates = loadReplay(readTraceDocument(given, context, overrides), options)
  io.status("")
  const { incident } = candidates[0].trace
  if (!incident?.isCutShort) return candidates
  const replay = formatCommandLine(io.program, "replay", given)
  throw new QuorateError(
    "BAD_TRACE",
    `${given}: ${describeEarlyEnd(incident)}\nTo see the cluster at that point:\n  ${replay}`,
  )
}

/**
 * Rejects the options that choose how a scenario is searched, because the runs of a trace are timings of its events.
 */
function refuseScenarioOptions(file: string, request: CheckRequest): void {
  const { run, search } = request
  const given = {
    "engine exhaustive": run.engine === "exhaustive",
    "property none": isNone(request.properties),
    strategy: run.strategy,
    depth: run.depth,
    "max-states": run.maxStates,
    deadlock: request.deadlock,
    shard: request.shard,
    known: request.known,
    checkpoint: request.checkpoint,
    "checkpoint-every": request.checkpointEvery,
    symmetry: search.symmetry,
    all: search.all,
    verify: search.verify,
  }
  const [flag] = Object.entries(given).find(([, value]) => value !== undefined && value !== false) ?? []
  if (flag === undefined) return
  throw new QuorateError(
    "USAGE",
    `--${flag} is for a scenario, but ${file} is a trace, whose events check tries in random timings. Leave it out`,
  )
}
