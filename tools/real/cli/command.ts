import type { RunCommand } from "../../../src/cli/commands.ts"
import { readTraceDocument } from "../../../src/cli/input/trace-file.ts"
import { type ReplayOnServers, replay as replayWith } from "../../../src/cli/replay/command.ts"
import { judgeReplay, loadReplay } from "../../../src/commands/replay/replay.ts"
import type { Cause } from "../../../src/report/report.ts"
import { chooseRealSubject } from "./real-subject.ts"

const replayOnServers: ReplayOnServers = (given, values, overrides, context) => {
  const { io, systems, root, incidents } = context
  const how = { systems, overrides, root, incidents, settles: values.settle }
  // If a file leaves a setting to guess, it has one candidate for each value, with Kafka's default first. Only the
  // first is run.
  const [candidate] = loadReplay(readTraceDocument(given, context, overrides), how)
  const { trace, obstacle } = chooseRealSubject(candidate.trace)
  // The cause, such as a known bug or a weak setting, is the one that a replay in the model finds. `within-guarantee`
  // means that nothing explains the violation.
  const findCause = (): Cause => {
    const { violations, tolerated } = judgeReplay([candidate], how).report
    return [...violations, ...tolerated][0]?.cause ?? { kind: "within-guarantee" }
  }
  const options = { release: values.release, isJson: values.json === true, junit: values.junit, findCause, obstacle }
  return import("./real.ts").then(({ replayReal }) => replayReal(trace, options, io))
}

/** `quorate replay`, with `--real`. */
export const replay: RunCommand = (args, context) => replayWith(args, context, replayOnServers)
