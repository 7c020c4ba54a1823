import { afterAll, beforeEach, expect, test } from "vitest"
import { splitWords } from "../../../src/model/schedule.ts"
import { catchRule, type OtherRule } from "../other-rules.ts"
import { expectNoDifference } from "../quorum/tests.ts"
import type { Tally } from "../runner.ts"
import { machineObstacle, RealEnsemble } from "./ensemble.ts"
import { listEnsembleRules } from "./models.ts"
import { compareEnsembles, type EnsembleComparison, listTrials } from "./suite.ts"

/** One JVM for the tests of a file. */
export function useRealEnsemble(): RealEnsemble {
  const real = new RealEnsemble()
  afterAll(() => real.close())
  return real
}

/** Skips the tests of a file, with the reason, where the servers cannot run. */
export const requireMachine = (): void => beforeEach(({ skip }) => skip(machineObstacle !== undefined, machineObstacle))

export async function expectAgreement(real: RealEnsemble, options: EnsembleComparison): Promise<Tally> {
  const tally: Tally = new Map()
  expectNoDifference(await compareEnsembles(real, { ...options, tally }))
  return tally
}

/** The values that no compared run tells from the current rule, each with the reason. */
const unnoticed: Readonly<Record<string, string>> = {
  "zxidGaps=accepted": "No random run has reached a gap that ZooKeeper refuses",
}

/** The rules of what the comparison lacks, or the model has only at another level of detail. */
const notCompared =
  splitWords(`watches reconnection sessionEnd synchronisation electionConnections leaderSupport closingSessions
  sessionOwner sync newEpochZxid lockOwner zxidRollover missingSnapshot learnerSnapshot failedTruncation sessionProgress replay`)

const nameOf = ({ name, value }: OtherRule): string => `${name}=${value}`

/** Checks that the comparison notices each of these rules. */
export function testOtherRules(real: RealEnsemble, isTested: (rule: OtherRule) => boolean): void {
  const rules = listEnsembleRules().filter(
    (rule) => isTested(rule) && !notCompared.includes(rule.name) && !(nameOf(rule) in unnoticed),
  )
  test.each(rules)("the model differs from ZooKeeper with $name=$value", async (rule) => {
    expect(await catchRule(listTrials(real, rule, 40))).toBeDefined()
  })
}
