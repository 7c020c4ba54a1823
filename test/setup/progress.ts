import type { Reporter, TestCase, TestModule, TestSpecification, TestSuite, Vitest } from "vitest/node"

/** Begins the line that names a failure. `scripts/run-suites.ts` collects these lines. */
export const failurePrefix = "Failed: "
/** The rest of a longer message is printed only below that line. */
const messageLengthMax = 600

type ErrorWithMessage = { readonly message?: string }

/** Prints each failure when it happens, and the verdict of each suite after its last file. Vitest prints both only after the run. */
export default class Progress implements Reporter {
  #vitest: Vitest | undefined
  #planned: readonly TestSpecification[] = []
  readonly #finished: TestModule[] = []

  onInit(vitest: Vitest): void {
    this.#vitest = vitest
  }

  /** With `--shard`, these are the files of all shards. Then no suite ends, and only vitest's summary gives the verdict. */
  onTestRunStart(files: readonly TestSpecification[]): void {
    this.#planned = files
  }

  onTestCaseResult(test: TestCase): void {
    if (!test.ok()) this.#printErrors(test.module, test.fullName, test.result().errors ?? [])
  }

  onTestSuiteResult(group: TestSuite): void {
    this.#printErrors(group.module, group.fullName, group.errors())
  }

  onTestModuleEnd(file: TestModule): void {
    this.#printErrors(file, "outside its tests", file.errors())
    this.#finished.push(file)
    const isOfSuite = ({ project }: TestModule | TestSpecification): boolean => project === file.project
    const finished = this.#finished.filter(isOfSuite)
    if (finished.length < this.#planned.filter(isOfSuite).length) return
    const failed = finished.filter((one) => !one.ok()).map(({ relativeModuleId }) => relativeModuleId)
    const verdict = failed.length === 0 ? "no file has failed" : `these files have failed: ${failed.join(", ")}`
    console.log(`Suite ${file.project.name} has ended, and ${verdict}`)
  }

  onTestRunEnd(_files: readonly TestModule[], unhandled: readonly ErrorWithMessage[]): void {
    for (const error of unhandled) printFailureLine("an error outside any test", error)
  }

  #printErrors({ project, relativeModuleId }: TestModule, place: string, errors: readonly ErrorWithMessage[]): void {
    for (const error of errors) {
      printFailureLine(`${relativeModuleId}: ${place}`, error)
      this.#vitest?.logger.printError(error, { project })
    }
  }
}

function printFailureLine(place: string, { message = "" }: ErrorWithMessage): void {
  console.error(`${failurePrefix}${place}: ${message.replace(/\s+/g, " ").slice(0, messageLengthMax)}`)
}
