import { parseDuration, parseSeed, parseWholeNumber } from "../../../src/cli/input/arguments.ts"
import { parseFeatures, type TestArguments } from "../../../src/cli/test/arguments.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { type LiveSystem, parseRuleName, selectRules } from "../catalog.ts"
import { shellFault } from "../concurrent/shell-fault.ts"
import { readCases } from "../files/cases.ts"
import { readKnown } from "../files/known.ts"
import { maxima, type SavedCase, type TestOptions } from "../options.ts"

/** Reads the options, and the files that they name. */
export function readOptions(values: TestArguments, system: LiveSystem): TestOptions {
  const timeout = parseDuration("timeout", values.timeout)
  if (timeout !== undefined && timeout > maxima.timeout)
    throw new QuorateError("USAGE", `--timeout: expected at most ${maxima.timeout}s, found ${values.timeout}`)
  if (values.fault?.trim() === "") throw new QuorateError("USAGE", "--fault: expected a command, found nothing")
  return {
    features: parseFeatures(values),
    runs: parseWholeNumber("runs", values.runs, 1),
    budget: parseDuration("budget", values.budget),
    seed: parseSeed(values.seed),
    parallel: parseWholeNumber("parallel", values.parallel, 1, maxima.parallel),
    timeout,
    clientProperties: values["command-config"],
    allowAdvertised: values["allow-advertised"],
    allowShared: values["allow-shared"],
    fault: values.fault === undefined ? undefined : shellFault(values.fault),
    faults: parseWholeNumber("faults", values.faults, 1),
    record: values.record,
    known: values.known?.flatMap((file) => readKnown(file, system)),
    replay: values.replay === undefined ? undefined : readReplayCases(values.replay, values, system),
  }
}

function readReplayCases(file: string, values: TestArguments, system: LiveSystem): readonly SavedCase[] {
  const useless = (["seed", "runs"] as const).find((option) => values[option] !== undefined)
  if (useless !== undefined)
    throw new QuorateError("USAGE", `--replay runs each saved case once, so it takes no --${useless}`)
  const features = parseFeatures(values)
  const rules = selectRules([system], features).map(({ name }) => name)
  const cases = readCases(file, system).filter(({ id }) => rules.includes(parseRuleName(id)))
  if (cases.length === 0) throw new QuorateError("USAGE", `${file} has no case of ${features?.join(" or ")}`)
  return cases
}
