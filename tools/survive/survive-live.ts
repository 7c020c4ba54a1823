import { checkLiveOptions, type LiveOptions } from "../../src/commands/survive/options.ts"
import {
  analyzeInputs,
  buildReport,
  type ClusterAnalysis,
  type SurviveReport,
} from "../../src/commands/survive/survive.ts"
import { throwPrintable } from "../../src/deployment/read-clusters.ts"

/**
 * Like `survive`, for a running cluster at `kafka://HOST:PORT`. It sends only read-only requests.
 *
 * @example
 * const report = await surviveLive("kafka://localhost:9092", { require: ["broker 3"] })
 * const isSafeToStop = report.verdict === "passed"
 */
export async function surviveLive(url: string, options: LiveOptions = {}): Promise<SurviveReport> {
  return buildReport(await analyzeLive(url, options))
}

export async function analyzeLive(url: string, options: LiveOptions): Promise<readonly ClusterAnalysis[]> {
  try {
    checkLiveOptions(options)
    // With files alone, the wire layer is not loaded.
    const { survey } = await import("./survey/survey.ts")
    return analyzeInputs(options, [await survey(url, options)])
  } catch (error) {
    return throwPrintable(error)
  }
}
