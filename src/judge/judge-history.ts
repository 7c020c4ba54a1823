import { invariant, QuorateError } from "../errors.ts"
import { check } from "../spec/check.ts"
import { suggestion } from "../spec/nearest.ts"
import { dotted } from "../spec/problem.ts"
import { explained, linesIn } from "./by-model/explain.ts"
import { newJudge, type Stop } from "./by-model/judge.ts"
import type { JudgedSystem } from "./judged-system.ts"
import { kafkaHistories } from "./kafka/index.ts"
import { newLastReads } from "./last-reads.ts"
import { newEventReader } from "./read/event-reader.ts"
import { type Header, type History, headerOf, placeIn } from "./read/history.ts"
import type { HistoryEvent } from "./read/line.ts"
import { lineSchema } from "./read/line-schema.ts"
import { registerHistories } from "./register/index.ts"
import { type HistoryReport, type HistoryViolation, type ToldOperation, withOrigins } from "./report.ts"
import { type Timeline, timelineIn } from "./timeline.ts"
import { zooKeeperHistories } from "./zookeeper/index.ts"

export interface JudgeHistoryOptions {
  /** Ends the judgement early. Then the verdict is `undecided`, unless something was found. */
  readonly shouldStop?: () => boolean
}

type JudgeSystem = (history: History, header: Header, options: Required<JudgeHistoryOptions>) => HistoryReport
type DrawSystem = (history: History, matters: readonly number[]) => Timeline

const judges: Readonly<Record<string, JudgeSystem>> = {
  [kafkaHistories.name]: judgeOf(kafkaHistories),
  [zooKeeperHistories.name]: judgeOf(zooKeeperHistories),
  [registerHistories.name]: judgeOf(registerHistories),
}

const timelines: Readonly<Record<string, DrawSystem>> = {
  [kafkaHistories.name]: (history, matters) => timelineIn(kafkaHistories, history, matters),
  [zooKeeperHistories.name]: (history, matters) => timelineIn(zooKeeperHistories, history, matters),
  [registerHistories.name]: (history, matters) => timelineIn(registerHistories, history, matters),
}

/** What a timeline needs to know of a verdict. */
type Judged = Pick<HistoryReport, "system"> & {
  readonly violation?: Pick<HistoryViolation, "line"> & {
    readonly matters: readonly Pick<ToldOperation, "lines">[]
  }
}

/** The operations of a history that was judged, as bars in time. */
export function timelineOf(history: History, { system, violation }: Judged): Timeline {
  const draw = timelines[system]
  invariant(draw !== undefined, "a history that was judged has a known system")
  const lines = [violation?.line ?? [], ...(violation?.matters ?? []).map((one) => one.lines)].flat()
  return draw(history, lines)
}

/** Any line of a history that can be judged. */
export const historyLine = lineSchema([kafkaHistories, zooKeeperHistories, registerHistories])

/** Whether a correct system could have given the answers in a history. */
export function judgeHistory(history: History, options: JudgeHistoryOptions = {}): HistoryReport {
  const header = headerOf(history)
  const judge = Object.hasOwn(judges, header.system) ? judges[header.system] : undefined
  if (judge !== undefined) {
    const report = judge(history, header, { shouldStop: () => false, ...options })
    return history.originOf === undefined ? report : withOrigins(report, history.originOf)
  }
  const valid = suggestion(header.system, Object.keys(judges))
  throw new QuorateError(
    "BAD_HISTORY",
    `${placeIn(history, 1)}: system: expected a known system, found ${header.system}${valid}`,
  )
}

function judgeOf<E extends HistoryEvent, C, S extends object>(system: JudgedSystem<E, C, S>): JudgeSystem {
  return (history, header, options) => {
    const config = configOf(system, history, header)
    const judge = newJudge(system, config)
    const count = { explained: 0, operations: 0 }
    let isStopped = false
    let stop: Stop<E, S> | undefined
    const reader = newEventReader<E>(system, history)
    const lastReads = newLastReads()
    for (const line of linesIn(system, history, reader)) {
      isStopped = options.shouldStop()
      stop = isStopped ? undefined : judge.add(line)
      if (isStopped || stop !== undefined) break
      lastReads.add(line, system.partsOf(line))
      count.explained += 1
      if (line.request !== undefined) count.operations += 1
    }
    // What was left out may show what is missing at the end.
    const leftOut = history.leftOut?.() ?? []
    if (!isStopped && leftOut.length === 0) stop ??= judge.end()
    const undecided = judge.undecided()
    const parts = judge.parts()
    const violation = firstViolation(stop === undefined ? undecided : [stop], (one) =>
      explained(system, config, history, one, options),
    )
    const isOpen = isStopped || undecided.length > 0
    return {
      system: system.name,
      verdict: violation ? "violated" : isOpen ? "undecided" : count.operations === 0 ? "unreached" : "allowed",
      ...count,
      parts: parts.length,
      witness: parts.map(({ part, states }) => ({ part, lines: states.slice(0, 1).flatMap(system.witness) })),
      ...(violation && { violation }),
      undecided: undecided.map(({ part, line }) => ({ part, line: line.number })),
      leftOut: [...leftOut, ...reader.leftOut(), ...(violation ? [] : lastReads.leftOut())],
    }
  }
}

function firstViolation<T, V>(all: readonly T[], violationOf: (one: T) => V | undefined): V | undefined {
  for (const one of all) {
    const violation = violationOf(one)
    if (violation !== undefined) return violation
  }
  return undefined
}

function configOf<E extends HistoryEvent, C, S extends object>(
  { settings }: JudgedSystem<E, C, S>,
  history: History,
  header: Header,
): C {
  const config = check(settings, header.config)
  if (config.ok) return config.value
  const says = config.mistakes.map(({ path, says: what }) => `${dotted(["config", ...path])}: ${what}`)
  throw new QuorateError("BAD_HISTORY", `${placeIn(history, 1)}: ${says.join("; ")}`)
}
