// A page that proposes a fix must say where that fix was tried. docs/findings/README.md explains the wording.
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { type Bug, readOpenBugs } from "../../src/formats/spec/bugs.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { quoted } from "../../test/helpers/markdown.ts"

const folder = join(packageRoot, "docs/findings")
const pages = readdirSync(folder)
  .filter((file) => file !== "README.md")
  .map((file) => ({ id: file.replace(/\.md$/, ""), text: readFileSync(join(folder, file), "utf8") }))

const openBugs = readOpenBugs(join(packageRoot, "spec/bugs"))

/** The rule choices that fix a bug in the model. test/catalogue/traces.slow.test.ts replays the bug's trace with them. */
const fixOf = ({ mended = {} }: Bug): readonly string[] => Object.entries(mended).map(([id, value]) => `${id}=${value}`)
const modelFixes = openBugs.flatMap(fixOf)

const product = String.raw`on (the classes of )?\w+ [\d.]+( and [\d.]+)?`
const choices = String.raw`\(.+\)`
const wording = new RegExp(
  `^(nowhere|in the model only( ${choices})?|${product} only|${product}, and in the model ${choices})$`,
)

/** What follows each "Fix tried", in a paragraph or in a row of a table. */
const placesIn = (text: string): readonly string[] =>
  [...text.matchAll(/^(?:\*\*Fix tried:\*\* (.*)\.|\| Fix tried \| (.*) \|)$/gm)].map(
    ([, line, row]) => line ?? row ?? "",
  )

const proposesFix = (section: string): boolean =>
  /^## .*\bfix\b|^\| Fix \||\b(a|another|the) fix (for|is)\b/im.test(section) ||
  quoted(section).some((text) => modelFixes.includes(text))

describe.each(pages)("$id", ({ id, text }) => {
  const places = placesIn(text)
  const named = places.flatMap((place) => quoted(place))
  const sections = text.split(/^(?=## )/m)
  const headings = [...text.matchAll(/^## (.*)$/gm)].map(([, heading]) => heading)
  /** Such a page has a section for each of many bugs, and one statement for all of them. */
  const isCollection = places.includes("in the model only")

  test("says where each fix was tried, in the common wording", () => {
    const silent = sections.filter((section) => proposesFix(section) && placesIn(section).length === 0)
    expect(silent.map((section) => section.split("\n")[0])).toEqual([])
    if (/\bfix\b/i.test(text)) expect(places).not.toEqual([])
    expect(places.filter((place) => !wording.test(place))).toEqual([])
  })

  test("agrees with the bug entries about the fixes in the model", () => {
    const bugs = openBugs.filter((bug) => bug.id === id || headings.includes(bug.id))
    expect(named.filter((choice) => !modelFixes.includes(choice))).toEqual([])
    if (isCollection) expect(bugs.map((bug) => bug.id).toSorted()).toEqual(headings.toSorted())
    else expect(named).toEqual(expect.arrayContaining(bugs.flatMap(fixOf)))
  })
})
