import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { quorate, toyRoot } from "../../test/helpers/toy-io.ts"

const root = toyRoot()
const run = (...argv: readonly string[]) => quorate(root, argv)

describe("check", () => {
  test("runs the default scenario, and says what was covered and how to run it again", () => {
    const { code, out, err } = run("check")
    expect([code, err]).toEqual([0, ""])
    expect(out.split("\n")).toEqual([
      "✓ passed: spec/scenarios/default.yaml",
      expect.stringMatching(/^ {2}Checked 1 property in 300 random runs, 14 states; build \w{12}; [\d.]+ s$/),
      "  Random runs are not a proof.",
      "  ! 300 runs saw only 14 distinct states. Larger budgets would test more than further runs.",
      "Details: quorate check default --seed 1 --verbose",
      "Prove it:  quorate check default --engine exhaustive",
    ])
  })

  test("with --verbose lists each property and goal", () => {
    const { out } = run("check", "--verbose")
    expect(out).toContain("Covered: 3 of 3 actions")
    expect(out).toContain("This is not a proof")
    expect(out).toContain("Run again: quorate check spec/scenarios/default.yaml --seed 1")
    expect(out).toContain("✓ never-the-target: The big jug never holds the target")
    expect(out).toMatch(/✓ both-full: Both jugs are full at once \(in \d+ runs\)/)
  })

  test("with --json prints one document, the same for the same seed but for the seconds", () => {
    const first = run("check", "--json")
    const second = run("check", "--json")
    expect(JSON.parse(first.out)).toMatchObject({
      verdict: "passed",
      engine: "random",
      model: "jugs",
      scenario: "spec/scenarios/default.yaml",
      states: { distinct: expect.any(Number), generated: expect.any(Number) },
      runs: 300,
      seed: 1,
      workers: 1,
      properties: [
        { name: "never-the-target", verdict: "passed" },
        { name: "both-full", verdict: "reached" },
      ],
      coverage: { neverEnabled: [], goals: { "both-full": expect.any(Number) } },
    })
    const withoutSeconds = (text: string): string => text.replace(/"seconds": [\d.]+/, "")
    expect(withoutSeconds(first.out)).toBe(withoutSeconds(second.out))
    expect(first.err).toContain("✓ passed")
  })

  test("exits 1 with a trace that replays, and is fixed once the rule is right", () => {
    const folder = join(root, "found")
    const { code, out } = run("check", "--set", "target=2", "--trace-dir", folder, "--json")
    expect(code).toBe(1)
    const [violation] = JSON.parse(out).violations
    expect(violation).toMatchObject({
      property: "never-the-target",
      length: 2,
      traceFile: join(folder, "never-the-target.yaml"),
    })
    const replayed = run("replay", violation.traceFile)
    expect(replayed.code).toBe(1)
    expect(replayed.out).toContain("✗ violated: never-the-target is violated at step 2 of 2")
    const fixed = run("replay", violation.traceFile, "--set", "target=9")
    expect([fixed.code, fixed.out.split("\n").at(-1)]).toEqual([
      0,
      "✓ passed: 2 steps ran as recorded, and never-the-target is not violated (fixed)",
    ])
    const impossible = run("replay", violation.traceFile, "--set", "pouring=forbidden", "--json")
    expect(impossible.code).toBe(0)
    expect(JSON.parse(impossible.out)).toMatchObject({ verdict: "passed", leftOut: [{ step: 2, action: "Pour" }] })
  })

  test("exhaustively, holds where every state was visited", () => {
    const { code, out } = run("check", "--engine", "exhaustive", "--json")
    expect(code).toBe(0)
    expect(JSON.parse(out)).toMatchObject({ verdict: "holds", states: { distinct: 16 }, seed: null, runs: 0 })
  })

  test.each([
    [["--engine", "exhaustive", "--depth", "3"], "holds-to-bound", 0],
    [["--engine", "exhaustive", "--max-states", "3"], "undecided", 2],
    [["--runs", "1", "--depth", "2"], "unreached", 3],
    [["--runs", "5", "--depth", "1", "--property", "never-the-target"], "unreached", 3],
    [["--set", "target=5", "--property", "none"], "undecided", 2],
    [["--budget", "1ms"], "undecided", 2],
    [["--budget", "1ms", "--engine", "exhaustive"], "undecided", 2],
    [["--set", "target=5", "--property", "both-full"], "passed", 0],
  ])("%s gives %s", (options, verdict, exitCode) => {
    const { code, out } = run("check", ...options, "--json")
    expect([(JSON.parse(out) as { verdict: string }).verdict, code]).toEqual([verdict, exitCode])
  })

  test("runs that check nothing say so, also if they were asked not to check", () => {
    const { out } = run("check", "--depth", "1", "--property", "never-the-target")
    expect(out).toMatch(/unreached: .*[\s\S]*Unreached: nothing was checked, since no run took a step/)
    expect(run("check", "--property", "none").out).toMatch(/\? undecided: [\s\S]*it checked nothing/)
  })

  test("several scenarios give one document, and the exit code of what matters most", () => {
    const { code, out } = run("check", "default", "more/dark", "--runs", "200", "--json")
    expect(code).toBe(1)
    expect(JSON.parse(out)).toMatchObject({ results: [{ verdict: "passed" }, { verdict: "violated" }] })
  })

  test("a violation is a short counterexample first: the property, the steps, the one that violates it, and where", () => {
    const { out } = run("check", "--set", "target=2", "--engine", "exhaustive")
    const [story] = out.split("\n\n").slice(1)
    expect(story).toBe(
      [
        "The big jug never holds the target",
        "  1  Fill jug big: big 0 → 5",
        "✗ 2  Pour jug big: small 0 → 3, big 5 → 2",
        "  Where: jug big",
        "  Violated: never-the-target, in 2 steps. No shorter trace exists.",
      ].join("\n"),
    )
    expect(out).not.toContain("Covered")
    expect(out).toContain("See more: --steps (every step by name), --changes (the state changes of each step)")
  })

  test("--steps adds every step by name, and --changes all that is known", () => {
    const named = run("check", "--set", "target=2", "--steps").out
    expect(named).toContain("Step by step: 2 steps\n  1. Fill jug big\n  2. Pour jug big\n")
    const whole = run("check", "--set", "target=2", "--changes").out
    expect(whole).toContain("  1. Fill jug big\n       big: 0 → 5\n  2. Pour jug big\n       small: 0 → 3\n")
    for (const part of ["Properties", "where: jug big", "Goals", "Covered: 3 of 3 actions"])
      expect(whole).toContain(part)
    expect(whole).not.toContain("See more: --steps")
  })

  test("what comes after healing is shown with the healing", () => {
    const { out } = run("check", "more/dark", "--engine", "exhaustive")
    expect(out).toMatch(/1 {2}Break: .*\n {2}Faults stop here.*\n✗ {4}nothing more happens\n {2}Where: lamp dark\n/)
  })

  test("healing that is not checked to the end is reported, with what was proved without it", () => {
    let isJudging = false
    let time = 0
    const now = () => {
      time += 11
      return time
    }
    const { code, out, err } = quorate(root, ["check", "more/dark", "--engine", "exhaustive", "--depth", "1"], {
      now,
      isTerminal: true,
      status: (line) => {
        isJudging ||= line.includes("1 state of fair runs")
      },
      isInterrupted: () => isJudging,
    })
    expect([code, err]).toEqual([130, ""])
    const said = out.replaceAll(/\s+/g, " ")
    expect(said).toContain("Liveness properties are undecided")
    expect(said).toContain("except for liveness properties")
  })

  test("interrupted, it exits 130 with what is known", () => {
    const { code, out, err } = quorate(root, ["check", "--json"], { isInterrupted: () => true })
    expect(code).toBe(130)
    expect(JSON.parse(out)).toMatchObject({ verdict: "undecided", bounds: [{ bound: "interrupted" }] })
    expect(err).toContain("You stopped it")
  })

  test("out of memory, it is undecided", () => {
    const { code, out } = quorate(root, ["check", "--engine", "exhaustive", "--json"], {
      memory: () => ({ used: 2, limit: 1 }),
    })
    expect(code).toBe(2)
    expect(JSON.parse(out)).toMatchObject({ verdict: "undecided", bounds: [{ bound: "memory" }] })
  })

  test("shows progress on a terminal, and elsewhere only after a minute or with --verbose", () => {
    let time = 0
    const now = () => (time += 11)
    const shown: string[] = []
    quorate(root, ["check"], { now, isTerminal: true, status: (line) => shown.push(line) })
    expect(shown[0]).toMatch(/^… \d+ s: .* runs?, .* steps?/)
    expect(shown.at(-1)).toBe("")
    const firstLoggedAt = (...options: readonly string[]): number =>
      Number(/^… (\d+) s: /.exec(quorate(root, ["check", ...options], { now: () => (time += 5) }).err)?.[1])
    expect(firstLoggedAt()).toBeGreaterThanOrEqual(60)
    expect(firstLoggedAt("--verbose")).toBeLessThan(60)
  })

  test("colours are for terminals, and nothing is said by them alone", () => {
    const plain = run("check").out
    const coloured = quorate(root, ["check"], { hasColour: true }).out
    expect(plain).not.toContain("\u001b")
    expect(coloured).toContain("\u001b[")
    // biome-ignore lint/suspicious/noControlCharactersInRegex: what colours are made of
    expect(coloured.replaceAll(/\u001b\[\d+m/g, "").replace(/; [\d.]+ s/, "")).toBe(plain.replace(/; [\d.]+ s/, ""))
  })

  test("says what is not for random runs", () => {
    expect(run("check", "--symmetry", "on")).toMatchObject({
      code: 64,
      err: expect.stringContaining("--symmetry is for --engine exhaustive"),
    })
    expect(run("check", "--symmetry", "off").code).toBe(0)
  })

  test("says why there is no symmetry", () => {
    expect(run("check", "--engine", "exhaustive", "--symmetry", "on")).toMatchObject({
      code: 64,
      err: expect.stringContaining("does not declare which of its members are interchangeable"),
    })
  })
})

test("quorum shows why an even number is no better than one less", () => {
  const { code, out } = run("quorum", "3", "4", "5")
  expect(code).toBe(0)
  expect(out.split("\n")[2]).toContain(
    "no better than 3: 2 of 4 are not a majority, since the other 2 could decide too",
  )
  expect(JSON.parse(run("quorum", "4", "--json").out)).toMatchObject({
    ensembles: [{ servers: 4, quorum: 3, failuresTolerated: 1 }],
  })
})

test("rules shows one rule with its source", () => {
  for (const id of ["jugs.pour", "jugs.po", "ju"]) expect(run("rules", id).out).toContain("source: Die Hard, 3")
  expect(JSON.parse(run("rules", "--json").out)).toMatchObject({ rules: [{ id: "jugs.pour", file: "jugs.yaml" }] })
})

test("list shows models, properties and scenarios", () => {
  expect(run("list", "--verbose").out).toMatch(/Scenarios[\s\S]*more\/dark[\s\S]*Model jugs[\s\S]*never-the-target/)
  expect(JSON.parse(run("list", "--json").out)).toMatchObject({
    models: [{ name: "jugs" }, { name: "lamp" }],
    scenarios: [{}, {}],
  })
})

test("help and version", () => {
  expect(run().out).toContain("quorate check [SCENARIO…]")
  expect(run("help", "check").out).toBe(run("check", "--help").out)
  expect(run("--version")).toEqual({ code: 0, out: "9.9.9", err: expect.stringMatching(/^build [0-9a-f]{12}$/) })
})
