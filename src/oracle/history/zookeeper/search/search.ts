// Looks for one order of all steps of a ZooKeeper history in which every response is right, by backtracking.
//
// There is one mutable tree (tree.ts). At each position the search takes a candidate step (candidates.ts), and applies
// it (placing.ts). Every change goes through an undo trail (trail.ts), so going back is cheap. The trail also keeps a
// fingerprint of the state, by which the search recognises dead ends.
//
// The result is `impossible` only if no limit has hidden a candidate. Otherwise a search without success is `stuck`.

import type { OrderingStep } from "../steps/step.ts"
import { type CandidateLimits, newCandidates } from "./candidates.ts"
import { newNameFinder } from "./names.ts"
import { newPlacer, type PlacementChoices } from "./placing.ts"
import { createPlan, type OrderingTask } from "./plan.ts"
import { fingerprintKeys, newTrail } from "./trail.ts"
import { type InitialSearchTree, newTree, type SearchTree, type SearchTreeNode } from "./tree.ts"

/** A history, or a part of one that allows at least as much. */
export interface OrderingProblem extends InitialSearchTree {
  readonly steps: readonly OrderingStep[]
}

export interface OrderingLimits extends CandidateLimits {
  /** How many steps a search may try without getting further than before. */
  readonly stepLimit: number
  /** How many later steps it looks at for each changed node. */
  readonly depth: number
  shouldStop(): boolean
}

/** A step that was in the way where a search got furthest. */
export interface SuspectStep {
  readonly step: OrderingStep
  readonly path?: string | undefined
}

export type OrderingOutcome =
  | {
      readonly kind: "ordered"
      /** The tree at the end of the order. */
      readonly tree: SearchTree
      /** Takes back the last steps, up to a change. Returns those that were answered, or nothing at the start. */
      back(): readonly OrderingStep[] | undefined
    }
  | ({ readonly kind: "impossible" } & OrderingProgress)
  /** The effort did not suffice. If it was the step limit that ended, the search can go on with more. */
  | ({ readonly kind: "stuck"; readonly resume?: (stepLimit: number) => OrderingOutcome } & OrderingProgress)

/** How far a search has come. All lines before `line` are explained. */
export interface OrderingProgress {
  readonly line: number
  readonly suspects: readonly SuspectStep[]
}

/**
 * A position in the order: the trail's `mark` to go back to, the state's fingerprint, the number of steps placed before
 * it, and the tries that remain there.
 */
interface Fork {
  readonly mark: number
  readonly print: number
  readonly placed: number
  readonly tries: Iterator<boolean>
}

/** Each suspect adds excerpts that a proof must search. */
const suspectsMax = 8
/** `shouldStop` reads the clock, which is too slow to do at each step. */
const stopCheckInterval = 64

/**
 * Looks for one order of all steps, depth first. Zxids leave hardly any choice, and neither do versions. A read that fits is
 * placed at once, and a state that has led nowhere is not entered again.
 */
export function search({ steps, ...start }: OrderingProblem, effort: OrderingLimits): OrderingOutcome {
  const trail = newTrail()
  const tree = newTree(trail, start)
  const plan = createPlan(steps, tree, effort.shouldStop)
  const names = newNameFinder(steps, tree)
  const furthest = { line: 0, tries: 0, suspects: [] as SuspectStep[] }
  const placed: OrderingStep[] = []
  let isComplete = true
  const options = newCandidates(trail, tree, plan, effort, () => {
    isComplete = false
  })
  const place = newPlacer(trail, tree, plan, effort.depth, suspect)

  function suspect({ step }: OrderingTask, node?: SearchTreeNode): void {
    const { suspects, line } = furthest
    const isKnown = suspects.some((one) => one.step === step && (one.path !== undefined || node === undefined))
    if (options.frontier() >= line && suspects.length < suspectsMax && !isKnown)
      suspects.push({ step, path: node?.path })
  }

  /**
   * Tries a step once for each combination of its open choices, such as which write of a `multi` failed, or the name of
   * a sequential node. It yields whether the step fits. The caller undoes each try.
   */
  function* triesOf(task: OrderingTask): Generator<boolean> {
    const picks: { index: number; readonly count: number }[] = []
    let at = 0
    const choices: PlacementChoices = {
      pick(count) {
        picks[at] ??= { index: 0, count }
        const index = picks[at]?.index ?? 0
        at += 1
        return index
      },
      nameFor(write) {
        const known = names(write, effort.breadth + 1)
        isComplete &&= known.length <= effort.breadth
        // The last choice is a placeholder, which stands for any name that no step mentions.
        return known[choices.pick(known.length + 1)] ?? `${write.path}\0${task.id}.${at}?`
      },
    }
    do {
      at = 0
      const fits = place(task, choices)
      if (fits) placed.push(task.step)
      yield fits
      // Moves to the next combination of picks, the last one first.
      for (let last = picks.at(-1); last !== undefined; last = picks.at(-1)) {
        last.index += 1
        if (last.index !== last.count) break
        picks.pop()
      }
    } while (picks.length > 0)
  }

  function* allTries(): Generator<boolean> {
    for (const task of options.all()) yield* triesOf(task)
  }

  /**
   * Places a read-only step now, without a fork, if that takes no possibility from any other step: it sets no watch,
   * discards no hidden write, and decides no unknown field of the tree (`learnedFacts`). Returns whether it did.
   */
  function placesAtOnce(task: OrderingTask): boolean {
    const { kind, after, zxid = 0, watches, isWrite, session } = task.step
    if (kind !== "look" || after > options.frontier() || zxid > tree.now.zxid || watches.length > 0) return false
    if (isWrite && (plan.sessionOf(session).hidden.next?.item.step.sent ?? after) < after) return false
    const mark = trail.mark()
    const length = placed.length
    let { learnedFacts } = tree.now
    for (const fits of triesOf(task)) {
      if (fits && learnedFacts === tree.now.learnedFacts) return true
      trail.backTo(mark)
      placed.length = length
      learnedFacts = tree.now.learnedFacts
    }
    return false
  }

  /** Places all steps that need no fork. It repeats while the frontier moves, because that admits more steps. */
  function settle(): void {
    for (let before = -1; before !== options.frontier();) {
      before = options.frontier()
      options.advance()
      for (const client of options.clients())
        while (client.next !== undefined) {
          const isPlaced = placesAtOnce(client.next.item)
          if (!isPlaced) break
        }
    }
  }

  const forks: Fork[] = []
  const dead = new Set<number>()

  /** Goes on from the present state, unless it has led nowhere before. Returns whether all steps have their place. */
  function enter(): boolean {
    settle()
    const first = plan.due.next?.item
    if (first === undefined) return true
    if (first.step.line > furthest.line) {
      const low = options.lowest()
      const suspects = [first, ...(low && low !== first ? [low] : [])].map(({ step }) => ({ step }))
      Object.assign(furthest, { line: first.step.line, tries: 0, suspects })
    }
    const mark = trail.mark()
    // The tree's zxid is not in the running fingerprint, so it is added just for this reading.
    trail.toggle(fingerprintKeys.zxid, tree.now.zxid)
    const print = trail.fingerprint()
    trail.backTo(mark)
    if (!dead.has(print)) forks.push({ mark, print, placed: placed.length, tries: allTries() })
    return false
  }

  function back(): readonly OrderingStep[] | undefined {
    const fork = forks.pop()
    if (fork !== undefined) trail.backTo(fork.mark)
    return fork && placed.splice(fork.placed)
  }

  function resume(stepLimit: number): OrderingOutcome {
    for (let fork = forks.at(-1), count = 1; fork !== undefined; fork = forks.at(-1), count += 1) {
      furthest.tries += 1
      if (furthest.tries > stepLimit) return { kind: "stuck", ...furthest, resume }
      if (count % stopCheckInterval === 0 && effort.shouldStop()) return { kind: "stuck", ...furthest }
      trail.backTo(fork.mark)
      placed.length = fork.placed
      const { done, value: fits } = fork.tries.next()
      if (done) dead.add((forks.pop() as Fork).print)
      else if (fits && enter()) return { kind: "ordered", tree, back }
    }
    return { kind: isComplete ? "impossible" : "stuck", ...furthest }
  }

  return enter() ? { kind: "ordered", tree, back } : resume(effort.stepLimit)
}
