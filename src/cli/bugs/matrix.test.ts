import { describe, expect, test } from "vitest"
import { quorate } from "../../../test/helpers/toy-io.ts"
import { entry, outside, rootWith, run } from "../../../test/helpers/toys/toy-bugs.ts"

describe("bugs --matrix", () => {
  const line = (out: string, id: string): string | undefined => out.split("\n").find((one) => one.startsWith(id))

  test("shows which version has which bug, and searches versions once that are alike to the scenario", () => {
    const { code, out } = run({ "LAMP-1": entry("LAMP-1", "") }, "--matrix")
    expect([code, ...out.split("\n").slice(0, 2)]).toEqual([0, "        1.0   2.0   3.0", "LAMP-1  ●     ●     ·"])
    expect(out).toContain("1 bug in 3 versions, by 2 searches: 0 unexplained differences, 0 undecided")
  })

  test("with --json prints one document", () => {
    const { code, out } = run({ "LAMP-1": entry("LAMP-1", "") }, "--matrix", "--json")
    const cell = { affected: true, because: null, agreement: "agrees" }
    expect([code, JSON.parse(out)]).toEqual([
      0,
      {
        profiles: [1, 2, 3].map((one) => ({ name: `kafka-${one}.0`, version: `${one}.0.0` })),
        bugs: [
          {
            id: "LAMP-1",
            property: "it-shines-again",
            affected: "before 3.0.0",
            fixed: "3.0.0",
            cells: [
              { ...cell, profile: "kafka-1.0", verdict: "found", length: 1, states: 2, depth: 1, sameAs: null },
              { ...cell, profile: "kafka-2.0", verdict: "found", length: 1, states: 2, depth: 1, sameAs: "kafka-1.0" },
              {
                ...cell,
                profile: "kafka-3.0",
                verdict: "holds",
                length: null,
                states: 3,
                depth: 3,
                sameAs: null,
                affected: false,
              },
            ],
          },
        ],
        leftOut: [],
      },
    ])
  })

  const first = { says: "before 2.0.0", fixed: "2.0.0" }

  test.each([
    [
      "a difference",
      "",
      first,
      1,
      "LAMP-1  ●     ●!    ·",
      "LAMP-1 in kafka-2.0: found in 1 step, although the entry says that this version does not have it. The entry does not explain that",
    ],
    [
      "a difference that is explained",
      "matrix: [{ profiles: [kafka-2.0], because: Nobody came. }]\n",
      first,
      0,
      "LAMP-1  ●     ●*    ·",
      "although the entry says that this version does not have it. Nobody came.",
    ],
    [
      "an explanation of nothing",
      "matrix: [{ profiles: [kafka-3.0], because: Nobody came. }]\n",
      {},
      1,
      "LAMP-1  ●     ●     ·!",
      "has nothing to explain",
    ],
    [
      "a bug that is not found",
      "",
      { says: "before 4.0.0", fixed: "4.0.0" },
      1,
      "LAMP-1  ●     ●     ·!",
      "not found in up to 2 steps (3 states), although the entry says that this version has it",
    ],
    [
      "versions in other words",
      "",
      { says: "some of them", fixed: "later" },
      1,
      "LAMP-1  ●!    ●!    ·!",
      "LAMP-1: `affected` and `fixed` name no releases by number; add `versions`",
    ],
    [
      "versions by number",
      "versions: { fixed: 3.0.0 }\n",
      { says: "some of them", fixed: "later" },
      0,
      "LAMP-1  ●     ●     ·",
      "0 unexplained",
    ],
  ])("tells %s", (_name, more, words, exitCode, row, says) => {
    const { code, out } = run({ "LAMP-1": entry("LAMP-1", more, words) }, "--matrix")
    expect([code, line(out, "LAMP-1")]).toEqual([exitCode, row])
    expect(out.replaceAll(/\n {4}/g, " ")).toContain(says)
  })

  test("does not take a search for whole that was not", () => {
    const { code, out } = run({ "LAMP-1": entry("LAMP-1", "") }, "--matrix", "--max-states", "1")
    expect([code, line(out, "LAMP-1")]).toEqual([2, "LAMP-1  ~     ~     ~"])
    expect(out).toContain("there the search reached the limit of 1 state:\n    undecided")
  })

  test("a scenario that gives the rule itself is as it says in every version", () => {
    const { code, out } = run(
      { "LAMP-1": entry("LAMP-1", "", { config: "{ repair: on }", ...{ says: "no release" } }) },
      "--matrix",
    )
    expect([code, line(out, "LAMP-1")]).toEqual([0, "LAMP-1  ·     ·     ·"])
  })

  test("leaves out what has no versions", () => {
    const jug = entry("LAMP-1", "").replace("model: lamp", "model: jugs").replace("repair: off", "pouring: forbidden")
    expect(run({ "LAMP-1": jug }, "--matrix").out).toContain("LAMP-1: there are no versions of the model jugs")
    expect(run({ "LAMP-9": outside }, "--matrix", "LAMP-9").out).toContain("LAMP-9: out of scope: There is no box.")
  })

  test("interrupted, it exits 130 with what is known", () => {
    const { code, out } = quorate(rootWith({ "LAMP-1": entry("LAMP-1", "") }), ["bugs", "--matrix"], {
      isInterrupted: () => true,
    })
    expect([code, line(out, "LAMP-1")]).toEqual([130, "LAMP-1  ?     ?     ?"])
  })

  test("shows on a terminal what it is at", () => {
    const shown: string[] = []
    quorate(rootWith({ "LAMP-1": entry("LAMP-1", "") }), ["bugs", "--matrix"], {
      isTerminal: true,
      status: (text) => shown.push(text),
    })
    expect(shown[0]).toBe("… LAMP-1 under kafka-1.0: 0 states")
    expect(shown.at(-1)).toBe("")
  })
})
