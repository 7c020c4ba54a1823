import type { Coverage, ExhaustiveReport, Report } from "../../engine/index.ts"
import { counted, grouped, wrapped } from "../../support/text.ts"
import type { Io } from "../io.ts"

/** How many of the actions with a budget ran, and how many runs were followed until they came to rest. */
export function coveredLines(report: Report, io: Io): readonly string[] {
  const { actions, withoutBudget = [] } = report.coverage
  const ran = Object.values(actions).filter((count) => count > 0).length
  const all = counted(Object.keys(actions).length - withoutBudget.length, "action")
  const healed = report.engine === "random" ? report.coverage.healed.runs : 0
  const healing =
    healed === 0 ? "" : `; ${counted(healed, "run")} went on after faults had stopped, until nothing more happened`
  return wrapped(`Covered: ${ran} of ${all}${healing}`, io.width, "", "  ")
}

/** The same with the name of each action. */
export const fullCoverageLines = (report: Report, io: Io): readonly string[] => [
  ...coveredLines(report, io),
  ...(report.engine === "random" ? actionLines(report.coverage, io) : searchLines(report, io)),
]

/** The actions that have a budget or need none, and were still never possible. */
const neverPossible = ({ neverEnabled, withoutBudget = [] }: ExhaustiveReport["coverage"]): readonly string[] =>
  neverEnabled.filter((name) => !withoutBudget.includes(name))

function actionLines(coverage: Coverage, io: Io): readonly string[] {
  const { actions, neverEnabled, withoutBudget = [] } = coverage
  const taken = Object.entries(actions).filter(([, count]) => count > 0)
  const counts = taken.map(([name, count]) => `${name} ${grouped(count)}`).join(", ")
  const missed = Object.keys(actions).filter((name) => actions[name] === 0 && !neverEnabled.includes(name))
  const part = (title: string, text: string): readonly string[] =>
    text === "" ? [] : wrapped(`${title}: ${text}`, io.width, "  ", "    ")
  return [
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
    `Searched: ${outDegree.mean.toFixed(1)} steps possible in a state on average, ${outDegree.max} at most; none in ${counted(ends, "state")}`,
    ...merged,
    ...(unused.length === 0 ? [] : wrapped(`${never}: ${unused.join(", ")}`, io.width, "  ", "    ")),
    `  ${bytesPerState} bytes per state, ${counted(workers, "thread")}; ${(share * 100).toFixed(2)} % of guards and effects answered from memory`,
  ]
}
