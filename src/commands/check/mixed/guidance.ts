import { hashOf } from "../../../engine/index.ts"
import type { DifferingRun } from "./compare-rules.ts"
import { seededChance } from "./parts.ts"

/** What a job learns from the opening jobs about the changed rules. */
export interface Guidance {
  /** For each of those jobs, the signatures of its differences. */
  readonly signatures: readonly (readonly string[])[]
  /** One of their runs, to continue. */
  readonly inherited: DifferingRun | undefined
}

/** A run to continue, and how many directed runs it gets. */
export interface Allotment {
  readonly from: DifferingRun
  readonly runs: number
}

/** Directed runs for each usual run, on average: from a job's own differences, and from those of the opening. */
const shares = { own: 0.5, inherited: 0.5 } as const
/** The rarest difference gets so many times the average, which keeps a job within a few seconds. */
const boostMax = 20

/** `opening` has the kept runs of each job. Every action is as likely to be inherited, however seldom it differs. */
export function drawGuidance(opening: readonly (readonly DifferingRun[])[], seed: number): Guidance {
  const signatures = opening.map((runs) => runs.map(({ signature }) => signature))
  const distinct = [...new Set(signatures.flat())].map((signature) => ({ signature, hash: hashOf(signature) }))
  const chance = seededChance(seed)
  const [drawn] = chance.shuffled(distinct)
  const inherited = drawn && chance.pick(opening.flat().filter(({ signature }) => signature === drawn.signature))
  return { signatures, inherited }
}

/** Gives a job's rarest difference the more runs, the rarer it is among those of the opening. `runs` counts the job's usual runs. */
export function allotRuns(
  { signatures, inherited }: Guidance,
  kept: readonly DifferingRun[],
  runs: number,
): readonly Allotment[] {
  const ofOpening = inherited === undefined ? [] : [{ from: inherited, runs: Math.round(runs * shares.inherited) }]
  const jobs = [...signatures, kept.map(({ signature }) => signature)]
  const rarityOf = (signature: string): number => 1 / jobs.filter((job) => job.includes(signature)).length
  const [rarest] = kept.toSorted((a, b) => rarityOf(b.signature) - rarityOf(a.signature) || a.length - b.length)
  if (rarest === undefined) return ofOpening
  const average = jobs.reduce((sum, job) => sum + Math.max(0, ...job.map(rarityOf)), 0) / jobs.length
  const boost = Math.min(boostMax, rarityOf(rarest.signature) / average)
  return [{ from: rarest, runs: Math.round(runs * shares.own * boost) }, ...ofOpening]
}
