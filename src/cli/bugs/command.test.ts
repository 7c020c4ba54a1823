import { describe, expect, test } from "vitest"
import { parse } from "yaml"
import { fileIn, quorate } from "../../../test/helpers/toy-io.ts"
import { entry, figures, outside, rootWith, run } from "../../../test/helpers/toys/toy-bugs.ts"

describe("bugs", () => {
  const corpus = { "LAMP-1": entry("LAMP-1", ""), "LAMP-9": outside }

  test("lists those that are out of scope in a section of their own", () => {
    const { code, out } = run(corpus)
    expect(code).toBe(0)
    expect(out).toContain("1 bug. To reproduce one now: quorate bugs ID")
    expect(out).toMatch(/Out of scope: 1\nLAMP-9\n {2}It is dark in the box\.\n {2}There is no box\.$/)
    expect(JSON.parse(run(corpus, "--json").out)).toMatchObject({
      bugs: [figures],
      outOfScope: [{ id: "LAMP-9", outOfScope: "There is no box." }],
    })
  })

  test("examines one, and tells why another is out of scope", () => {
    const { code, out } = run(corpus, "lamp-1", "LAMP-10")
    expect(code).toBe(0)
    expect(out).toContain("✓ With repair=off: violated, it-shines-again, in 1 step. No shorter trace exists")
    expect(out).toContain("There is no box.")
    expect(JSON.parse(run(corpus, "LAMP-9", "--json").out)).toMatchObject({ bugs: [], outOfScope: [{ id: "LAMP-9" }] })
  })

  test("shows the name of an unreported bug, accepts its number, and has both in JSON", () => {
    const root = rootWith({ "dark-lamp": entry("dark-lamp", "number: CANDIDATE-7\n") })
    fileIn(root, "spec/bugs/recorded.json", JSON.stringify([{ ...figures, id: "dark-lamp" }]))
    for (const args of [[], ["Dark-Lamp"], ["candidate-7"], ["--matrix", "CANDIDATE-7"]]) {
      expect(quorate(root, ["bugs", ...args]).out).toMatch(/^dark-lamp/m)
      const { bugs } = JSON.parse(quorate(root, ["bugs", ...args, "--json"]).out)
      expect(bugs).toMatchObject([{ id: "CANDIDATE-7", name: "dark-lamp" }])
    }
    expect(quorate(root, ["bugs", "dark-lamb"]).err).toContain("did you mean dark-lamp?")
    expect(quorate(root, ["bugs", "something-else"]).err).toContain("it has no entry")
  })

  test.each([
    ["{ is: reproduced, release: lamp-2.0.0, by: switch }", "Reproduced on real servers of lamp-2.0.0, by `switch`."],
    ["{ is: refused, release: lamp-2.0.0, because: It shone. }", "lamp-2.0.0 did not follow its trace. It shone."],
    ["{ is: cannot be staged, because: No hammer. }", "cannot run on real servers. No hammer."],
  ])("says what real servers did: %s", (real, text) => {
    const root = rootWith({ "LAMP-1": entry("LAMP-1", `real: ${real}\n`) })
    for (const args of [["bugs"], ["bugs", "LAMP-1"]]) {
      expect(quorate(root, args).out).toContain(text)
      expect(JSON.parse(quorate(root, [...args, "--json"]).out).bugs).toMatchObject([{ real: parse(real) }])
    }
  })

  const onServers = "real: { is: reproduced, release: lamp-2.0.0, by: switch }\n"
  const notOnServers = "real: { is: cannot be staged, because: No hammer. }\n"
  const onClasses = "classes: { is: reproduced, release: lamp-2.0.0, by: socket, onlyIf: the night passes }\n"
  const notOnClasses = "classes: { is: cannot run, because: No glass. }\n"

  test.each([
    ["servers", "+", "real servers", onServers + onClasses],
    ["servers", "+", "real servers", onServers + notOnClasses],
    ["classes", "*", "Kafka's classes", notOnServers + onClasses],
    ["model", "?", "the model alone", notOnServers + notOnClasses],
    ["model", "?", "the model alone", "number: CANDIDATE-7\n"],
  ])("gives one kind of evidence in every report: %s", (evidence, mark, name, keys) => {
    const root = rootWith({ "LAMP-1": entry("LAMP-1", keys), "LAMP-9": outside })
    const print = (...args: string[]): string => quorate(root, ["bugs", ...args]).out.replaceAll(/\s+/g, " ")
    for (const args of [[], ["LAMP-1"], ["stays dark"]]) {
      expect(print(...args).match(/Evidence: .*?\./g)).toEqual([`Evidence: ${name}.`])
      expect(print(...args, "--json")).toContain(`"evidence": "${evidence}"`)
    }
    for (const releases of [["2.0"], ["2.0", "3.0"]]) {
      expect(print("--kafka", ...releases)).toContain(`LAMP-1${mark} `)
      expect(print("--kafka", ...releases)).toContain(`${mark} ${name}`)
      expect(print("--kafka", ...releases, "--json")).toContain(`"evidence": "${evidence}"`)
    }
  })

  test.each([
    [onClasses, "classes of lamp-2.0.0, with simulated clients, network and time, by `socket`."],
    [onClasses, "They show it only if the night passes."],
    [notOnClasses, "Its trace cannot run on Kafka's classes. No glass."],
  ])("says what the classes did, also for a bug that is out of scope: %s", (keys, text) => {
    const root = rootWith({ "LAMP-1": entry("LAMP-1", keys), "LAMP-9": outside + keys })
    for (const id of ["LAMP-1", "LAMP-9"]) {
      expect(quorate(root, ["bugs", id]).out.replaceAll(/\s+/g, " ")).toContain(text)
      const { bugs, outOfScope } = JSON.parse(quorate(root, ["bugs", id, "--json"]).out)
      expect([...bugs, ...outOfScope]).toMatchObject([{ ...parse(keys), evidence: expect.any(String) }])
    }
  })

  test("knows what is of no use to it", () => {
    expect(run(corpus, "LAMP-2").out).toContain("It has no entry; see the rule")
    expect(run(corpus, "LAMP-3")).toMatchObject({ code: 64, err: expect.stringContaining("it has no entry") })
    expect(run(corpus, "LMAP-1")).toMatchObject({ code: 64, err: expect.stringContaining("did you mean LAMP-1?") })
    expect(run(corpus, "--max-states", "5")).toMatchObject({
      code: 64,
      err: expect.stringContaining("--max-states is for --matrix"),
    })
    expect(run({ "LAMP-9": `${outside}length: 3\n` }).err).toContain("length: expected a known key, found length")
  })
})
