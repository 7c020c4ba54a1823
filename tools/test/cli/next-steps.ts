import type { Io } from "../../../src/cli/io.ts"
import type { TestArguments } from "../../../src/cli/test/arguments.ts"
import { formatCommandLine } from "../../../src/support/command-line.ts"
import { wrapText } from "../../../src/support/text.ts"
import type { TestReport } from "../report.ts"
import { listDivergences } from "../verdict.ts"

type Names = readonly (keyof TestArguments)[]

/** The user's options that a suggested command keeps: those needed to connect, and those needed to repeat the whole test. */
const toConnect: Names = ["command-config", "allow-advertised", "allow-shared", "timeout"]
/** The command of `--fault` is left out, because it may hold a secret. */
const toRepeat: Names = [...toConnect, "feature", "seed", "runs", "budget", "parallel", "known", "replay"]

/** The commands that replay or accept new divergences. `saved` is the file that holds their cases. */
export function formatNextSteps(
  report: TestReport,
  values: TestArguments,
  saved: string | undefined,
  io: Io,
): readonly string[] {
  const fresh = listDivergences(report).filter(({ isKnown }) => !isKnown)
  const step = (says: string, kept: Names, ...more: readonly string[]): readonly string[] => [
    ...wrapText(says, io.width),
    `  ${formatCommandLine(io.program, "test", report.url, ...toArguments(values, kept), ...more)}`,
  ]
  if (fresh.length === 0) return []
  const file = saved ?? values.replay
  if (file === undefined)
    return [
      "",
      ...step(
        "To save these cases, so that you can rerun them with --replay or accept them with --known:",
        toRepeat,
        "--save",
        "cases.yaml",
      ),
    ]
  const canReplay = saved !== undefined && fresh.some(({ calls }) => calls !== undefined)
  return [
    "",
    ...(canReplay ? step("To run these cases again:", toConnect, "--replay", file) : []),
    ...step("To accept them:", toRepeat, "--known", file),
  ]
}

const toArguments = (values: TestArguments, names: Names): readonly string[] =>
  names.flatMap((name) =>
    [values[name] ?? []].flat().flatMap((value) => {
      if (typeof value === "boolean") return [`--${name}`]
      return value.startsWith("-") ? [`--${name}=${value}`] : [`--${name}`, value]
    }),
  )
