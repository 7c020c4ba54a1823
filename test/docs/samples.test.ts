import { existsSync } from "node:fs"
import { join } from "node:path"
import { parse as parseShell } from "unbash"
import { describe, expect, test } from "vitest"
import { parse as parseYaml } from "yaml"
import { packageRoot } from "../../src/support/package-root.ts"
import { addFields, addOptions, listCommands, listQuorateArguments } from "../helpers/samples/commands.ts"
import { excerpt } from "../helpers/samples/excerpt.ts"
import { kindOf, listUnchecked, readPage, readSamples, type Sample, samplePages } from "../helpers/samples/read.ts"
import { compareSamples, generateCopies } from "../helpers/samples/run.ts"
import { quorateLive } from "../helpers/toy-io.ts"

const placesOf = (samples: readonly Sample[]): readonly string[] => samples.map(({ place }) => place)

/** A command parses all its options before it prints its help. */
async function listUsageErrors(markdown: string): Promise<readonly string[]> {
  const errors: string[] = []
  for (const [name = "", ...rest] of listQuorateArguments(markdown)) {
    const { code, err } = await quorateLive(packageRoot, name === "help" ? [name, ...rest] : [name, "--help", ...rest])
    if (code !== 0) errors.push(err)
  }
  return errors
}

describe.each(samplePages)("%s", (page) => {
  const samples = readSamples(page)

  test("each block is checked (CONTRIBUTING.md#samples)", () => {
    expect(placesOf(listUnchecked(samples))).toEqual([])
    expect(placesOf(samples.filter(({ test }) => test && !existsSync(join(packageRoot, test))))).toEqual([])
  })

  test("a command that runs talks to no server but its own", () => {
    const unserved = samples.filter((sample) => kindOf(sample) === "commands" && sample.served === undefined)
    expect(unserved.flatMap(listCommands).filter((command) => command.includes("://"))).toEqual([])
  })

  test("its copies of files are current (npm run generate -- samples PAGE)", () => {
    const { shown, actual } = compareSamples(generateCopies(page))
    expect(shown).toEqual(actual)
  })

  test("its blocks parse, and quorate accepts the flags of its commands", async () => {
    for (const { language, text, place } of samples) {
      if (language === "sh") expect(parseShell(text).errors ?? [], place).toEqual([])
      if (language === "yaml") expect(parseYaml(text), place).toBeTypeOf("object")
    }
    expect(await listUsageErrors(readPage(page))).toEqual([])
  })
})

const blocks = (...all: readonly string[]): readonly Sample[] =>
  readSamples("page", all.map((block) => `\`\`\`${block}\n\`\`\`\n`).join(""))

test("a block without a check is found, and so is a misspelt mark", () => {
  const unchecked = blocks("yaml\na: 1", "text\n✓ passed", "yaml file=a.yaml\na: 1", "sh parsed\ncat a.yaml")
  expect(placesOf(listUnchecked(unchecked))).toEqual(["page:1", "page:4", "page:7"])
  expect(listUnchecked(blocks("yaml file=a.yaml\na: 1", "sh\ncat a.yaml", "text output\na: 1"))).toEqual([])
  expect(() => blocks("sh exits=1\nfalse")).toThrow(/page:1.*exits/)
})

test("an unknown flag or command is found", async () => {
  expect(await listUsageErrors("`quorate check --runz 5`, `quorate chek`\nnpx quorate chaos -- app --own")).toEqual([
    expect.stringContaining("--runz"),
    expect.stringContaining("chek"),
  ])
})

test("added options go before a program, a redirection and a comment", () => {
  const commands = ["npx quorate test -- app", "npx quorate test > file", "npx quorate test # why", "npx quorate merge"]
  expect(addOptions(commands, "--runs 2")).toEqual([
    "npx quorate test --runs 2 -- app",
    "npx quorate test --runs 2 > file",
    "npx quorate test --runs 2 # why",
    "npx quorate merge",
  ])
  expect(addFields("f({ a: 1 })\ng({ b: 1 })", "runs: 2")).toBe("f({ a: 1 })\ng({ b: 1, runs: 2 })")
})

test("an excerpt marks each gap, and fails if its line is missing", () => {
  expect(excerpt("a\nb\nc\nd\ne\nf", "b..c|e")).toBe("…\nb\nc\n…\ne\n…")
  expect(excerpt("a\nb\nc", "..a|c..")).toBe("a\n…\nc")
  expect(() => excerpt("a", "b")).toThrow('no line contains "b"')
})
