import { historyOf } from "../../src/index.ts"
import { checkResponses } from "../../src/oracle/history/judge-history.ts"
import type { KafkaRelease, ServerRelease } from "../../tools/real-servers/releases.ts"
import type { HistoryRecorder } from "../../tools/wire/recorder/history.ts"

export interface FindingRunOptions<On extends ServerRelease = KafkaRelease> {
  readonly release: On
  /** Everything is the same, except for the one thing that does the harm. */
  readonly isControl: boolean
  /** Folder with classes of the server to use in place of those in the jars. */
  readonly classes?: string | undefined
  /** Gets a line for each step. */
  readonly say: (line: string) => void
}

export interface FindingResult {
  /** The run violated a property. */
  readonly isViolated: boolean
  /** The answer to the question that the run asks, for people. */
  readonly result: readonly string[]
  /** What servers logged about it. */
  readonly logs: readonly string[]
}

/** An outcome that follows from what clients saw. */
export interface RecordedFindingResult extends FindingResult {
  readonly history: HistoryRecorder
}

/** A bug of Kafka, of ZooKeeper or of a client library, and how to reproduce it on real servers. */
export interface ReproducibleFinding<
  Seen extends FindingResult = FindingResult | RecordedFindingResult,
  On extends ServerRelease = KafkaRelease,
> {
  readonly says: string
  /** What `--control` does. */
  readonly control: string
  /** The first one is the default. */
  readonly releases: readonly [On, ...On[]]
  reproduce(attempt: FindingRunOptions<On>): Promise<Seen>
}

/** Whether the clients of a run saw Kafka violate a property. */
export function judgeRun(history: HistoryRecorder, logs: readonly string[]): RecordedFindingResult {
  const { verdict, violation } = checkResponses(historyOf(history.lines))
  const clients = (violation?.matters ?? []).map(
    ({ process, request, answer: response }) => `  client ${process} ${request} → ${response}`,
  )
  const summary =
    verdict === "passed"
      ? "a correct system could give all these responses."
      : (violation?.description ?? "no correct system gives these responses.")
  const result = [`${verdict}: ${summary}`, ...clients]
  return { isViolated: verdict !== "passed", result, logs, history }
}
