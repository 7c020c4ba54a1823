import type { Verdict } from "../engine/index.ts"
import type { ErrorCode } from "../support/errors.ts"

/** A command that talks to a server gives its exit code later. All others give it at once. */
export type ExitCode = number | Promise<number>

/** The exit code of each verdict. */
export const exitCodes = {
  holds: 0,
  "holds-to-bound": 0,
  passed: 0,
  violated: 1,
  undecided: 2,
  unreached: 3,
} as const satisfies Record<Verdict, number>

// The codes from 64 to 74 follow sysexits.h. After a signal, the code is 128 plus its number, as in a shell.
const exitUsage = 64
const exitBadSpec = 65
const exitUnreachable = 69
export const exitBug = 70
export const exitUnwritable = 74
export const exitInterrupted = 130

/** The exit code after each signal that asks to stop. */
export const stopExitCodes = { SIGHUP: 129, SIGINT: exitInterrupted, SIGTERM: 143 } as const

/** The exit code of each user error. */
export const errorExitCodes = {
  USAGE: exitUsage,
  UNKNOWN_MODEL: exitUsage,
  UNKNOWN_PROPERTY: exitUsage,
  UNKNOWN_SCENARIO: exitUsage,
  UNKNOWN_RULE: exitUsage,
  BAD_SPEC: exitBadSpec,
  BAD_TRACE: exitBadSpec,
  BAD_HISTORY: exitBadSpec,
  BAD_MODEL: exitBadSpec,
  BAD_ADAPTER: exitBadSpec,
  STEP_NOT_ENABLED: exitCodes.undecided,
  FILE: exitBadSpec,
  MEMORY: exitCodes.undecided,
  TIME: exitCodes.undecided,
  UNREACHABLE: exitUnreachable,
  UNWRITABLE: exitUnwritable,
} as const satisfies Record<ErrorCode, number>

/** The exit code for several results: an interrupt, then a violation, then undecided, then an unreached goal. */
export function pickWorstExitCode(codes: readonly number[]): number {
  const byWeight = [exitInterrupted, exitCodes.violated, exitCodes.undecided, exitCodes.unreached]
  return byWeight.find((code) => codes.includes(code)) ?? 0
}
