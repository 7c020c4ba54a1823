import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { jsonOf, pathsIn, type Run, refusesFlag } from "../helpers/interfaces/commands.ts"
import { missingTypes, type Tree } from "../helpers/interfaces/types.ts"
import { quorate, toyDemonstration } from "../helpers/toy-io.ts"

const { types, flags, json }: Record<"types" | "flags" | "json", Tree> = JSON.parse(
  readFileSync(join(packageRoot, "test/released/interfaces.json"), "utf8"),
)
const run: Run = (argv) => quorate(packageRoot, argv, {}, toyDemonstration, systems).out

/** These were gone in the last release already. docs/guides/upgrading.md says what replaces them. */
const replaced = /\.outstanding\.producer\.(partition|value|offset)$|\.history\.(unstopped|unseenIsrs)$/

test("the library has each export and each field of a release", () => {
  const control = { ...types, Report: { ...types.Report, neverReleased: {} } }
  expect(missingTypes(packageRoot, control).filter((path) => !replaced.test(path))).toEqual(["Report.neverReleased"])
})

test.each(Object.entries(flags))("%s takes each flag of a release", (command, known) => {
  expect([...Object.keys(known), "--never-released"].filter((flag) => refusesFlag(run, command, flag))).toEqual([
    "--never-released",
  ])
})

test.each(Object.entries(json))("%s prints each JSON field of a release", (command, fields) => {
  const printed = pathsIn(jsonOf(run, command))
  // An item of a list is no field. The list may be empty.
  expect(pathsIn(fields).filter((path) => !path.endsWith("[]") && !printed.includes(path))).toEqual([])
})
