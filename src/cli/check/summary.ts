import {
  type BoundHit,
  type Coverage,
  type ExhaustiveReport,
  isNotice,
  type Property,
  type PropertyReport,
  type Report,
} from "../../engine/index.ts"
import { profileIn } from "../../spec/configuration.ts"
import { counted, grouped, wrapped } from "../../trace/text.ts"
import { whereText } from "../../trace/where.ts"
import { type Io, type Paint, paintFor } from "../io.ts"
import type { Checked } from "./run.ts"

/** The verdict, and of what. */
export function headLines({ scenario, verdict }: Checked, io: Io): readonly string[] {
  const paint = paintFor(io)
  const profile = profileIn(scenario.system, scenario.config)
  const mark = isFine(verdict) ? paint.good("✓") : paint.bad("✗")
  return [
    `${mark} ${paint.strong(verdict)}: ${scenario.file}`,
    ...wrapped(scenario.about, io.width, "  "),
    ...(profile === null ? [] : [`  With the rules of ${profile}`]),
    ...scenario.notes.flatMap((note) => wrapped(note, io.width, "  ")),
  ]
}

/** How much was run or searched. */
export const sizeLines = (checked: Checked, io: Io): readonly string[] =>
  wrapped(sizeSentence(checked), io.width, "  ").map(paintFor(io).faint)

/** Every promise and goal with what came of it, and what was covered. */
export function detailLines(checked: Checked, io: Io): readonly string[] {
  const { report } = checked
  return [
    ...(checked.isGoalSearch ? [] : propertyLines("Promises", promisesOf(report), checked, io)),
    ...propertyLines("Goals: situations that runs must reach, or a pass means little", goalsOf(checked), checked, io),
    ...noticeLines(checked, io),
    ...(report.engine === "random" ? coverageLines(report.coverage, io) : searchLines(report, io)),
  ]
}

/** The promises that were not broken, by their number. */
export function otherPromises({ report }: Checked): readonly string[] {
  const others = promisesOf(report).filter(({ verdict }) => verdict !== "violated")
  const kept = others.filter(({ verdict }) => isFine(verdict)).length
  const open = others.length - kept
  const parts = [
    ...(kept === 0 ? [] : [`${counted(kept, "other promise")} held`]),
    ...(open === 0 ? [] : [`${counted(open, "other promise")} not judged to the end`]),
  ]
  return parts.length === 0 ? [] : [`  ${parts.join(", ")}`]
}

const isFine = (verdict: string): boolean => ["holds", "holds-to-bound", "passed", "reached"].includes(verdict)

function sizeSentence({ report, seconds }: Checked): string {
  const { distinct, generated } = report.states
  const time = `${seconds.toFixed(1)} s`
  if (report.engine === "exhaustive")
    return `Exhaustive search: ${counted(distinct, "distinct state")} of ${grouped(generated)} generated, depth ${report.depth}; ${time}`
  const runs = `${counted(report.runs, "run")} with ${counted(report.steps, "step")}`
  return `Random runs: ${runs}, ${counted(distinct, "distinct state")}, the longest run ${report.depth} states; seed ${report.seed}; ${time}`
}

const promisesOf = ({ properties }: Report) => properties.filter(({ kind }) => kind !== "sometimes")
const noticesAmong = ({ properties }: Checked): ReadonlySet<string> =>
  new Set(properties.filter(isNotice).map(({ name }) => name))

const goalsOf = (checked: Checked) =>
  checked.report.properties.filter(({ kind, name }) => kind === "sometimes" && !noticesAmong(checked).has(name))

/** What breaks no promise, although a reader would not expect it: first what happened, then what was not seen. */
function noticeLines(checked: Checked, io: Io): readonly string[] {
  const { strong, bad, faint } = paintFor(io)
  const notices = checked.properties.filter(isNotice)
  const reportOf = (name: string) => checked.report.properties.find((report) => report.name === name)
  const part = (title: string, mark: string, some: typeof notices): readonly string[] =>
    some.length === 0
      ? []
      : [
          "",
          strong(title),
          ...some.flatMap(({ name, says }) => {
            const { runs } = reportOf(name) ?? {}
            const often = runs === undefined ? "" : ` (in ${counted(runs, "run")})`
            const [first = "", ...rest] = wrapped(`${says}${often}. How: --goal ${name}`, io.width - 2, "    ")
            return [`  ${mark} ${first.trimStart()}`, ...rest]
          }),
        ]
  const hasHappened = ({ name }: Property<object>): boolean => reportOf(name) !== undefined
  return [
    ...part("Happened, and no promise forbids it", bad("!"), notices.filter(hasHappened)),
    ...part(
      "Not promised either, and not seen in this check",
      faint("-"),
      notices.filter((one) => !hasHappened(one)),
    ),
  ]
}

function propertyLines(
  title: string,
  reports: readonly PropertyReport[],
  { properties }: Checked,
  io: Io,
): readonly string[] {
  if (reports.length === 0) return []
  const paint = paintFor(io)
  const lines = reports.flatMap((report) => {
    const says = properties.find(({ name }: Property<object>) => name === report.name)?.says ?? ""
    const [first = "", ...rest] = wrapped(`${report.name}: ${says}${outcome(report)}`, io.width - 2, "    ")
    const where =
      report.where === undefined
        ? []
        : wrapped(`where: ${whereText(report.where, { isWhole: true })}`, io.width, "    ", "      ")
    return [`  ${markOf(report, paint)} ${first.trimStart()}`, ...rest, ...where]
  })
  return ["", paint.strong(title), ...lines]
}

function markOf({ verdict }: PropertyReport, paint: Paint): string {
  if (isFine(verdict)) return paint.good("✓")
  return verdict === "not-judged" || verdict === "undecided" ? "?" : paint.bad("✗")
}

function outcome({ kind, verdict, runs }: PropertyReport): string {
  if (kind === "sometimes")
    return verdict === "reached"
      ? runs === undefined
        ? " (reached)"
        : ` (in ${counted(runs, "run")})`
      : ` (${verdict})`
  if (verdict === "violated" || verdict === "undecided" || verdict === "not-judged") return ` (${verdict})`
  return kind === "afterHealing" && runs !== undefined ? ` (judged in ${counted(runs, "run")})` : ""
}

/** The actions that have a budget or need none, and were still never possible. */
const neverPossible = ({ neverEnabled, withoutBudget = [] }: ExhaustiveReport["coverage"]): readonly string[] =>
  neverEnabled.filter((name) => !withoutBudget.includes(name))

function coverageLines(coverage: Coverage, io: Io): readonly string[] {
  const { actions, neverEnabled, withoutBudget = [], healed } = coverage
  const taken = Object.entries(actions).filter(([, count]) => count > 0)
  const counts = taken.map(([name, count]) => `${name} ${grouped(count)}`).join(", ")
  const missed = Object.keys(actions).filter((name) => actions[name] === 0 && !neverEnabled.includes(name))
  const healing =
    healed.runs === 0
      ? ""
      : `; ${counted(healed.runs, "run")} went on after faults had stopped, until nothing more happened`
  const part = (title: string, text: string): readonly string[] =>
    text === "" ? [] : wrapped(`${title}: ${text}`, io.width, "  ", "    ")
  return [
    "",
    ...wrapped(
      `Covered: ${taken.length} of ${counted(Object.keys(actions).length - withoutBudget.length, "action")}${healing}`,
      io.width,
      "",
      "  ",
    ),
    ...part("ran", counts),
    ...part("not possible wherever these runs tried them", neverPossible(coverage).join(", ")),
    ...part("did not run, and may be possible", missed.join(", ")),
    ...part("not counted, because their budget is 0", withoutBudget.join(", ")),
  ]
}

/** What there is to know of a graph of states that was searched. */
function searchLines(
  { graph, coverage, symmetry, learned, bytesPerState, workers, states }: ExhaustiveReport,
  io: Io,
): readonly string[] {
  const { outDegree, ends } = graph
  const share = learned.of === 0 ? 0 : 1 - learned.asked / learned.of
  const merged =
    symmetry === undefined
      ? []
      : [`  symmetry of ${symmetry.of.join(" and ")}: these states stand for ${counted(symmetry.represented, "state")}`]
  const unused = neverPossible(coverage)
  const never = graph.expanded === states.distinct ? "never possible" : "not possible in the states searched"
  return [
    "",
    `Searched: ${outDegree.mean.toFixed(1)} steps possible in a state on average, ${outDegree.max} at most; none in ${counted(ends, "state")}`,
    ...merged,
    ...(unused.length === 0 ? [] : wrapped(`${never}: ${unused.join(", ")}`, io.width, "  ", "    ")),
    `  ${bytesPerState} bytes per state, ${counted(workers, "thread")}; ${(share * 100).toFixed(2)} % of guards and effects answered from memory`,
  ]
}

/** What share of the states of a saved search the runs came across. */
export function knownLines({ report, known }: Checked): readonly string[] {
  if (known === undefined) return []
  const share = ((report.states.distinct / known.distinct) * 100).toFixed(1)
  const which = known.isComplete ? "that exist" : "that the saved search had found so far"
  return [`  The runs reached ${share} % of the ${counted(known.distinct, "state")} ${which}`]
}

const boundWords = {
  depth: "Runs were cut at the depth",
  states: "Not all states were visited: the limit on states was reached",
  memory: "Memory ran out; --max-memory sets a limit of your own, and --symmetry or smaller sizes need less",
  statesSeen: "Distinct states were counted only up to the limit",
  stopped: "It was stopped",
} as const satisfies Record<BoundHit["bound"], string>

const stoppedWords = {
  interrupted: "You stopped it; this is what was known by then",
  time: "The time of --budget was over",
  memory: "Memory ran out",
} as const

const healingCut =
  "Promises about what comes after healing are undecided: every fair run from every state has to be judged for them, and there were too many. Judge other promises without them (--property)"

/** What cut the run or the search short. */
export function boundLines({ report: { bounds }, stopped }: Checked, io: Io): readonly string[] {
  if (bounds.length === 0) return []
  const lines = bounds.flatMap(({ bound, limit, of }) => {
    const words = bound === "stopped" && stopped !== undefined ? stoppedWords[stopped] : boundWords[bound]
    const most = limit === undefined ? "" : ` (${grouped(limit)})`
    const healing = of === "fairRuns" ? ` ${healingCut}.` : ""
    return wrapped(`${words}${most}.${healing}`, io.width, "  ")
  })
  return ["", ...lines]
}
