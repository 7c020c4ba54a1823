/**
 * Texts and marks that the renderers of a sequence diagram share: which step is highlighted, which columns of the state
 * a step has changed, and the labels of arrows.
 */
import type { Summary } from "../../engine/index.ts"
import type { DrawnArrow } from "./arrows.ts"
import type { DrawnStep, TraceDiagram } from "./picture.ts"

/** What a diagram says beside its steps. */
export interface DiagramCaption {
  /** The property, in a sentence. */
  readonly says: string
  /** Whether the last step violates it. */
  readonly isBroken: boolean
  /** What the trace comes to, in a word with its mark: `✗ violated`. */
  readonly verdict: string
}

/** Stands before the steps of healing. */
export const healingText = "Faults stop here. The rest is automatic."

/** Whether a step violates the property, or loses a record of an incident. No single step violates a liveness property. */
export function isMarkedStep(
  step: DrawnStep,
  { steps, endlessWait }: TraceDiagram<DrawnStep>,
  { isBroken }: DiagramCaption,
): boolean {
  if (step.isMarked !== undefined) return step.isMarked
  // A trace with healing steps or an `endlessWait` is one of a liveness property.
  return isBroken && step === steps.at(-1) && endlessWait === undefined && steps.every(({ part }) => part !== "healing")
}

/** The columns among `names` whose value differs from that after the previous step of the diagram. */
export function listChangedColumns(
  step: DrawnStep,
  names: readonly string[],
  picture: TraceDiagram<DrawnStep>,
): readonly string[] {
  const before = picture.steps.findLast(({ number }) => number < step.number)?.summary ?? picture.start
  return names.filter((name) => (step.summary[name] ?? "") !== (before[name] ?? ""))
}

/** Some columns of a summary: `leader: 1 · ISR: 1,2`. */
export const formatFacts = (names: readonly string[], summary: Summary): string =>
  names.map((name) => `${name}: ${summary[name] || "none"}`).join(" · ")

/** Breaks a user's text into lines: after a space or a comma if it can, and otherwise anywhere. */
export const breakText = (text: string, width: number): readonly string[] =>
  text.match(new RegExp(`\\S.{0,${width - 1}}(?:(?<=,)|(?= |$))|\\S{1,${width}}`, "gu")) ?? []

/** The label of an arrow. */
export function formatArrow({ says, count, link }: DrawnArrow): string {
  const linkLabels = { cut: "network partition", healed: "network heals" }
  const text = link === undefined ? says : linkLabels[link]
  return count > 1 ? `${text} (${count} times)` : text
}
