import type { TreeError } from "../model/operations.ts"
import { isRefused } from "../search/refusing.ts"
import { type Effort, type Problem, search } from "../search/search.ts"
import type { Node, Tree } from "../search/tree.ts"
import { blankStep, type Part, partOf, type Step } from "../steps/step.ts"
import { shownText } from "../text.ts"
import { upTo } from "./excerpt.ts"

/** How many earlier states of the tree are asked what a read would have shown. */
const statesMax = 64

/** Finding right responses takes a second search through all lines before, so a late response gets none. */
const linesMax = 10_000

/** Some responses that a step could have had: those of the last states in one order of all steps before it. */
export function rightAnswers(problem: Problem, step: Step, effort: Effort): readonly string[] {
  const { f, path } = step.source?.request.event ?? {}
  if (step.kind === "event" || path === undefined || f === "sync" || step.line > linesMax) return []
  const { client, session, line, awaits } = step
  // It stands for the response, so that no change comes before it which a watch would have had to announce.
  const last: Step = { ...blankStep, client, session, sent: line, line, after: line, awaits }
  const before = upTo(problem, line - 1)
  const found = search({ ...before, steps: [...before.steps.filter(({ sent }) => sent !== step.sent), last] }, effort)
  if (found.kind !== "ordered") return []
  const { tree, back } = found
  const [part] = step.parts
  if (part !== undefined) return answersToWrite(tree, partOf(part.write))
  const answers = [answerToRead(tree, tree.nodeAt(path), f)]
  const isBefore = (other: Step) => other !== last && (other.client === client || other.line < step.after)
  for (let undone = back(); undone !== undefined && answers.length < statesMax; undone = back()) {
    if (awaits.length > 0 || undone.some(isBefore)) break
    answers.unshift(answerToRead(tree, tree.nodeAt(path), f))
  }
  return [...new Set(answers.filter((answer) => answer !== undefined))]
}

function answerToRead(tree: Tree, node: Node, f: string | undefined): string | undefined {
  const { value, version, isListed } = node.known
  const exists = tree.exists(node)
  if (exists !== true) {
    if (exists === undefined) return undefined
    return f === "exists" ? "it does not exist" : "NoNode"
  }
  if (f !== "children") return shownText({ version, value: f === "get" ? (value as string | undefined) : undefined })
  const names = [...(node.children?.values() ?? [])].filter(({ known }) => known.exists).map(({ name }) => name)
  return isListed && !names.some((name) => name.includes("\0")) ? `[${names.sort().join(", ")}]` : undefined
}

/** In the order in which ZooKeeper checks them. */
const errors: readonly TreeError[] = ["NoNode", "NodeExists", "NoChildrenForEphemerals", "BadVersion", "NotEmpty"]

function answersToWrite(tree: Tree, part: Part): readonly string[] {
  const { write, path } = part
  if (path === undefined) return []
  const { version } = tree.nodeAt(path).known
  const next = write.f === "set" && version !== undefined ? version + 1 : undefined
  return [errors.find((error) => isRefused(tree, part, error)) ?? shownText({ version: next })]
}
