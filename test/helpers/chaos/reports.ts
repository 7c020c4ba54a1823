import { decide } from "../../../src/report/decide.ts"
import type { ChaosReport, ShrunkFailure } from "../../../tools/chaos/types.ts"

/** The report of a check with these failures and doubts. */
export const chaosReportOf = (
  findings: readonly ShrunkFailure[],
  { doubts, ...parts }: Partial<ChaosReport> = {},
): ChaosReport => ({
  ...decide({ faults: "search", findings, doubts }),
  ...{ checks: {}, fired: {}, runs: 2, seed: 1, seconds: 1 },
  ...parts,
})
