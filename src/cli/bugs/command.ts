import { join } from "node:path"
import { type Examined, examine, type Figures, isAsExpected } from "../../commands/bugs/examine.ts"
import { recordedFigures } from "../../commands/bugs/recorded.ts"
import { type Bug, entryOf, idJson, type OutOfScope, readCorpus } from "../../formats/spec/bugs.ts"
import { realServersText } from "../../formats/spec/on-real-servers.ts"
import { overridesOf } from "../../formats/spec/overrides.ts"
import { columns, widest } from "../../support/columns.ts"
import { QuorateError } from "../../support/errors.ts"
import { counted, wrapped } from "../../support/text.ts"
import type { Context } from "../context.ts"
import { exitCodes, exitInterrupted } from "../exit.ts"
import { parse } from "../input/arguments.ts"
import { type Io, paintFor } from "../io.ts"
import { storyOnly, traceLines } from "../print/violation-lines.ts"
import { bugsHelp } from "./help.ts"
import { matrix } from "./matrix.ts"

const bugsOptions = {
  matrix: { type: "boolean" },
  "max-states": { type: "string" },
  budget: { type: "string" },
} as const
const matrixOptions = ["max-states", "budget"] as const

/** `quorate bugs [ID…]`: all published bugs with the results of their last run, or some of them reproduced now. */
export function bugs(args: readonly string[], context: Context): number {
  const { io, root, systems, help } = context
  const { values, positionals } = parse("bugs", args, bugsOptions)
  if (values.help === true) return help(bugsHelp)
  const corpus = readCorpus(join(root, "spec/bugs"))
  const { bugs: all, outOfScope } = corpus
  if (values.matrix === true) return matrix(corpus, positionals, values, context)
  const odd = matrixOptions.find((option) => values[option] !== undefined)
  if (odd !== undefined) throw new QuorateError("USAGE", `bugs: --${odd} is for --matrix`)
  if (positionals.length === 0) {
    const figures = recordedFigures(root, all)
    const listed = all.map((bug, index) => ({ ...figures[index], ...idJson(bug), real: bug.real }))
    if (values.json === true) io.out(JSON.stringify({ bugs: listed, outOfScope }, null, 2))
    else for (const line of [...table(all, figures, io), ...outsideLines(outOfScope, io)]) io.out(line)
    return 0
  }
  const chosen = positionals.map((given) => entryOf(given, corpus))
  const outside = chosen.filter((entry) => "outOfScope" in entry)
  const examined: Examined[] = []
  for (const bug of chosen.filter((entry) => "document" in entry)) {
    if (io.isInterrupted()) break
    const one = examine(bug, systems, { shouldStop: io.isInterrupted })
    examined.push(one)
    if (values.json !== true) for (const line of examinedLines(one, io)) io.out(line)
  }
  const figures = examined.map((one) => ({ ...one.figures, ...idJson(one.bug), real: one.bug.real }))
  if (values.json === true) io.out(JSON.stringify({ bugs: figures, outOfScope: outside }, null, 2))
  else for (const line of outsideLines(outside, io)) io.out(line)
  if (io.isInterrupted()) return exitInterrupted
  return examined.every(({ bug, figures }) => isAsExpected(bug, figures)) ? 0 : exitCodes.violated
}

/** The bugs that the models cannot show, each with the reason. */
function outsideLines(all: readonly OutOfScope[], io: Io): readonly string[] {
  if (all.length === 0) return []
  const { strong, faint } = paintFor(io)
  return [
    "",
    `Out of scope: ${all.length}`,
    ...all.flatMap(({ id, says, outOfScope }) => [
      strong(id),
      ...wrapped(says, io.width, "  "),
      ...wrapped(outOfScope, io.width, "  ").map(faint),
    ]),
  ]
}

function table(all: readonly Bug[], figures: readonly Figures[], io: Io): readonly string[] {
  const { strong, faint } = paintFor(io)
  const widths = [widest(all.map(({ id }) => id))]
  return [
    ...all.flatMap((bug, index) => {
      const { id, says, property, fixed } = bug
      const { before, after, random } = figures[index] as Figures
      const runs =
        random.medianRuns === null ? "seldom found by random runs" : `found in ${runsText(random.medianRuns)}`
      const gone = `${after.verdict === "holds" ? "holds" : `holds to depth ${after.depth}`} with ${currentText(bug)}`
      return [
        ...columns([[strong(id), `${counted(before.length ?? 0, "step")}, ${runs}`]], { widths }),
        ...wrapped(says, io.width, "  "),
        ...wrapped(`Breaks ${property}. Fixed: ${fixed}. It ${gone}.`, io.width, "  ").map(faint),
        ...realLines(bug, io).map(faint),
      ]
    }),
    "",
    `${counted(all.length, "bug")}. To reproduce one now: ${io.program} bugs ID`,
  ]
}

const realLines = ({ real }: Bug, io: Io): readonly string[] =>
  real === undefined ? [] : wrapped(realServersText(real), io.width, "  ")

/** The median over ten seeds. */
const runsText = (median: number): string => counted(Math.ceil(median), "random run")

/** The rules without the bug: the current ones, unless those still have it. */
function currentText({ mended = {} }: Bug): string {
  const set = overridesOf(mended).map(({ text }) => text)
  return set.length > 0 ? set.join(" and ") : "the current rule"
}

function examinedLines({ bug, figures, found, pair }: Examined, io: Io): readonly string[] {
  const { strong, good, bad } = paintFor(io)
  const { before, after, random } = figures
  const set = overridesOf(bug.choice).map(({ text }) => text)
  const rules = set.length === 0 ? "the current rules" : set.join(" and ")
  const length = found === null ? "" : `, in ${counted(found.violation.length, "step")}`
  const mark = isAsExpected(bug, figures) ? good("✓") : bad("✗")
  const line = (text: string): readonly string[] => wrapped(text, io.width, "  ", "    ")
  return [
    ...wrapped(`${bug.id}: ${bug.says}`, io.width).map(strong),
    ...bug.story.flatMap((sentence) => wrapped(sentence, io.width, "  ")),
    "",
    ...line(
      `${mark} With ${rules}: ${before.verdict}, ${bug.property}${length}${before.shortest ? ". No shorter way exists" : ""}`,
    ),
    ...(found === null
      ? []
      : traceLines({ ...found.violation, model: pair.before.model, isBroken: true }, storyOnly, io)),
    ...line(`With ${currentText(bug)}: ${after.verdict}, ${counted(after.distinct, "state")} to depth ${after.depth}`),
    random.medianRuns === null
      ? "  Random runs do not find it with most seeds"
      : `  Found in ${runsText(random.medianRuns)} (median of ten seeds)`,
    ...line(`Affected: ${bug.affected}. Fixed: ${bug.fixed}. ${bug.fix}`),
    ...realLines(bug, io),
    "",
  ]
}
