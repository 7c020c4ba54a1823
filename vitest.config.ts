import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config"
import { BaseSequencer, type TestSpecification } from "vitest/node"
import { compiledImports } from "./test/compile.ts"
import { projectFiles } from "./test/project-files.ts"

const folders = "{src,properties,conformance,examples,test}"

/** Tests of which `npm test` runs a part, and the slow suite all. */
const runInPart = projectFiles()
  .filter(({ path, text }) => path.endsWith(".test.ts") && text.includes('/thorough.ts"'))
  .map(({ path }) => path)

/** These take minutes. If one of them started last, the other cores would wait for it. */
const longest =
  /\/(shrinking|matrix|node-versions|scenarios|adding-a-choice|package)\.slow\.ts$|\.(corpus|engines)\.ts$/

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (longest.test(moduleId) ? 0 : 1)
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b))
  }
}

/** Milliseconds. This limit only ends a test that hangs. A test of speed measures CPU time, with `test/time.ts`. */
const hangs = 1_800_000

/** Tests keep all cores busy, so work in V8's background threads is not free. These flags make it collect and compile less often. */
const v8Flags = [
  ...["--min-semi-space-size=32", "--max-semi-space-size=32", "--single-threaded-gc"],
  "--max-inlined-bytecode-size-cumulative=350",
  ...(process.version.startsWith("v20.") ? ["--interrupt-budget=500000"] : []),
]

/** The same for Maven, and for the compilers that are written in Go. */
const toolFlags = {
  MAVEN_OPTS: `-XX:TieredStopAtLevel=1 ${process.env.MAVEN_OPTS ?? ""}`,
  GOGC: "400",
}

/** Each file starts servers, which need all cores. */
const realServers = { globalSetup: "conformance/servers/class-archives.ts", maxWorkers: 1, sequence: { groupOrder: 2 } }

/** A pinned release keeps its bugs, so the gate runs only enough findings to test their tools: on the quorum, groups and replication. */
const findingsInGate = ["removed-controller", "stale-offset", "unnoticed-truncation"]

const suite = (test: TestProjectInlineConfiguration["test"]): TestProjectInlineConfiguration => ({
  plugins: [compiledImports()],
  test: {
    server: { deps: { external: [/\/\.compiled\//] } },
    execArgv: v8Flags,
    // Files share what they import. A test that changes something global puts it back.
    isolate: false,
    testTimeout: hangs,
    hookTimeout: hangs,
    ...test,
    env: { ...toolFlags, ...test?.env },
  },
})

export default defineConfig({
  test: {
    // By default vitest leaves one core free, which is half of the time on two cores.
    maxWorkers: "100%",
    globalSetup: ["test/temporary-folder.ts", "test/compile.ts"],
    sequence: { sequencer: LongestFirst },
    projects: [
      { name: "unit", include: [`${folders}/**/*.test.ts`], sequence: { groupOrder: 3 } },
      { name: "slow", include: [`${folders}/**/*.slow.ts`, ...runInPart], env: { QUORATE_TESTS: "thorough" } },
      { name: "corpus", include: [`${folders}/**/*.corpus.ts`] },
      { name: "engines", include: ["test/engines/*.engines.ts"] },
      { name: "browser", include: ["src/page/**/*.browser.ts"], sequence: { groupOrder: 1 } },
      {
        ...realServers,
        name: "real",
        include: ["conformance/**/*.real.ts"],
        exclude: [`conformance/findings/**/!(${findingsInGate.join("|")}).real.ts`],
      },
      { ...realServers, name: "findings", include: ["conformance/findings/**/*.real.ts"] },
    ].map(suite),
  },
})
