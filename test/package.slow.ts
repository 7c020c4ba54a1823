import { execFile, execFileSync, spawnSync } from "node:child_process"
import { hash } from "node:crypto"
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs"
import { tmpdir } from "node:os"
import { basename, join } from "node:path"
import { promisify } from "node:util"
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest"
import { systems } from "../properties/systems.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { startFakeZooKeeper } from "./fake-zookeeper/index.ts"
import { deadLinks, examplesOf, fencedBlocks } from "./markdown.ts"
import { copyProject } from "./project-files.ts"

interface Packed {
  readonly filename: string
}

const folder = mkdtempSync(join(tmpdir(), "quorate-package-"))

const scenario = `model: cluster
about: One server, two brokers, a topic and a few faults
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 2, topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } } }
run: { runs: 20, depth: 60, seed: 1 }
`

const run = (cwd: string, program: string, ...args: readonly string[]): string =>
  execFileSync(program, args, { cwd, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] })

/** Packs this package, as `npm publish` does. That empties `dist`, which other tests use, so it happens in a copy. */
function pack(): Packed {
  const copy = join(folder, "copy")
  copyProject(copy)
  const [packed] = JSON.parse(
    run(copy, "npm", "pack", "--json", "--silent", "--pack-destination", folder),
  ) as readonly Packed[]
  if (packed === undefined) throw new Error("npm pack packed nothing")
  return packed
}

/** A Git repository with the files of this one as they are now. */
function repositoryFolder(): string {
  const repository = join(folder, "repository")
  if (existsSync(repository)) return repository
  copyProject(repository, { hasPackages: false })
  const author = ["-c", "user.name=test", "-c", "user.email=test@localhost", "-c", "commit.gpgsign=false"]
  run(repository, "git", "init", "--quiet")
  run(repository, "git", "add", "--all")
  run(repository, "git", ...author, "commit", "--quiet", "--message", "everything")
  return repository
}

/** Jest has hundreds of dependencies, so only this test installs it. */
const jest = join(folder, "tools/node_modules/jest/bin/jest.js")
beforeAll(() => {
  run(
    folder,
    "npm",
    "install",
    "--prefix",
    "tools",
    "--ignore-scripts",
    "--no-audit",
    "--prefer-offline",
    "jest@30.5.2",
  )
})

afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Installs the package in a new project, and returns the folder of the package. */
function install(app: string, source: string): string {
  mkdirSync(app)
  writeFileSync(join(app, "package.json"), '{ "private": true, "type": "module" }')
  run(app, "npm", "install", "--no-audit", "--no-fund", "--prefer-offline", source)
  return join(app, "node_modules/quorate")
}

/** Each file in a folder, with its mode and the hash of its contents. */
const fingerprints = (root: string): readonly string[] =>
  readdirSync(root, { recursive: true, encoding: "utf8" })
    .toSorted()
    .flatMap((path) => {
      const stat = statSync(join(root, path))
      return stat.isFile() ? `${path} ${stat.mode} ${hash("sha256", readFileSync(join(root, path)))}` : []
    })

describe("installed from npm pack, where there is nothing else", () => {
  const app = join(folder, "app")
  const installed = join(app, "node_modules/quorate")

  const npx = (...args: readonly string[]) => {
    const { status, stdout } = spawnSync("npx", ["--no-install", ...args], { cwd: app, encoding: "utf8" })
    return { status, stdout }
  }

  beforeAll(() => {
    install(app, join(folder, pack().filename))
    // The user's own tools, which nothing of the package may need.
    for (const tool of ["node_modules/vitest", "node_modules/kafkajs"])
      symlinkSync(join(packageRoot, tool), join(app, tool))
  })

  test("a Git URL installs the same files, and the command", () => {
    const other = join(folder, "from-git")
    expect(fingerprints(install(other, `git+file://${repositoryFolder()}`))).toEqual(fingerprints(installed))
    expect(run(other, "npx", "--no-install", "quorate", "quorum", "3", "--json")).toContain('"quorum": 2')
  })

  test("it has what it needs, nothing else, and is small", () => {
    const files = readdirSync(installed, { recursive: true, encoding: "utf8" }).map((path) =>
      path.replaceAll("\\", "/"),
    )
    const needed = ["dist/src/index.js", "dist/src/index.d.ts", "dist/src/cli/bin.js", "dist/src/cli/worker.js"]
    const data = ["spec/scenarios/default.yaml", "spec/rules/quorum.yaml", "LICENSE", "README.md", "package.json"]
    expect(files).toEqual(expect.arrayContaining([...needed, ...data]))
    // The rules of Kafka come as source, because docs/guides/replication.md links to them.
    const unwanted =
      /^(src\/(?!model($|\/(broker|kraft|zk-mode)))|test\/|scripts\/)|tsbuildinfo|^(dist|src)\/.*(\.(test|slow)\.|toys)/
    expect(files.filter((path) => unwanted.test(path))).toEqual([])
    const bytes = files
      .map((path) => statSync(join(installed, path)))
      .reduce((sum, stat) => sum + (stat.isFile() ? stat.size : 0), 0)
    expect(bytes).toBeLessThan(13_000_000)
  })

  test("the links of its pages lead somewhere", () => {
    const pages = readdirSync(installed, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".md"))
    expect(pages).toContain(join("docs", "README.md"))
    expect(pages.flatMap((page) => deadLinks(installed, page).map((link) => `${page}: ${link}`))).toEqual([])
  })

  test("the command checks a scenario that comes with it", () => {
    const { status, stdout } = npx("quorate", "check", "smallest", "--max-states", "20000", "--json")
    const { verdict, states } = JSON.parse(stdout)
    expect([status, verdict]).toEqual([2, "undecided"])
    expect(states.distinct).toBeGreaterThan(10_000)
  })

  test("the command checks a scenario of the user's", () => {
    writeFileSync(join(app, "small.yaml"), scenario)
    const { status, stdout } = npx("quorate", "check", "small.yaml", "--property", "one-leader-per-epoch", "--json")
    expect([status, JSON.parse(stdout)]).toEqual([0, expect.objectContaining({ verdict: "passed", runs: 20 })])
  })

  test.each(["traces/bugs/KIP-101.yaml", "node_modules/quorate/traces/bugs/KIP-101.yaml"])(
    "the command replays a trace that comes with it, and says what to type next: %s",
    (trace) => {
      const { status, stdout } = npx("quorate", "replay", trace)
      expect([status, stdout]).toEqual([1, expect.stringContaining(`${trace}: `)])
      expect(stdout).toContain("violated")
    },
  )

  test("the command and the library test a live server", async () => {
    const server = await startFakeZooKeeper()
    onTestFinished(server.close)
    // The server runs in this process, which must not block.
    const runBeside = (program: string, ...args: readonly string[]) => promisify(execFile)(program, args, { cwd: app })
    const options = ["--feature", "nodes", "--runs", "5", "--html", "live.html"]
    const { stdout } = await runBeside("npx", "--no-install", "quorate", "test", server.url, ...options)
    expect(stdout).toMatch(/^✓ passed: /)
    expect(readFileSync(join(app, "live.html"), "utf8")).toContain("create-never-overwrites")
    const code = `import("quorate").then((q) => q.assertServer("${server.url}", { features: ["nodes"], runs: 5 })).then(({ verdict }) => console.log(verdict))`
    expect(await runBeside(process.execPath, "-e", code)).toEqual({ stdout: "passed\n", stderr: "" })
  })

  test("the library is typed: a consumer, tests, the example and the snippets of the pages compile, and run", () => {
    const sources = [
      ...["use.ts", "lift.test.ts"].map((name) => join(packageRoot, "test/consumer", name)),
      ...["two-phase-commit.ts", "two-phase-commit.test.ts"].map((name) =>
        join(installed, "examples/two-phase-commit", name),
      ),
    ]
    for (const source of sources) cpSync(source, join(app, basename(source)))
    const snippets = ["docs/reference/library.md", "docs/reference/search.md"].flatMap((page) =>
      examplesOf(readFileSync(join(installed, page), "utf8")),
    )
    for (const [index, { code }] of snippets.entries()) writeFileSync(join(app, `snippet${index + 1}.ts`), code)

    const options = {
      strict: true,
      module: "nodenext",
      target: "es2023",
      types: [],
      rewriteRelativeImportExtensions: true,
    }
    const config = (compilerOptions: object, include: readonly string[], exclude: readonly string[] = []) =>
      JSON.stringify({ compilerOptions: { ...options, ...compilerOptions }, include, exclude })
    writeFileSync(join(app, "tsconfig.json"), config({ outDir: "out" }, ["*.ts"], ["*.test.ts"]))
    writeFileSync(join(app, "tsconfig.tests.json"), config({ noEmit: true, skipLibCheck: true }, ["*.test.ts"]))
    for (const project of ["tsconfig.json", "tsconfig.tests.json"]) {
      const tsc = spawnSync(join(packageRoot, "node_modules/.bin/tsc"), ["-p", project], { cwd: app, encoding: "utf8" })
      expect([project, tsc.stdout, tsc.status]).toEqual([project, "", 0])
    }

    const tell = 'import("./out/use.js").then(({ told }) => console.log(JSON.stringify(told)))'
    expect(JSON.parse(run(app, process.execPath, "-e", tell))).toEqual({
      verdict: "passed",
      runs: 2,
      quorum: 3,
      systems: systems.length,
      arbitrary: "object",
    })
    for (const [index, { prints }] of snippets.entries())
      expect(run(app, process.execPath, `out/snippet${index + 1}.js`)).toBe(prints)
  })

  test("tests of a model of one's own, and one with a served cluster, run in vitest", () => {
    cpSync(join(installed, "examples/served-cluster/failover.test.ts"), join(app, "failover.test.ts"))
    const vitest = join(packageRoot, "node_modules/vitest/vitest.mjs")
    const { status, stdout } = spawnSync(process.execPath, [vitest, "run", "--reporter=json"], {
      cwd: app,
      encoding: "utf8",
      env: { ...process.env, VITEST: undefined },
    })
    expect([status, JSON.parse(stdout)]).toEqual([0, expect.objectContaining({ numPassedTests: 6, success: true })])
  })

  /** A CommonJS project, as `npm init` creates it, with the same packages. */
  function projectWith(files: Readonly<Record<string, string>>): string {
    const project = mkdtempSync(join(folder, "project-"))
    symlinkSync(join(app, "node_modules"), join(project, "node_modules"))
    for (const [name, text] of Object.entries({ "package.json": "{}", ...files }))
      writeFileSync(join(project, name), text)
    return project
  }

  test("the guide to properties compiles, its tests pass, and its commands find the violation", () => {
    const guide = readFileSync(join(installed, "docs/guides/properties.md"), "utf8")
    const sources = fencedBlocks(guide, "typescript").map(({ text }) => [/^\/\/ (\S+)/.exec(text)?.[1], text])
    const compilerOptions = { strict: true, module: "nodenext", noEmit: true, skipLibCheck: true }
    const project = projectWith({
      ...Object.fromEntries(sources),
      "package.json": '{ "type": "module" }',
      "tsconfig.json": JSON.stringify({ compilerOptions }),
    })
    const options = { cwd: project, encoding: "utf8", env: { ...process.env, VITEST: undefined } } as const
    const runTool = (name: string, ...args: string[]) =>
      spawnSync(join(packageRoot, "node_modules/.bin", name), args, options)
    expect(runTool("tsc")).toMatchObject({ stdout: "", status: 0 })
    expect(JSON.parse(runTool("vitest", "run", "--reporter=json").stdout)).toMatchObject({
      numPassedTests: 4,
      success: true,
    })
    const commands = fencedBlocks(guide, "sh").flatMap(({ text }) => text.trim().split("\n"))
    const results = commands.map((command) =>
      spawnSync("npx", ["--no-install", ...command.split(" ").slice(1)], options),
    )
    const violated = { status: 1, stdout: expect.stringContaining("stored-twice") }
    expect(results).toMatchObject([violated, violated])
  })

  test("the README's test and the Jest example pass in Jest with default settings", () => {
    const project = projectWith({
      "kafka.test.js": fencedBlocks(readFileSync(join(installed, "README.md"), "utf8"), "js")[0]?.text ?? "",
      "failover.test.js": readFileSync(join(installed, "examples/served-cluster/jest/failover.test.js"), "utf8"),
    })
    expect(JSON.parse(run(project, process.execPath, jest, "--json"))).toMatchObject({ numPassedTests: 2 })
  })

  const loading = {
    cjs: 'const [quorate, serve, tour] = [require("quorate"), require("quorate/serve"), require("./tour.cjs")]',
    mjs: 'import * as quorate from "quorate"; import * as serve from "quorate/serve"; import tour from "./tour.cjs"',
  }
  const vitest = ["node_modules/vitest/vitest.mjs", "run", "--globals", "--testTimeout=600000"]

  test.each([
    ["Jest", "cjs", [jest, "--testTimeout=600000"], ""],
    ["Jest", "mjs", ["--experimental-vm-modules", jest, "--testTimeout=600000"], ""],
    ["vitest", "cjs", vitest, ""],
    ["vitest", "mjs", vitest, ""],
    ["node:test", "cjs", ["--test"], 'const { test } = require("node:test")'],
    ["node:test", "mjs", ["--test"], 'import { test } from "node:test"'],
  ] as const)("the library works in %s from a .%s file", (_, format, args, head) => {
    const project = projectWith({
      "tour.cjs": readFileSync(join(packageRoot, "test/consumer/tour.cjs"), "utf8"),
      [`tour.test.${format}`]: `${head}\n${loading[format]}\ntest("tour", () => tour(quorate, serve))`,
    })
    const env = { ...process.env, VITEST: undefined }
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: project, encoding: "utf8", env })
    expect([status, stdout + stderr]).toEqual([0, expect.stringMatching(/1 passed|pass 1/)])
  })

  test("both entries have types, in CommonJS and in ES modules", () => {
    const code = `import { type ServedCluster } from "quorate"
      import { startCluster } from "quorate/serve"
      export const cluster: Promise<ServedCluster> = startCluster({ brokers: 3 })
      // @ts-expect-error
      startCluster({ brokers: "3" })`
    const tsc = join(packageRoot, "node_modules/.bin/tsc")
    const project = projectWith({ "a.cts": code, "b.mts": code })
    expect(run(project, tsc, "--noEmit", "--strict", "--module", "node16", "a.cts", "b.mts")).toBe("")
  })
})

test("a plain install of a clone builds nothing, and needs no devDependencies", () => {
  const clone = repositoryFolder()
  run(clone, "npm", "ci", "--omit=dev", "--no-audit", "--no-fund", "--prefer-offline")
  expect(existsSync(join(clone, "dist"))).toBe(false)
  const asDependency = spawnSync(process.execPath, ["scripts/prepare.js"], { cwd: clone, encoding: "utf8" })
  expect([asDependency.status, asDependency.stderr]).toEqual([1, expect.stringContaining("Run `npm ci` in")])
})
