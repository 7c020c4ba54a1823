import type { Tree } from "./types.ts"

/** Runs a command line of some version, and returns what it prints on stdout. */
export type Run = (argv: readonly string[]) => string

/** Quick commands for the kinds of JSON. That of `test` is an exported type. */
export const jsonCommands = [
  "check kip-101 --engine exhaustive --trace-dir node_modules/.cache/traces",
  "check test/released/ensemble.yaml --engine exhaustive --depth 3",
  "check test/released/ensemble.yaml --engine random --runs 2 --seed 1",
  "check no-such-scenario",
  "replay test/released/kip-101.yaml",
  "judge test/released/kafka-changed.ndjson.gz",
  "judge test/released/zookeeper.ndjson --witness",
  "survive --events 3 --replication 1 --require broker",
  "quorum 3",
  "explain acknowledged-records-survive",
  "rules",
  "bugs",
  "bugs KAFKA-7128",
  "profiles",
  "list",
  "list cluster",
]

/** The keys below these are data, such as the names of settings, and no fields. */
const records = ["where", "choice", "choices", "config", "set", "summary", "changes", "state", "budgets"]

function fieldsIn(value: unknown, tree: Tree = {}): Tree {
  if (typeof value !== "object" || value === null) return tree
  for (const [key, inner] of Object.entries(value)) {
    const name = /^[a-z]\w*$/.test(key) ? key : "[]"
    tree[name] = fieldsIn(records.includes(name) ? null : inner, tree[name])
  }
  return tree
}

export const pathsIn = (tree: Tree): readonly string[] =>
  Object.entries(tree).flatMap(([name, inner]) => [name, ...pathsIn(inner).map((path) => `${name}.${path}`)])

export const jsonOf = (run: Run, command: string): Tree => fieldsIn(JSON.parse(run([...command.split(" "), "--json"])))

export const refusesFlag = (run: Run, command: string, flag: string): boolean =>
  run([command, `${flag}=1`, "--help", "--json"]).includes("expected a known option")
