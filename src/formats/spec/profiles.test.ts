import { describe, expect, test } from "vitest"
import { fileIn, toyRoot } from "../../../test/helpers/toy-io.ts"
import { toySystems } from "../../../test/helpers/toys/toy-systems.ts"
import { parseText } from "../../support/yaml/document.ts"
import { buildTrace } from "../trace/read.ts"
import { parseOverride } from "./overrides.ts"
import { readProfiles } from "./profiles.ts"
import { buildScenario } from "./scenario.ts"

const profile = (version: string, about = "A lamp."): string =>
  `name: lamp-${version.slice(0, 3)}\nsystem: lamp\nversion: ${version}\nabout: ${about}\n`

const rule = (choice: string, ...history: readonly string[]): string =>
  [
    `- id: lamp.${choice}`,
    "  says: So it is.",
    "  source: { document: The manual }",
    `  choice: ${choice}`,
    "  history:",
    ...history.map((one) => `    - { ${one} }`),
    "  status: modelled\n",
  ].join("\n")

const histories = `${rule("repair", "is: off, until: 2.0.0, see: LAMP-1")}${rule("bulb", "is: plastic, until: 2.0.0, see: LAMP-2")}`

function rootWith(rules = histories, old = profile("1.0.0")): string {
  const root = toyRoot()
  fileIn(root, "spec/profiles/lamp-1.0.yaml", old)
  fileIn(root, "spec/profiles/lamp-2.0.yaml", profile("2.0.0"))
  fileIn(root, "spec/rules/lamp.yaml", rules)
  return root
}

describe("a scenario that names a version", () => {
  const root = rootWith()
  const read = (config: string, ...sets: readonly string[]): unknown => {
    const document = parseText(`model: lamp\nabout: x\nconfig: ${config}\n`, "s.yaml")
    return buildScenario(document, toySystems, sets.map(parseOverride), root).config
  }
  const lamp = { profile: "lamp-1.0", repair: "off", bulb: "plastic", breaks: 1 }

  test.each([
    ["has its rules", "{ profile: lamp-1.0 }", [], lamp],
    ["keeps what it says itself", "{ profile: lamp-1.0, repair: on }", [], { ...lamp, repair: "on" }],
    [
      "keeps what it says itself when the version is set",
      "{ repair: on }",
      ["profile=lamp-1.0"],
      { ...lamp, repair: "on" },
    ],
    [
      "takes what is set, before the version or after",
      "{}",
      ["bulb=glass", "profile=lamp-1.0", "repair=on"],
      { ...lamp, repair: "on", bulb: "glass" },
    ],
    [
      "takes the version that is set instead of its own",
      "{ profile: lamp-1.0 }",
      ["profile=lamp-2.0"],
      { ...lamp, profile: "lamp-2.0", repair: "on", bulb: "glass" },
    ],
    ["takes the version of a map that is set whole", "{}", ["breaks=2", "profile=lamp-1.0"], { ...lamp, breaks: 2 }],
  ])("%s", (_name, config, sets, resolved) => {
    expect(read(config, ...sets)).toEqual(resolved)
  })

  test("is told what there is where it names none of them", () => {
    const says = "expected a known profile, found lamp-1.O; did you mean lamp-1.0? valid: lamp-1.0, lamp-2.0"
    expect(() => read("{ profile: lmap-1.0 }")).toThrow("expected a release of lamp, found lmap-1.0")
    expect(() => read("{ profile: lamp-1.O }")).toThrow(`s.yaml:3:20: config.profile: ${says}`)
    expect(() => read("{}", "profile=lamp-1.O")).toThrow("--set profile=lamp-1.O: profile: expected a known profile")
  })
})

test("a trace keeps the rules that it was found with, unless another version is set", () => {
  const trace =
    "model: lamp\nproperty: it-shines-again\nconfig: { profile: lamp-1.0, repair: off, bulb: glass, breaks: 1 }\nsteps: []\n"
  const config = (...sets: readonly string[]): unknown =>
    buildTrace(parseText(trace, "t.yaml"), toySystems, sets.map(parseOverride), rootWith()).config
  const lamp = { profile: "lamp-1.0", repair: "off", bulb: "glass", breaks: 1 }
  expect(config()).toEqual(lamp)
  expect(config("profile=lamp-2.0")).toEqual({ ...lamp, profile: "lamp-2.0", repair: "on" })
  expect(config("profile=lamp-1.0")).toEqual({ ...lamp, bulb: "plastic" })
  expect(config("profile=lamp-1.0", "repair=on")).toEqual({ ...lamp, repair: "on", bulb: "plastic" })
})

test("a release can be a version of several systems", () => {
  const root = rootWith(histories, profile("1.0.0").replace("system: lamp", "system: [lamp, torch]"))
  const [lamp] = toySystems.filter(({ name }) => name === "lamp")
  const torch = { ...(lamp as NonNullable<typeof lamp>), name: "torch" }
  const found = readProfiles(root, [...toySystems, torch]).map(({ name, system }) => [name, system])
  expect(found).toEqual([
    ["lamp-1.0", "lamp"],
    ["lamp-1.0", "torch"],
    ["lamp-2.0", "lamp"],
  ])
  expect(() => readProfiles(root, toySystems)).toThrow("expected a system with versions, found torch")
})

test("a history decides what each version did: from a release, until a release, or still now", () => {
  const of = (...history: readonly string[]) =>
    readProfiles(rootWith(rule("bulb", ...history)), toySystems).map(({ choices }) => choices.bulb?.is)
  expect(of("is: plastic, until: 2.0.0, see: A")).toEqual(["plastic", undefined])
  expect(of("is: plastic, until: 1.0.0, see: A")).toEqual([undefined, undefined])
  expect(of("is: plastic, see: A")).toEqual(["plastic", "plastic"])
  expect(of("is: plastic, from: 1.5.0, see: A")).toEqual([undefined, "plastic"])
  expect(of("is: plastic, from: 1.5.0, until: 2.0.0, see: A")).toEqual([undefined, undefined])
})

test.each([
  [
    "a choice that does not exist",
    histories.replace("choice: repair", "choice: repiar"),
    "lamp.yaml:4:11: lamp.repair: expected a choice that profiles decide, found repiar; did you mean repair?",
  ],
  [
    "a value that does not exist",
    histories.replace("is: plastic", "is: plastik"),
    "lamp.yaml:13:13: lamp.bulb: expected one of plastic, found plastik; did you mean plastic?",
  ],
  ["the current value", histories.replace("is: plastic", "is: glass"), "expected one of plastic, found glass"],
  [
    "a size",
    histories.replace("choice: bulb", "choice: breaks"),
    "expected a choice that profiles decide, found breaks",
  ],
  [
    "a second history",
    histories.replace("choice: bulb", "choice: repair"),
    "lamp.bulb: expected one history of repair, found another one",
  ],
  [
    "the newest version first",
    rule("repair", "is: off, until: 2.0.0, see: A", "is: off, until: 1.0.0, see: B"),
    "expected the oldest version first, each until the next",
  ],
  [
    "no source",
    histories.replace(", see: LAMP-2", ""),
    "history.0.see: expected text that is not empty, and it is missing",
  ],
  [
    "no number of a release",
    histories.replace("until: 2.0.0", "until: two"),
    'expected the number of a release, such as 2.1.0, found "two"',
  ],
])("%s in a history is refused", (_name, rules, says) => {
  expect(() => readProfiles(rootWith(rules), toySystems)).toThrow(says)
})

test.each([
  [
    "a system that does not exist",
    "system: lamp",
    "system: lump",
    "expected a system with versions, found lump; did you mean lamp?",
  ],
  ["a system without versions", "system: lamp", "system: jugs", "expected a system with versions, found jugs"],
  [
    "another name than the file's",
    "name: lamp-1.0",
    "name: lamp-1.1",
    "name: expected lamp-1.0, like the name of the file, found lamp-1.1",
  ],
])("%s in a profile is refused", (_name, right, wrong, says) => {
  expect(() => readProfiles(rootWith(histories, profile("1.0.0").replace(right, wrong)), toySystems)).toThrow(says)
})
