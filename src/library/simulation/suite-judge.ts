// Decides whether a run fails a suite, and remembers the known bugs and allowed losses that the other runs have hit.

import { budgetLeft, isNotice } from "../../engine/index.ts"
import { isUnbudgeted, withAllowedLosses } from "../../formats/spec/allowed-losses.ts"
import type { KnownBug } from "../../formats/spec/known-bugs.ts"
import { guaranteesOf } from "./guarantees.ts"
import { clusterSettles, judgeEvents, judgeRun, listApplied } from "./judge-run.ts"
import { type Attribution, attribute, type Excuse, type NewViolation } from "./known-bugs.ts"
import { endOf, type SimulationLink } from "./links.ts"
import type { Strictness } from "./strictness.ts"

/** A loss or another outcome that the real system allows. */
export interface AllowedLoss {
  /** The name of a notice, or the fault's key under `allowedLosses` of a scenario. */
  readonly name: string
  readonly says: string
}

/** Why a run fails. Only with `strict` can an allowed loss be the reason. */
export type RunFailure = NewViolation | { readonly loss: AllowedLoss }

export class SuiteJudge {
  readonly #strict: Strictness
  readonly knownBugs = new Map<string, KnownBug>()
  readonly losses = new Map<string, AllowedLoss & { readonly runs: number }>()
  /** The runs that have passed. */
  runs = 0
  runsWithKnownBugs = 0
  /** The runs that passed as hits of a known bug, and whose bug `nameKnownBugs` has yet to name. */
  readonly #unnamed: { readonly link: SimulationLink; readonly run: number }[] = []
  #namesAll = false
  /** By property: the runs in which a known bug has violated it. */
  readonly #hits = new Map<string, number>()
  readonly #failures = new WeakMap<SimulationLink, RunFailure>()

  constructor(strict: Strictness) {
    this.#strict = strict
  }

  /** A run that passes is counted, unless it is only a candidate of shrinking. */
  fails(link: SimulationLink, isCounted: boolean): boolean {
    const failure = this.#judge(link, isCounted)
    if (failure !== undefined) this.#failures.set(link, failure)
    return failure !== undefined
  }

  /** Why a run that was judged has failed, if it has. */
  failureOf(link: SimulationLink): RunFailure | undefined {
    return this.#failures.get(link)
  }

  #judge(link: SimulationLink, isCounted: boolean): RunFailure | undefined {
    const attributions = this.#attribute(link, this.#namesAll)
    const violation = attributions.find((one) => one.violation !== undefined)?.violation
    if (violation !== undefined) return violation
    const losses = isCounted || this.#strict !== false ? listAllowedLosses(link) : []
    const loss = losses.find(({ name }) => this.#failsOn("allowed-losses", name))
    if (loss !== undefined) return { loss }
    if (!isCounted) return undefined
    this.#countKnownBug(link, attributions)
    for (const one of losses) this.losses.set(one.name, { ...one, runs: (this.losses.get(one.name)?.runs ?? 0) + 1 })
    return undefined
  }

  /**
   * Names the bugs behind the hits that were put aside. Returns the number of a run whose violation turns out to be no known bug. From
   * then on each violation is examined that closely, so that the run fails when it is generated again.
   */
  nameKnownBugs(): number | undefined {
    for (const { link, run } of this.#unnamed.splice(0)) {
      const attributions = this.#attribute(link, true)
      this.#namesAll = attributions.some(({ violation }) => violation !== undefined)
      if (this.#namesAll) return run
      this.#noteNames(attributions)
    }
    return undefined
  }

  #attribute(link: SimulationLink, wantsName: boolean): readonly Attribution[] {
    return this.#listExcuses(link).map((excuse) => attribute(link, excuse, wantsName))
  }

  /** The 1st, 4th, 16th… hit of each property gets its name later, so naming takes a shrinking share of the time. */
  #countKnownBug(link: SimulationLink, attributions: readonly Attribution[]): void {
    const [first] = judgeRun(link).violations
    const run = this.runs++
    if (first === undefined) return
    this.runsWithKnownBugs += 1
    const hits = (this.#hits.get(first.property) ?? 0) + 1
    this.#hits.set(first.property, hits)
    if (attributions.some(({ knownBug }) => knownBug)) this.#noteNames(attributions)
    else if (Number.isInteger(Math.log2(hits) / 2)) this.#unnamed.push({ link, run })
  }

  #noteNames(attributions: readonly Attribution[]): void {
    for (const { knownBug } of attributions) if (knownBug) this.knownBugs.set(knownBug.id, knownBug)
  }

  #failsOn(sort: "known-bugs" | "allowed-losses", name: string): boolean {
    const strict = this.#strict
    return typeof strict === "boolean" ? strict : strict.includes(sort) || strict.includes(name)
  }

  /**
   * Which known bugs excuse which properties. As in `check`, a main property is excused only by the bugs that the
   * latest release still has (`openBugs`). Any other is excused by all bugs of the setup's release.
   */
  #listExcuses({ prepared }: SimulationLink): readonly Excuse[] {
    const { isMain, openBugs, context } = guaranteesOf(prepared)
    const tolerated = (bugs: readonly KnownBug[]) => bugs.filter(({ id }) => !this.#failsOn("known-bugs", id))
    const ofRelease = context.plan.knownDefects
    if (ofRelease === openBugs) return [{ bugs: tolerated(openBugs), covers: () => true }]
    const matters = (property: string): boolean => isMain(property) || property === clusterSettles.name
    return [
      { bugs: tolerated(ofRelease.filter(({ id }) => openBugs.some((bug) => bug.id === id))), covers: matters },
      { bugs: tolerated(ofRelease), covers: (property) => !matters(property) },
    ]
  }
}

/**
 * The notices of a run, and the fault whose exemption it has needed. To find that fault, a run that passed is judged
 * again without the exemptions, and then with that of one fault at a time. A key of `allowedLosses` usually names the
 * fault's budget.
 */
function listAllowedLosses(link: SimulationLink): readonly AllowedLoss[] {
  const notices = judgeRun(link).notices.map(({ name, says }) => ({ name, says }))
  const { unexempted, context } = guaranteesOf(link.prepared)
  const { system, model } = link.prepared.plan.ample
  const { state } = endOf(link)
  const isSpent = (budget: string): boolean => budgetLeft(state, budget) < budgetLeft(model.initial, budget)
  const hasCause = (key: string): boolean => (isUnbudgeted(key) ? isSpent("topicsCreated") : isSpent(key))
  const causes = Object.entries(context.plan.allowedLosses).filter(([key]) => hasCause(key))
  if (causes.length === 0 || judgeRun(link).violations.length > 0) return notices
  const run = listApplied(link)
  const [violation] = judgeEvents(
    unexempted.filter((one) => !isNotice(one)),
    run,
  ).violations
  const violated = unexempted.filter(({ name }) => name === violation?.property)
  if (violated.length === 0) return notices
  const isExemptedBy = ([key, entries]: (typeof causes)[number]): boolean =>
    judgeEvents(withAllowedLosses(system, model, violated, { [key]: entries }), run).violations.length === 0
  const [name = ""] = causes.find(isExemptedBy) ?? causes[0] ?? []
  return [...notices, { name, says: `${violation?.property} exempts what ${name} have cost` }]
}
