import type { JudgedSystem } from "./judged-system.ts"
import { newEventReader } from "./read/event-reader.ts"
import type { Header, History } from "./read/history.ts"
import type { HistoryEvent } from "./read/line.ts"
import { linesIn, operationsAt } from "./read/lines-in.ts"
import { settingsOf } from "./read/settings.ts"
import { type HistoryReport, withOrigins } from "./report.ts"

export interface JudgeHistoryOptions {
  /** Settings that replace those in the `config` of the header. */
  readonly config?: Readonly<Record<string, unknown>>
  /** Ends the judgement early. Then the verdict is `undecided`, unless something was found. */
  readonly shouldStop?: () => boolean
  /** Gets the verdict as soon as it is known, before a violation is explained. */
  readonly onVerdict?: (verdict: HistoryReport["verdict"]) => void
}

/** Gives the lines of a history to the checker of its system, and reports what that finds. */
export function reportOn<E extends HistoryEvent, C>(
  system: JudgedSystem<E, C>,
  history: History,
  header: Header,
  { shouldStop = () => false, onVerdict, config = {} }: JudgeHistoryOptions,
): HistoryReport {
  const checker = system.checker(settingsOf(system, history, header, config), {
    shouldStop,
    lines: () => linesIn<E>(system, history),
    operationsAt: (places) => operationsAt<E>(system, history, places),
  })
  const reader = newEventReader<E>(system, history)
  /** The numbers of the lines that were read. */
  const requests: number[] = []
  const answers: number[] = []
  let hasSucceeded = false
  let isStopped = false
  for (const line of linesIn(system, history, reader)) {
    isStopped = shouldStop()
    if (isStopped) break
    if (line.request === undefined) requests.push(line.number)
    else answers.push(line.number)
    hasSucceeded ||= line.event.type === "ok"
    if (!checker.add(line)) break
  }
  const leftOut = history.leftOut?.() ?? []
  // What was left out may show what is missing at the end.
  const checked = checker.end(!isStopped && leftOut.length === 0)
  const { findings, undecided } = checked
  const isOpen = isStopped || undecided.length > 0
  const verdict = findings.length > 0 ? "violated" : isOpen ? "undecided" : hasSucceeded ? "allowed" : "unreached"
  onVerdict?.(verdict)
  const originOf = history.originOf ?? ((number: number) => number)
  const [violation, ...others] = findings.map((one) => withOrigins(one.explain(), originOf))
  const until = findings[0]?.line ?? Number.POSITIVE_INFINITY
  const operations = answers.findLastIndex((number) => number < until) + 1
  const explained = operations + requests.findLastIndex((number) => number <= until) + 1
  return {
    system: system.name,
    verdict,
    explained: explained === 0 || history.originOf === undefined ? explained : originOf(explained + 1),
    operations,
    parts: checked.parts,
    get witness() {
      return checked.witness()
    },
    ...(violation && { violation }),
    ...(others.length > 0 && { others }),
    undecided: undecided.map(({ part, line }) => ({ part, line: originOf(line) })),
    leftOut: [...leftOut, ...reader.leftOut(), ...checked.leftOut],
  }
}
