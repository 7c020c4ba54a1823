import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"

const mend = (unnoticed = ""): string =>
  `- id: lamp.bulb\n  says: A bulb is of glass.\n  source: { document: Lamps }\n  choice: bulb\n  status: modelled\n${unnoticed}`

/** Lamps that are run in every state: one that breaks once, and one that never does. */
function lamps(): string {
  const root = toyRoot()
  fileIn(root, "one.yaml", "model: lamp\nabout: A lamp.\nrun: { engine: exhaustive }\n")
  fileIn(root, "random.yaml", "model: lamp\nabout: A lamp.\nrun: { runs: 100 }\n")
  fileIn(root, "firm.yaml", "model: lamp\nabout: A lamp.\nconfig: { breaks: 0 }\nrun: { engine: exhaustive }\n")
  return root
}

const knockout = (root: string, name: string, ...more: readonly string[]) =>
  quorate(root, ["knockout", join(root, name), ...more])

/** Keeps a trace of a lamp that was found with these rules. */
function keep(root: string, ...sets: readonly string[]): void {
  const all = sets.flatMap((set) => ["--set", set])
  expect(quorate(root, ["check", join(root, "random.yaml"), ...all, "--trace-dir", join(root, "traces")]).code).toBe(1)
}

interface Result {
  readonly standing: { readonly breaks: readonly object[] }
  readonly losses: readonly { readonly rule: string; readonly value: string; readonly noticed: readonly object[] }[]
  readonly gaps: object
}

const resultOf = ({ out }: { readonly out: string }): Result => JSON.parse(out) as Result
const noticed = (json: Result, rule: string) => json.losses.find((loss) => loss.rule === rule)?.noticed

describe("knockout", () => {
  test("shows which property a changed rule violates, and which change violates none", () => {
    const root = lamps()
    const { code, out } = knockout(root, "one.yaml")
    expect(code).toBe(0)
    expect(out).toMatch(/\n {24}1\nrepair, here on\n {2}off {19}1\nbulb, here glass\n {2}plastic {15}·\n/)
    expect(out).toContain("  1 it-shines-again: repair")
    expect(out).toContain("Changes that violate no property\n  bulb=plastic: a gap: no property was violated by it\n")
    expect(out).toContain("1 of 2 changes violate a property. Gaps: 1 change, 0 properties.")
  })

  test("is certain of the length only where every state was searched", () => {
    const root = lamps()
    const jugs = "model: jugs\nabout: Jugs.\nconfig: { pouring: forbidden, target: 4 }\n"
    fileIn(root, "every.yaml", `${jugs}run: { engine: exhaustive }\n`)
    fileIn(root, "random.yaml", `${jugs}run: { runs: 2000 }\n`)
    const here = { property: "never-the-target", length: 6, by: "here", file: null }
    const exhaustive = resultOf(knockout(root, "every.yaml", "--json"))
    expect(noticed(exhaustive, "pouring")).toEqual([{ ...here, shortest: true }])
    expect(exhaustive.gaps).toEqual({ losses: [], properties: [] })
    expect(knockout(root, "every.yaml").out).toMatch(/pouring, here forbidden\n {2}allowed {15}6!\n/)
    const random = resultOf(knockout(root, "random.yaml", "--json"))
    expect(noticed(random, "pouring")).toEqual([{ ...here, shortest: expect.any(Boolean) }])
  })

  test("a reason in the rule's entry closes a gap", () => {
    const root = lamps()
    fileIn(root, "spec/rules/lamp.yaml", mend("  unnoticed: { plastic: It shines as well. }\n"))
    const { out } = knockout(root, "one.yaml")
    expect(out).toContain("  bulb=plastic: It shines as well.")
    expect(out).toContain("Gaps: 0 changes, 0 properties.")
    expect(quorate(root, ["rules", "lamp.bulb"]).out).toContain("why plastic violates no property: It shines as well.")
    fileIn(
      root,
      "spec/rules/lamp.yaml",
      mend("  unnoticed: { plastic: It shines as well. }\n").replace("  choice: bulb\n", ""),
    )
    expect(knockout(root, "one.yaml").err).toContain("expected a `choice` for the values in `unnoticed`")
  })

  test("violations that the scenario never reaches come from the kept traces, which are named", () => {
    const root = lamps()
    const before = knockout(root, "firm.yaml")
    expect(before.out).toContain("  repair=off: a gap: no property was violated by it\n")
    expect(before.out).toContain(
      "Properties that no rule protects\n  it-shines-again: a gap: no rule that can be changed violates it\n",
    )
    keep(root, "repair=off")
    const after = knockout(root, "firm.yaml")
    expect(after.out).toMatch(/\n {2}off {19}1!?a\n/)
    expect(after.out).toContain("Smaller scenarios\n  a  traces/it-shines-again.yaml\n")
  })

  test("a trace that needs two changes is no evidence for one of them, but its scenario is run", () => {
    const root = lamps()
    keep(root, "repair=off", "bulb=plastic")
    const json = resultOf(knockout(root, "firm.yaml", "--json"))
    const file = "traces/it-shines-again.yaml"
    expect(noticed(json, "repair")).toEqual([
      { property: "it-shines-again", length: 1, shortest: expect.any(Boolean), by: "runs", file },
    ])
    expect(noticed(json, "bulb")).toEqual([])
    const { out } = knockout(root, "firm.yaml")
    expect(out).toContain("  a  runs in the scenario of traces/it-shines-again.yaml")
    expect(out).toContain(
      "alone it violates nothing. It violates it-shines-again in 1 step together with\n    repair=off (traces/it-shines-again.yaml)",
    )
  })

  test("a property that is violated without any change counts for no rule", () => {
    const root = lamps()
    const { code, out } = knockout(root, "one.yaml", "--set", "repair=off")
    expect(code).toBe(1)
    expect(out).toContain("Violated without any change, and left out below\n  it-shines-again is violated in 1 step.\n")
    expect(out).toContain("repair=on: a gap")
  })

  test("out of time or interrupted, it says what was not done", () => {
    const root = lamps()
    expect(knockout(root, "random.yaml", "--budget", "1ms").out).toContain(
      "were stopped early; --budget gives them more time.",
    )
    keep(root, "repair=off")
    expect(knockout(root, "one.yaml", "--budget", "1ms").out).toMatch(
      /\n {2}off {19}1!?a\n[^\n]*\n {2}plastic {15}\?\n/,
    )
    const { code, out } = quorate(root, ["knockout", join(root, "one.yaml")], { isInterrupted: () => true })
    expect(code).toBe(130)
    expect(out).toContain("this scenario was not tried")
  })

  test("reports each change as soon as its result is known", () => {
    expect(knockout(lamps(), "one.yaml").err).toBe("… repair=off: it-shines-again 1\n… bulb=plastic: nothing so far")
  })

  test("takes one scenario", () => {
    expect(quorate(lamps(), ["knockout", "default", "more/dark"])).toMatchObject({
      code: 64,
      err: expect.stringContaining("expected one scenario"),
    })
    expect(quorate(lamps(), ["knockout", "--help"]).out).toContain("quorate knockout [SCENARIO]")
  })
})
