import { execFileSync, spawnSync } from "node:child_process"
import { join } from "node:path"
import { packageRoot } from "../../src/support/package-root.ts"
import { formatNumber } from "../../src/support/text.ts"
import { median } from "./table.ts"

const commands = ["help", "check published/kip-320 --depth 5", "replay KIP-101", "bugs --kafka 3.9.1"]

/** Each row's title, with the arguments for Node. */
const listPrograms = (dist: string): readonly (readonly [title: string, args: readonly string[]])[] => [
  ['import "quorate"', [join(dist, "index.js")]],
  ...commands.map((command) => [command, [join(dist, "src/cli/bin.js"), ...command.split(" ")]] as const),
]

function secondsOf(args: readonly string[], hasCache = true): number {
  const env = { ...process.env, NODE_DISABLE_COMPILE_CACHE: hasCache ? undefined : "1" }
  const start = performance.now()
  const { status, stderr } = spawnSync(process.execPath, args, { env })
  // A replayed bug violates its property, and so shallow a search is undecided.
  const expected = args.includes("replay") ? 1 : args.includes("--depth") ? 2 : 0
  if (status !== expected) throw new Error(`${args.join(" ")} ended with ${status}: ${stderr}`)
  return (performance.now() - start) / 1_000
}

/** The time of the import and of short commands as a multiple of `node -e 0`, which runs right before each of them. */
export function startTable(dist: string, rounds: number): readonly string[] {
  const rows = listPrograms(dist).map(([title, args]) => {
    // The first run fills the cache.
    secondsOf(args)
    const runs = Array.from({ length: rounds }, () => ({
      node: secondsOf(["-e", "0"]),
      warm: secondsOf(args),
      cold: secondsOf(args, false),
    }))
    const ratio = (kind: "warm" | "cold"): string => median(runs.map((run) => run[kind] / run.node)).toFixed(1)
    return `| \`${title}\` | ${median(runs.map(({ warm }) => warm)).toFixed(2)} | ${ratio("warm")} | ${ratio("cold")} |`
  })
  return [
    "| Command | Seconds | Multiple of `node -e 0` | The same without the cache |",
    "| --- | --: | --: | --: |",
    ...rows,
  ]
}

/** The same for default checks of the examples, each as a whole process. */
export function adapterTable(dist: string, rounds: number): readonly string[] {
  const etcd = join(dist, "etcd-nodes")
  execFileSync("go", ["build", "-buildvcs=false", "-o", etcd, "./nodes"], {
    cwd: join(packageRoot, "examples/etcd-raft"),
  })
  const known = ["--known", join(packageRoot, "examples/etcd-raft/known")]
  const checks = {
    "The replicated log, as a partition": [join(dist, "scripts/bench/adapters.js"), "partition"],
    "The Raft in TypeScript": [join(dist, "scripts/bench/adapters.js"), "nodes"],
    "The same without its Raft state": [join(dist, "scripts/bench/adapters.js"), "nodes-without-state"],
    "etcd's Raft, as a program": [join(dist, "src/cli/bin.js"), "test", "--adapter", "--json", ...known, "--", etcd],
  }
  const rows = Object.entries(checks).map(([name, args]) => {
    const runs = Array.from({ length: rounds }, () => {
      const node = secondsOf(["-e", "0"])
      const start = performance.now()
      const { operations } = JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" }))
      return {
        node,
        check: (performance.now() - start) / 1_000,
        calls: Object.values<number>(operations).reduce((a, b) => a + b),
      }
    })
    const cells = [
      median(runs.map(({ check }) => check)).toFixed(1),
      median(runs.map(({ check, node }) => check / node)).toFixed(0),
      formatNumber(100 * Math.round(median(runs.map(({ check, calls }) => calls / check)) / 100)),
    ]
    return `| ${[name, ...cells].join(" | ")} |`
  })
  return [
    "| Default check | Seconds | Multiple of `node -e 0` | Steps a second |",
    "| --- | --: | --: | --: |",
    ...rows,
  ]
}
