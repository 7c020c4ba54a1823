import { type LiveSystem, ruleIn, rulesOf } from "../../commands/test/catalog.ts"
import { shellFault } from "../../commands/test/concurrent/shell-fault.ts"
import { readCases } from "../../commands/test/files/cases.ts"
import { readKnown } from "../../commands/test/files/known.ts"
import { most, type SavedCase, type TestOptions } from "../../commands/test/options.ts"
import { QuorateError } from "../../support/errors.ts"
import { duration, seedNumber, wholeNumber } from "../input/arguments.ts"
import { featuresIn, type Values } from "./arguments.ts"

/** Reads the options, and the files that they name. */
export function optionsOf(values: Values, system: LiveSystem): TestOptions {
  const timeout = duration("timeout", values.timeout)
  if (timeout !== undefined && timeout > most.timeout)
    throw new QuorateError("USAGE", `--timeout: expected at most ${most.timeout}s, found ${values.timeout}`)
  if (values.fault?.trim() === "") throw new QuorateError("USAGE", "--fault: expected a command, found nothing")
  return {
    features: featuresIn(values),
    runs: wholeNumber("runs", values.runs, 1),
    budget: duration("budget", values.budget),
    seed: seedNumber(values.seed),
    parallel: wholeNumber("parallel", values.parallel, 1, most.parallel),
    timeout,
    clientProperties: values["command-config"],
    allowAdvertised: values["allow-advertised"],
    allowShared: values["allow-shared"],
    fault: values.fault === undefined ? undefined : shellFault(values.fault),
    faults: wholeNumber("faults", values.faults, 1),
    record: values.record,
    known: values.known?.flatMap((file) => readKnown(file, system)),
    replay: values.replay === undefined ? undefined : casesToReplay(values.replay, values, system),
  }
}

function casesToReplay(file: string, values: Values, system: LiveSystem): readonly SavedCase[] {
  const useless = (["seed", "runs"] as const).find((option) => values[option] !== undefined)
  if (useless !== undefined)
    throw new QuorateError("USAGE", `--replay runs each saved case once, so it takes no --${useless}`)
  const features = featuresIn(values)
  const rules = rulesOf([system], features).map(({ name }) => name)
  const cases = readCases(file, system).filter(({ id }) => rules.includes(ruleIn(id)))
  if (cases.length === 0) throw new QuorateError("USAGE", `${file} has no case of ${features?.join(" or ")}`)
  return cases
}
