import { expect, test } from "vitest"
import { quorateLive, toyRoot } from "../../../test/toy-io.ts"

const root = toyRoot()

/** A quorum that acknowledges every write. `atCrash` runs before it responds to a crash. */
function run(atCrash: string, flags: readonly string[] = [], operations = ["write", "crash"]) {
  const program = `require("readline").createInterface(process.stdin).on("line", (line) => {
    const { id, op } = JSON.parse(line)
    if (op === "crash") { ${atCrash} }
    const results = { describe: ${JSON.stringify({ subject: "quorum", operations })}, write: "acknowledged" }
    console.log(JSON.stringify({ id, result: results[op] }))
  })`
  return quorateLive(root, ["test", "--adapter", ...flags, "--", process.execPath, "-e", program])
}

test("a difference is saved, and replays", async () => {
  const file = `${root}/run.json`
  const found = await run("", ["--save", file])
  expect([found.code, found.out]).toEqual([1, expect.stringContaining(`test --adapter --replay ${file} -- `)])
  const { difference } = JSON.parse((await run("", ["--replay", file, "--json"])).out)
  expect(difference).toMatchObject({ rule: "minority-acknowledges-no-write", run: { events: { length: 3 } } })
})

test.each([
  ["return", ["--timeout", "300ms"], /no response within 0.3 s.*flush it. If the .* raise --timeout/],
  [
    "console.error('panic'); process.exit(3)",
    [],
    /in crash\(\d\): the program ended with exit code 3.*stderr:\n {2}panic/s,
  ],
  ["console.log('crashing')", [], /logs on stderr. Found: crashing/],
  ["console.log(JSON.stringify({ id }))", [], /expected one line/],
  ["return console.log(JSON.stringify({ id, error: 'no disk' }))", [], /in crash\(\d\): no disk/],
])("an adapter that does %s fails without a difference", async (atCrash, flags, message) => {
  expect(await run(atCrash, flags)).toMatchObject({ code: 65, out: "", err: expect.stringMatching(message) })
})

test("misspelled operations and options without effect are refused", async () => {
  expect((await run("", [], ["write", "commited"])).err).toContain("did you mean committed?")
  expect(await run("", ["--min-isr", "2"])).toMatchObject({
    code: 64,
    err: expect.stringContaining("a quorum has no ISR"),
  })
  expect((await run("", ["--html", "a.html"])).err).toContain("--html is for a URL")
  expect((await quorateLive(root, ["test", "--adapter", "--", `${root}/missing`])).err).toContain("cannot be started")
})
