import { execFileSync } from "node:child_process"
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { isWindows } from "../../../test/helpers/posix.ts"
import { fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { jugs } from "../../../test/helpers/toys/toy-systems.ts"
import type { Checkpoint } from "../../engine/index.ts"
import type { System } from "../../formats/spec/system.ts"
import { buildId } from "../../support/build-id.ts"
import { QuorateError } from "../../support/errors.ts"
import type { Io } from "../io.ts"
import { openCheckpointFile } from "../process/checkpoint-file.ts"

const root = toyRoot()
const onDisk: Pick<Io, "checkpoint"> = { checkpoint: (file, every) => openCheckpointFile(file, every, () => 0) }
const exhaustive = (...more: readonly string[]) => ["check", "--engine", "exhaustive", ...more]

/** The words of a printed command, as `sh` reads them. */
const wordsOf = (line: string): readonly string[] =>
  execFileSync("sh", ["-c", `quorate() { printf '%s\\0' "$@"; }; ${line}`], { encoding: "utf8" })
    .split("\0")
    .slice(0, -1)

const printed = (out: string, title: string): string =>
  out
    .split("\n")
    .find((line) => line.startsWith(title))
    ?.slice(title.length)
    .trim() ?? ""

describe.skipIf(isWindows)("a search that ends by a limit prints the command that continues it", () => {
  const folder = join(root, "Käthe's $earch es")
  mkdirSync(folder)
  const scenario = fileIn(folder, "two jugs.yaml", "model: jugs\nabout: Two jugs.\nconfig: { target: 9 }\n")

  test.each([
    ["--max-states", "10", "--max-states 20"],
    ["--depth", "3", "--depth 4"],
    ["--budget", "3ms", "--budget 0.003s"],
  ])("%s %s", (option, value, next) => {
    const file = join(folder, `of ${option}.search`)
    const { out } = quorate(root, exhaustive(scenario, option, value, "--checkpoint", file), onDisk)
    expect(out.replaceAll(/\s+/g, " ")).toContain(`The search is saved in ${file} and can continue from there.`)
    const command = printed(out, "Continue:")
    expect(command).toContain(next)
    const words = wordsOf(command)
    expect(words.at(-1)).toBe(file)
    const without = words.filter((word, index) => word !== option && words[index - 1] !== option)
    const { code, out: json } = quorate(root, [...without, "--json"], onDisk)
    expect([code, JSON.parse(json)]).toMatchObject([
      0,
      { verdict: "holds", states: { distinct: 16 }, checkpoint: { file, resumable: true, failure: null } },
    ])
  })

  test.each(["--verify", "--strict", "--deadlock"])("it keeps %s, without which the search is refused", (flag) => {
    const file = join(folder, `with ${flag}.search`)
    const { out } = quorate(root, exhaustive(scenario, flag, "--max-states", "10", "--checkpoint", file), onDisk)
    const { out: json } = quorate(root, [...wordsOf(printed(out, "Continue:")), "--json"], onDisk)
    expect(JSON.parse(json)).toMatchObject({ verdict: "holds", states: { distinct: 16 } })
  })

  test("every printed command keeps the names of files", () => {
    const found = join(folder, "fo und")
    const { out } = quorate(root, ["check", scenario, "--set", "target=2", "--trace-dir", found])
    const [trace = ""] = readdirSync(found)
    expect(wordsOf(printed(out, "Replay:"))).toEqual(["replay", join(found, trace)])
    expect(wordsOf(printed(out, "Run again:")).slice(0, 2)).toEqual(["check", scenario])
    const { err } = quorate(root, ["replay", scenario])
    expect(wordsOf(err.split("\n").at(-1) ?? "")).toEqual(["check", scenario])
    const timed = quorate(root, ["check", join(found, trace)]).out
    expect(wordsOf(printed(timed, "Run again:")).slice(0, 2)).toEqual(["check", join(found, trace)])
  })
})

test("a finished search has nothing to continue", () => {
  const { out } = quorate(root, exhaustive("--checkpoint", join(root, "done.search")), onDisk)
  expect(printed(out, "Continue:")).toBe("")
  expect(out).not.toContain("saved")
})

describe("where the disk is full", () => {
  const fails = (times: number): Pick<Io, "checkpoint"> => {
    let saves = 0
    const save = (): void => {
      saves += 1
      if (saves <= times) throw new QuorateError("FILE", "x.search: the search cannot be saved there: no space")
    }
    const place: Checkpoint = { isDue: () => true, save, load: undefined }
    return { checkpoint: () => place }
  }

  test("the search continues to its verdict, warns once, and says at the end that it is not saved", () => {
    const { code, out, err } = quorate(root, exhaustive("--checkpoint", "x.search"), fails(Number.POSITIVE_INFINITY))
    expect(code).toBe(0)
    expect(err).toBe("note: x.search: the search cannot be saved there: no space. The search continues")
    expect(out).toContain("  x.search: the search cannot be saved there: no space.")
  })

  test("a later save is enough", () => {
    const { out, err } = quorate(root, exhaustive("--checkpoint", "x.search", "--json"), fails(2))
    expect(err.match(/no space/g)).toHaveLength(1)
    expect(JSON.parse(out)).toMatchObject({
      verdict: "holds",
      checkpoint: { file: "x.search", resumable: true, failure: null },
    })
  })
})

test("a saved search is for one scenario, and names its file where it cannot continue", () => {
  const file = join(root, "other.search")
  expect(quorate(root, exhaustive("default", "more/dark", "--checkpoint", file), onDisk)).toMatchObject({
    code: 64,
    err: expect.stringContaining("--checkpoint: expected one scenario, found 2"),
  })
  quorate(root, exhaustive("--checkpoint", file), onDisk)
  const { code, err } = quorate(root, exhaustive("--set", "target=7", "--checkpoint", file), onDisk)
  expect([code, err]).toEqual([65, expect.stringContaining(`${file}: the saved search cannot be resumed: it belongs`)])
})

describe("a saved search of another build", () => {
  const file = join(root, "build.search")
  const check = (systems: readonly System[] | undefined, ...more: readonly string[]) =>
    quorate(root, exhaustive("--checkpoint", file, "--json", ...more), onDisk, undefined, systems)

  /** The same model, except that its actions lead nowhere. */
  const changedJugs: System = {
    ...jugs,
    model(...given) {
      const model = jugs.model(...given)
      return { ...model, actions: model.actions.map((action) => ({ ...action, effect: () => undefined })) }
    },
  }

  /** The same model, whose properties also forbid any water. */
  const stricterJugs: System = {
    ...jugs,
    properties: (...given) =>
      jugs
        .properties(...given)
        .map((property) =>
          property.kind === "always"
            ? { ...property, broken: (state: object) => (Object.values(state).some(Boolean) ? {} : null) }
            : property,
        ),
  }

  function saveAs(build: string, depth = 2): void {
    rmSync(file, { force: true })
    check(undefined, "--depth", `${depth}`)
    writeFileSync(file, readFileSync(file, "latin1").replace(buildId(), build), "latin1")
  }

  test("continues if it fits the model, and says which build began it", () => {
    saveAs("0123456789ab")
    const { err } = check(undefined, "--max-states", "8")
    expect(err).toContain(`build 0123456789ab began this search, and this is build ${buildId()}.`)
    expect(err).not.toContain("it begins again")
  })

  test("is repeated if it ends in a proof, and is then a search of this build", () => {
    saveAs("0123456789ab")
    const { out, err } = check(undefined)
    expect(JSON.parse(out)).toMatchObject({ verdict: "holds", build: buildId(), states: { distinct: 16 } })
    expect(err).toContain("a proof needs all states to be checked by this one: it begins again")
    expect(check(undefined).err).not.toContain("note:")
  })

  test("hides no violation of a property that has become stricter", () => {
    saveAs("0123456789ab", 100)
    expect(JSON.parse(check([stricterJugs]).out)).toMatchObject({
      verdict: "violated",
      violations: [{ shortest: true }],
    })
  })

  test("does not call a counterexample the shortest, because a saved state may violate the property too", () => {
    saveAs("0123456789ab", 3)
    expect(JSON.parse(check([stricterJugs]).out)).toMatchObject({
      verdict: "violated",
      violations: [{ shortest: null }],
    })
  })

  test("begins again if its counterexample is none in this build", () => {
    rmSync(file)
    // With a second property, the search continues after the violation, and saves it.
    check([stricterJugs], "--all", "--deadlock", "--depth", "3")
    writeFileSync(file, readFileSync(file, "latin1").replace(buildId(), "0123456789ab"), "latin1")
    expect(JSON.parse(check(undefined, "--all", "--deadlock").out).verdict).toBe("holds")
  })

  test("begins again if it does not fit, and says so", () => {
    saveAs("0123456789ab")
    const { out, err } = check([changedJugs])
    expect(JSON.parse(out).states.distinct).toBe(1)
    expect(err).toContain("it begins again")
    expect(check([changedJugs]).err).not.toContain("note:")
  })

  test("is not replaced by a different search", () => {
    saveAs("0123456789ab")
    expect(check(undefined, "--all")).toMatchObject({ code: 65, err: expect.stringContaining("another search") })
  })

  test("differs from one of this build, which is an error if it does not fit", () => {
    saveAs(buildId())
    expect(check([changedJugs])).toMatchObject({ code: 65, err: expect.stringContaining("the model has changed") })
  })
})
