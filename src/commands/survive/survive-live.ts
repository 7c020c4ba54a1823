import { checkLiveOptions, type LiveOptions } from "./options.ts"
import { type Answer, answersTo, reportOf, type SurviveReport, throwPrintable } from "./survive.ts"

/** What a running cluster survives. It reads `kafka://HOST:PORT` with requests that change nothing. */
export async function surviveLive(url: string, options: LiveOptions = {}): Promise<SurviveReport> {
  return reportOf(await liveAnswersTo(url, options))
}

export async function liveAnswersTo(url: string, options: LiveOptions): Promise<readonly Answer[]> {
  try {
    checkLiveOptions(options)
    // With files alone, the wire layer is not loaded.
    const { survey } = await import("./survey/survey.ts")
    return answersTo(options, [await survey(url, options)])
  } catch (error) {
    return throwPrintable(error)
  }
}
