import { spawnSync } from "node:child_process"
import { expect, test } from "vitest"
import { program } from "../helpers/processes.ts"

/** Runs a script with two subcommands, each of which prints its name and its arguments. */
function run(defaultName: string | undefined, ...words: readonly string[]) {
  const [node = "", ...args] = program(
    'import { runSubcommand } from "scripts/subcommands.ts"',
    'const print = (name) => ["Prints " + name, async () => console.log(name, ...process.argv.slice(2))]',
    `await runSubcommand("tool", { one: print("one"), two: print("two") }, ${JSON.stringify(defaultName)})`,
  )
  return spawnSync(node, [...args, "script", ...words], { encoding: "utf8" })
}

test("a subcommand gets the arguments after its name, and the default gets all", () => {
  expect(run("one", "two", "--seed", "2")).toMatchObject({ status: 0, stdout: "two --seed 2\n" })
  expect(run("one", "--only", "two")).toMatchObject({ status: 0, stdout: "one --only two\n" })
})

test.each([
  ["one", ["three"], 64],
  [undefined, [], 64],
  ["one", ["--help"], 0],
])("with the default %s, %j lists the names and runs nothing", (defaultName, words, status) => {
  const stderr = expect.stringMatching(/npm run tool -- NAME.*one +Prints one.*two +Prints two/s)
  expect(run(defaultName, ...words)).toMatchObject({ status, stdout: "", stderr })
})
