import type { Checked, Checker, Surroundings } from "../checker.ts"
import { paced, unlessStopped } from "../read/limits.ts"
import type { Line } from "../read/line.ts"
import type { ZooKeeperEvent } from "./events.ts"
import { idsIn } from "./ids.ts"
import { leftOutOf } from "./left-out.ts"
import type { VisibleZooKeeperConfig } from "./model/model.ts"
import { decided } from "./proof/decide.ts"
import { explained } from "./proof/explain.ts"
import { rulesFor } from "./rules.ts"
import type { Tree } from "./search/tree.ts"
import { stepsIn } from "./steps/steps-in.ts"
import { nodeText } from "./text.ts"

/**
 * Checks the tree of nodes as a whole, by looking for one order of all operations. It waits for the last line, because later
 * responses tell which order is worth trying.
 */
export function newZooKeeperChecker(
  config: VisibleZooKeeperConfig,
  { shouldStop }: Surroundings<ZooKeeperEvent>,
): Checker<ZooKeeperEvent> {
  const lines: Line<ZooKeeperEvent>[] = []
  /** Many listings have the same names, and a long history should keep each once. */
  const names = new Map<string, string>()
  function shared(name: string): string {
    const known = names.get(name)
    if (known !== undefined) return known
    names.set(name, name)
    return name
  }

  function end(): Checked {
    const events = Array.from(paced(lines, shouldStop), ({ event }) => event)
    const ids = idsIn(events)
    const rules = rulesFor(config, events, ids)
    const problem = { steps: stepsIn(paced(lines, shouldStop), rules, ids), nodes: config.nodes }
    const decision = decided(problem, shouldStop)
    const proofs = decision.kind === "violated" ? [decision.proof] : []
    return {
      parts: Math.min(lines.length, 1),
      findings: proofs.map((proof) => ({ line: proof.line, explain: () => explained(problem, proof) })),
      undecided: decision.kind === "undecided" ? [{ part: "/", line: decision.line }] : [],
      leftOut: leftOutOf(lines, rules),
      witness: () =>
        decision.kind === "ordered" && lines.length > 0 ? [{ part: "/", lines: nodesIn(decision.tree) }] : [],
    }
  }

  return {
    add(line) {
      const { children } = line.event
      lines.push(
        Array.isArray(children) && line.request
          ? { ...line, event: { ...line.event, children: children.map(shared) } }
          : line,
      )
      return true
    },
    end: () => unlessStopped(end) ?? stopped,
  }
}

const stopped: Checked = { parts: 1, findings: [], undecided: [], isStopped: true, leftOut: [], witness: () => [] }

const nodesIn = (tree: Tree): readonly string[] =>
  [...tree.all()]
    .filter(({ known }) => known.exists)
    .sort((a, b) => (a.path < b.path ? -1 : 1))
    .map(({ path, known }) => nodeText(path, known))
