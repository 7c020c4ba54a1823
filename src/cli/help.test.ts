import { expect, test } from "vitest"
import { type Command, coreCommands, coreTable } from "./commands.ts"
import { buildMainHelp } from "./help.ts"

const listCommands = (help: string) => Array.from(help.matchAll(/^ {2}quorate (\w+)/gm), ([, name]) => name)

test("without tools, the help lists exactly the commands of the core", () => {
  const help = buildMainHelp(coreCommands)
  expect(listCommands(help).toSorted()).toEqual([...coreCommands.keys()].toSorted())
  expect(help).not.toContain("test URL")
})

test("a tool adds or replaces a line, and is not loaded for that", () => {
  const load = () => expect.unreachable("the help has loaded a tool")
  const tools: Readonly<Record<string, Command>> = {
    first: { load, helpLine: { usage: "first FILE", says: "comes first", before: "test" } },
    test: { load, helpLine: { usage: "test ALL", says: "tests more" } },
    last: { load, helpLine: { usage: "last", says: "comes last", after: "test" } },
  }
  expect(buildMainHelp(new Map(Object.entries({ ...coreTable, ...tools })))).toContain(`
Write applications or servers
  quorate first FILE           comes first
  quorate test ALL             tests more
  quorate last                 comes last
  quorate judge HISTORY…       could`)
})
