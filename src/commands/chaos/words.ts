import { printable } from "../../support/printable.ts"
import { counted, grouped, wrapped } from "../../support/text.ts"
import { applicationProperties, faultLabel } from "./catalogue.ts"
import type { ApplicationFailure, ChaosReport } from "./types.ts"

/** A report in sentences, for the terminal, a page or an error. */
export interface ChaosWords {
  readonly verdict: string
  readonly says: string
  readonly story: readonly string[]
  readonly remarks: readonly string[]
}

function tally(title: string, counts: Readonly<Record<string, number>>, never: string): readonly string[] {
  const some = Object.entries(counts).flatMap(([name, count]) => (count > 0 ? `${name} ${grouped(count)}` : []))
  const none = Object.keys(counts).filter((name) => counts[name] === 0)
  return [
    ...(some.length > 0 ? [`${title}: ${some.join(", ")}`] : []),
    ...(none.length > 0 ? [`${never}: ${none.join(", ")}`] : []),
  ]
}

export function chaosWords({ verdict, failure, doubts, checks, fired, runs, seed, seconds }: ChaosReport): ChaosWords {
  const effort = `${counted(runs, "run")} with seed ${seed}, ${Math.round(seconds)} s`
  const injected = Object.fromEntries(Object.entries(fired).map(([kind, count]) => [faultLabel(kind), count]))
  if (failure === undefined)
    return {
      verdict: `${verdict === "passed" ? "✓" : "?"} ${verdict}`,
      says: doubts[0] ?? "no run violated a property. Random testing is not a proof",
      story: [],
      remarks: [
        effort,
        ...doubts.slice(1).map((doubt) => `Also: ${doubt}`),
        ...tally("Checks", checks, "Nothing to check for"),
        ...tally("Faults injected", injected, "Never injected"),
      ],
    }
  const { promise: property, story, cure, plan, shrunkFrom, repeats, reruns, output } = failure
  return {
    verdict: "✗ violated",
    says: `${property}. ${applicationProperties[property].says}`,
    story,
    remarks: [
      ...(cure ? [`The usual fix: ${cure}`] : []),
      `Faults: ${plan.map(({ kind }) => faultLabel(kind)).join(", ") || "none"}${shrunkFrom > plan.length ? `, shrunk from ${shrunkFrom}` : ""}. Reproduced in ${repeats} of ${reruns} reruns. ${effort}.`,
      ...(output.length > 0 && /catch|crash/.test(property)
        ? [
            "The application's last output:",
            ...output
              .filter((line) => !/^\s*(at |$)/.test(line))
              .slice(-8)
              .map((line) => `| ${line}`),
          ]
        : []),
    ],
  }
}

export const chaosLines = (report: ChaosReport, width = 120): readonly string[] => linesOf(chaosWords(report), width)

/** A failure as it is first seen. */
export const sightingLines = ({ promise, story }: ApplicationFailure, width = 120): readonly string[] =>
  linesOf({ verdict: "A run failed", says: `${promise}. Shrinking and confirming it now`, story, remarks: [] }, width)

function linesOf({ verdict, says, story, remarks }: ChaosWords, width: number): readonly string[] {
  const steps = story.flatMap((line, index) =>
    wrapped(printable(line), width, `${`${index + 1}`.padStart(4)}  `, "      "),
  )
  return [
    ...wrapped(printable(`${verdict}: ${says}`), width, "", "  "),
    ...(steps.length > 0 ? ["", ...steps, ""] : []),
    ...remarks.flatMap((line) => wrapped(printable(line), width, "  ", "    ")),
  ]
}
