import { expect, test } from "vitest"
import { findPlan } from "../src/cli/check/plan/find-plan.ts"
import type { CommandContext } from "../src/cli/context.ts"
import { buildMainHelp } from "../src/cli/help.ts"
import { findScenario } from "../src/formats/spec/find-scenario.ts"
import { findTrace } from "../src/formats/trace/find-trace.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { commands, loadedCommands } from "../test/helpers/all-commands.ts"
import { quorate, toyRoot } from "../test/helpers/toy-io.ts"

const root = toyRoot()
const mainHelp = buildMainHelp(commands)
const texts = [mainHelp]
for (const run of loadedCommands.values()) run(["--help"], { help: (text) => texts.push(text) } as CommandContext)
const examples = texts.flatMap((text) =>
  [...text.matchAll(/^\$ quorate (.*)$/gm)].map(([, words = ""]) => words.split(" ")),
)

test("every command has an example, which is printed as this installation is called", () => {
  const shown = examples.map(([command]) => command)
  expect([...commands.keys()].filter((command) => !shown.includes(command))).toEqual([])
  const { out } = quorate(root, ["help", "replay"], { program: "npx quorate" })
  expect(out).toContain("\n  npx quorate replay ")
})

test.each(examples)("quorate %s …: its options exist, and so does what it names", (...words) => {
  expect(quorate(root, words.toSpliced([...words, "--"].indexOf("--"), 0, "--help")).code).toBe(0)
  const [command, given = ""] = words
  if (command === "check" && !given.startsWith("--"))
    expect((findPlan(given, packageRoot) ?? findScenario(given, packageRoot)).path).toContain("spec/")
  if (command === "replay") expect(findTrace(given, packageRoot).path).toContain("traces/bugs/")
})

test("the commands are grouped by reader", () => {
  const groups = mainHelp
    .split("\n\n")
    .slice(1, 4)
    .map((group) => group.split("\n").map((line) => /^ {2}quorate (\w+)/.exec(line)?.[1] ?? line))
  expect(groups).toEqual([
    ["Study or change the protocol", "demo", "check", "replay", "list", "explain", "rules", "knockout", "merge"],
    ["Run a cluster", "survive", "bugs", "profiles", "quorum"],
    ["Write applications or servers", "serve", "chaos", "test", "judge", "vectors"],
  ])
  expect(groups.flatMap((group) => group.slice(1)).sort()).toEqual([...commands.keys()].sort())
})

test("lines of help fit a terminal of 120 characters", () => {
  for (const text of texts) expect(text.split("\n").filter((line) => line.length > 120)).toEqual([])
})
