// Adds the exports, flags and JSON fields of a checkout to those that must stay: npm run generate -- interfaces [FOLDER]
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { packageRoot } from "../src/support/package-root.ts"
import { jsonCommands, jsonOf, type Run, refusesFlag } from "../test/helpers/interfaces/commands.ts"
import { exportedTypes, type Tree } from "../test/helpers/interfaces/types.ts"

const root = resolve(process.argv[2] ?? packageRoot)
const file = join(packageRoot, "test/released/interfaces.json")
const { runMain } = await import(join(root, "test/helpers/all-commands.ts"))
const { systems } = await import(join(root, "src/index.ts"))

const run: Run = (argv) => {
  const lines: string[] = []
  const quiet = {
    err: () => {},
    status: () => {},
    now: () => 0,
    isInterrupted: () => false,
    memory: () => ({ used: 0, limit: 2 ** 31 }),
  }
  runMain(argv, { ...quiet, out: (line: string) => lines.push(line), width: 120, program: "quorate" }, { systems })
  return lines.join("\n")
}

const commands =
  /valid: (.*)/
    .exec(JSON.parse(run(["?????????", "--json"])).error.message)?.[1]
    ?.split(", ")
    .filter((name) => name !== "help") ?? []
const flagsOf = (command: string): Tree =>
  Object.fromEntries(
    (run(["help", command]).match(/--[a-z][a-z-]+/g) ?? [])
      .filter((flag) => !refusesFlag(run, command, flag))
      .map((flag) => [flag, {}]),
  )
const json = jsonCommands
  .map((command) => [command, jsonOf(run, command)] as const)
  .filter(([command, { error }]) => !error || command.includes("no-such"))

function merged(known: Tree, more: Tree): Tree {
  for (const [name, inner] of Object.entries(more)) known[name] = merged(known[name] ?? {}, inner)
  return known
}

const all = merged(existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {}, {
  types: exportedTypes(root),
  flags: Object.fromEntries(commands.map((command) => [command, flagsOf(command)])),
  json: Object.fromEntries(json),
})
const lines = (tree: Tree, text: (inner: Tree) => string): string =>
  `{\n${Object.entries(tree)
    .map(([name, inner]) => `${JSON.stringify(name)}:${text(inner)}`)
    .join(",\n")}\n}`
writeFileSync(file, `${lines(all, (part) => lines(part, JSON.stringify))}\n`)
