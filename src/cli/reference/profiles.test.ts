import { cpSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"

const root = toyRoot()
fileIn(root, "spec/profiles/lamp-1.0.yaml", "name: lamp-1.0\nsystem: lamp\nversion: 1.0.0\nabout: Nobody repairs it.\n")
fileIn(root, "spec/profiles/lamp-2.0.yaml", "name: lamp-2.0\nsystem: lamp\nversion: 2.0.0\nabout: It is repaired.\n")
fileIn(
  root,
  "spec/rules/lamp.yaml",
  `- id: lamp.repair
  says: A broken lamp is repaired.
  source: { document: The manual }
  choice: repair
  history:
    - { is: off, until: 2.0.0, see: LAMP-1 }
  status: modelled
`,
)
fileIn(root, "lamp.yaml", "model: lamp\nabout: A lamp.\nrun: { runs: 200 }\n")
const run = (...argv: readonly string[]) => quorate(root, argv)

test("profiles tells what each rule was, and when", () => {
  const { code, out } = run("profiles")
  expect([code, out.split("\n").slice(0, 3)]).toEqual([0, ["repair", "  off  lamp-1.0", "  on   lamp-2.0, current"]])
  expect(out).not.toContain("bulb")
})

test("profiles NAME tells what ended each rule", () => {
  expect(run("profiles", "lamp-1.0").out).toContain("    repair=off until 2.0.0 (LAMP-1)")
  expect(JSON.parse(run("profiles", "lamp-2.0", "--json").out)).toEqual({
    profiles: [
      {
        name: "lamp-2.0",
        system: "lamp",
        version: "2.0.0",
        about: "It is repaired.",
        choices: {},
        leftOut: [],
        tapes: [],
        backing: "Backed only by its known bugs, so the model may be safer than that release.",
      },
    ],
  })
  expect(run("profiles", "lmap-1.0").err).toContain(
    "profiles: expected a known profile, found lmap-1.0; did you mean lamp-1.0?",
  )
})

test("profiles says which profiles a recording backs, for the model of its mode", () => {
  const other = toyRoot()
  cpSync(join(packageRoot, "spec/profiles"), join(other, "spec/profiles"), { recursive: true })
  fileIn(other, "spec/tapes/one.jsonl", '{"cluster":{"release":"kafka-3.9.1","mode":"kraft"}}\n')
  fileIn(other, "spec/tapes/zookeeper/one.jsonl", '{"cluster":{"release":"zookeeper-3.9.4"}}\n')
  const out = (...args: readonly string[]) => quorate(other, ["profiles", ...args], {}, undefined, systems).out
  expect(out().match(/^.* recording of real \w+-[\d.]+/gm)).toEqual([
    "  kafka-3.9 to kafka-3.9.2: Backed by 1 recording of real kafka-3.9.1",
    "  zookeeper-3.9.4: Backed by 1 recording of real zookeeper-3.9.4",
  ])
  expect(out("kafka-3.9")).toMatch(
    /model cluster\n.*its commit history, but by no recording .*model kraft\n.*1 recording of real/s,
  )
  expect(JSON.parse(out("kafka-3.9", "--json")).profiles).toMatchObject([
    { system: "cluster", tapes: [] },
    { system: "kraft", tapes: [{ release: "kafka-3.9.1", file: "spec/tapes/one.jsonl" }] },
    { system: "transactions", tapes: [] },
    { system: "consumer-groups", tapes: [] },
    { system: "exactly-once", tapes: [] },
    { system: "compaction", tapes: [] },
  ])
})

test("profiles NAME tells what that release did and no choice has", () => {
  const other = toyRoot()
  for (const version of ["1.0", "2.0", "3.0"])
    fileIn(
      other,
      `spec/profiles/lamp-${version}.yaml`,
      `name: lamp-${version}\nsystem: lamp\nversion: ${version}.0\nabout: A lamp.\n`,
    )
  const rule = (id: string, rest: string) =>
    `- id: ${id}\n  says: So it is.\n  source: { document: The manual }\n${rest}`
  fileIn(
    other,
    "spec/rules/lamp.yaml",
    [
      rule("lamp.switch", "  status: modelled\n  coarse: It has no cable.\n  hides:\n"),
      "    - { see: LAMP-7, from: 2.0.0, until: 3.0.0, says: The cable burned. }\n",
      "    - { see: LAMP-8, says: All of them hum. }\n",
      rule("lamp.bill", "  status: out of scope\n  reason: Nobody pays.\n"),
      "  hides: [{ see: LAMP-9, until: 3.0.0, says: It was too high. }]\n",
      rule(
        "lamp.pipe",
        "  status: modelled\n  hides: [{ see: JUGS-1, until: 3.0.0, system: jugs, says: It froze. }]\n",
      ),
    ].join(""),
  )
  const of = (name: string, ...more: readonly string[]): string => quorate(other, ["profiles", name, ...more]).out
  const high = "LAMP-9 until 3.0.0: It was too high. (lamp.bill)"
  const burned = "LAMP-7 from 2.0.0 until 3.0.0: The cable burned. (lamp.switch)"
  const noTape = "Backed only by its known bugs, so the model may be safer than that release."
  expect(of("lamp-1.0")).toBe(`lamp-1.0, as 1.0.0\n  A lamp.\n  ${noTape}\n  Not in this profile:\n    ${high}`)
  expect(of("lamp-2.0")).toContain(`  Not in this profile:\n    ${burned}\n    ${high}`)
  expect(of("lmap-1.0.0")).not.toContain("Not in this profile")
  expect(JSON.parse(of("lamp-1.0", "--json"))).toMatchObject({
    profiles: [{ leftOut: [{ rule: "lamp.bill", see: "LAMP-9", until: "3.0.0", says: "It was too high." }] }],
  })
})

test("profiles NAME names the bugs that need a choice of the scenario", () => {
  const other = toyRoot()
  fileIn(other, "spec/profiles/lamp-1.0.yaml", "name: lamp-1.0\nsystem: lamp\nversion: 1.0.0\nabout: A lamp.\n")
  const bug = (id: string, choice: string): string =>
    `id: ${id}
system: kafka
says: It melts.
choice: { ${choice} }
rules: [lamp.bulb]
model: lamp
config: {}
property: it-shines-again
length: 1
affected: from 1.0.0
fixed: not yet
fix: Glass.
story: [It melts.]
source: { document: The manual }
sure: low
`
  const explained = "matrix: [{ profiles: [lamp-1.0], because: The owner chooses the bulb. }]\n"
  fileIn(other, "spec/bugs/CANDIDATE-1.yaml", bug("CANDIDATE-1", "bulb: plastic") + explained)
  fileIn(other, "spec/bugs/CANDIDATE-2.yaml", bug("CANDIDATE-2", "bulb: glass") + explained)
  fileIn(other, "spec/bugs/LAMP-1.yaml", bug("LAMP-1", "bulb: plastic"))
  const [, left] = quorate(other, ["profiles", "lamp-1.0"]).out.split("Not in this profile:\n")
  expect(left).toBe("    CANDIDATE-1: It melts. (bulb=plastic)")
})

test("a check under a version says so, and its trace replays", () => {
  const path = `${root}/lamp.yaml`
  const { code, out } = run("check", path, "--set", "profile=lamp-1.0", "--json", "--trace-dir", `${root}/found`)
  const told = JSON.parse(out) as {
    readonly profile: string
    readonly violations: readonly [{ readonly traceFile: string }]
  }
  expect([code, told.profile]).toEqual([1, "lamp-1.0"])
  expect(run("check", path, "--set", "profile=lamp-1.0").out).toContain("With the rules of lamp-1.0")
  expect(run("replay", told.violations[0].traceFile).code).toBe(1)
  expect(run("replay", told.violations[0].traceFile, "--set", "profile=lamp-2.0").out).toContain("(fixed)")
  expect(JSON.parse(run("check", path, "--json").out)).toMatchObject({ profile: null, verdict: "passed" })
})

test("a release between two versions has a profile of its own", () => {
  const { out, err } = run("check", join(root, "lamp.yaml"), "--set", "profile=1.5", "--json")
  expect(JSON.parse(out)).toMatchObject({ profile: "lamp-1.5.0", notes: [] })
  expect(err).toContain("With the rules of lamp-1.5.0.")
})
