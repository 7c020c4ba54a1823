import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { fileIn, toyRoot } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"
import { readBugs } from "./bugs.ts"
import { hiddenBy, readRules } from "./rules.ts"
import { compareVersions } from "./versions.ts"

const rule = (id: string, more = ""): string =>
  `- id: ${id}\n  says: So it is.\n  source: { repo: apache/kafka, commit: 1eb7644349c, path: a.scala, lines: [1, 2] }\n  status: modelled\n${more}`

function folderWith(...texts: readonly string[]): string {
  const root = toyRoot()
  for (const [index, text] of texts.entries()) fileIn(root, `rules/sub/${index}.yaml`, text)
  return join(root, "rules")
}

test("rules are read from a folder and those in it", () => {
  const rules = readRules(folderWith(rule("a.one"), rule("a.two")))
  expect(rules.map(({ id, file }) => [id, file])).toEqual([
    ["a.one", "sub/0.yaml"],
    ["a.two", "sub/1.yaml"],
  ])
})

test.each([
  [
    "an id twice",
    [rule("a.one"), rule("a.one")],
    "1.yaml:1:7: expected each id once, found a.one again (it is in sub/0.yaml too)",
  ],
  [
    "no reason for what is out of scope",
    [rule("a.one").replace("modelled", "out of scope")],
    "expected a `reason` for what is out of scope",
  ],
  [
    "a status that does not exist",
    [rule("a.one").replace("modelled", "modeled")],
    'found "modeled"; did you mean modelled?',
  ],
  [
    "a commit that is none",
    [rule("a.one").replace("1eb7644349c", "trunk")],
    'expected a commit: 7 to 40 hexadecimal digits, found "trunk"',
  ],
  ["an unknown key", [rule("a.one", "  refrence: Z1\n")], "did you mean reference?"],
  [
    "a simplification that does not say what it hides",
    [rule("a.one", "  coarse: It has no clock.\n")],
    "0.yaml:5:11: 0.coarse: expected `hides` beside `coarse` (the published bugs that are hidden by what is left out, or `none found`), found none",
  ],
  [
    "a hidden bug without a source",
    [rule("a.one", "  coarse: It has no clock.\n  hides: [{ see: a friend, says: It hangs. }]\n")],
    'expected an issue such as KAFKA-5473 or owner/name#12, or a link, found "a friend"',
  ],
])("%s is refused", (_name, texts, says) => {
  expect(() => readRules(folderWith(...texts))).toThrow(says)
})

describe("the catalogue of this package", () => {
  const rules = readRules(join(packageRoot, "spec/rules"))
  const wordsMax = 35
  /** A version, an issue or a proposal. */
  const dated = /\b\d+\.\d+|\b[A-Z]{2,}-\d+|#\d+/

  test("can be read", () => {
    expect(rules.length).toBeGreaterThan(250)
  })

  test(`says each rule in one sentence of at most ${wordsMax} words`, () => {
    const isShort = (says: string): boolean => says.split(/\s+/).length <= wordsMax
    const isOneSentence = (says: string): boolean => /^[^:;]*\.$/.test(says) && !/[.!?]\s/.test(says)
    expect(rules.filter(({ says }) => !isShort(says) || !isOneSentence(says)).map(({ id }) => id)).toEqual([])
  })

  test("names versions and issues only where older versions are listed", () => {
    const texts = rules.flatMap(({ id, says, details = "", coarse = "", reason = "", unnoticed = {} }) =>
      [says, details, coarse, reason, ...Object.values(unnoticed)].map((text) => ({ id, text })),
    )
    const withoutValues = (text: string): string => text.replaceAll(/`KIP-\d+`/g, "")
    expect(texts.filter(({ text }) => dated.test(withoutValues(text))).map(({ id }) => id)).toEqual([])
  })

  test("hides no bug that the models can show: its line under `hides` goes when the bug comes", () => {
    const shown = readBugs(join(packageRoot, "spec/bugs")).map(({ id }) => id)
    const isProposal = (id: string): boolean => id.startsWith("KIP-")
    const hidden = rules.flatMap((rule) => hiddenBy(rule).map(({ see }) => see)).filter((see) => !isProposal(see))
    expect(hidden.length).toBeGreaterThanOrEqual(50)
    expect(hidden).toEqual(expect.arrayContaining(["KAFKA-8069", "ZOOKEEPER-3829"]))
    expect(hidden.filter((see) => shown.includes(see))).toEqual([])
  })

  test("hides bugs of releases in order", () => {
    const wrong = rules.flatMap((rule) =>
      hiddenBy(rule)
        .filter(({ from, until }) => from !== undefined && until !== undefined && compareVersions(from, until) >= 0)
        .map(({ see }) => see),
    )
    expect(wrong).toEqual([])
  })

  test("explains every value that an older version had", () => {
    const unexplained = rules.flatMap(({ id, details = "", history = [] }) =>
      history.filter(({ is }) => !details.includes(`\`${is}\``)).map(({ is }) => `${id}: ${is}`),
    )
    expect(unexplained).toEqual([])
  })
})
