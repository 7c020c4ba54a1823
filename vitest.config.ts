import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config"
import { BaseSequencer, type TestSpecification } from "vitest/node"
import { affectedTests } from "./test/setup/affected.ts"
import { compiledImports } from "./test/setup/compile.ts"
import { type Suite, suites } from "./test/setup/suites.ts"

/** These take the longest in their suites. If one of them started last, the other cores would wait for it. */
const longest = [
  /\/(bugs-\d|shrinking|matrix|scenarios|job-pool|cluster-runs|brokers|coverage)\.release\.test\.ts$/,
  /\/(package|laws|overview|work|scenarios|traces|production|oracle)\.slow\.test\.ts$/,
]

/** Starts the suites in the order of their list, and each with its longest files. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const suiteOf = ({ project }: TestSpecification): number => suites.findIndex(({ name }) => name === project.name)
    const rank = ({ moduleId }: TestSpecification): number => (longest.some((one) => one.test(moduleId)) ? 0 : 1)
    return (await super.sort(files)).toSorted((a, b) => suiteOf(a) - suiteOf(b) || rank(a) - rank(b))
  }
}

/** Milliseconds. This limit only ends a test that hangs. A test of speed measures CPU time, with `test/helpers/time.ts`. */
const hangs = 1_800_000

/** Tests keep all cores busy, so work in V8's background threads is not free. These flags make it collect and compile less often. */
const v8Flags = [
  ...["--min-semi-space-size=32", "--max-semi-space-size=32", "--single-threaded-gc"],
  "--max-inlined-bytecode-size-cumulative=350",
  "--invocation-count-for-turbofan=12000",
]

/** The same for Maven, and for the compilers that are written in Go. */
const toolFlags = {
  MAVEN_OPTS: `-XX:TieredStopAtLevel=1 ${process.env.MAVEN_OPTS ?? ""}`,
  GOGC: "400",
}

/** More would make the waiting tests miss their time limits on two cores. */
const workerCounts = { one: 1, several: 2 }

const selection = affectedTests()

const toProject = (
  { name, include, filesAtOnce, globalSetup }: Suite,
  index: number,
): TestProjectInlineConfiguration => ({
  plugins: [compiledImports(), selection],
  test: {
    name,
    include: [...include],
    exclude: ["**/node_modules/**", ...suites.slice(0, index).flatMap((earlier) => earlier.include)],
    ...(globalSetup && { globalSetup }),
    // If one run has several suites, each that has time limits runs alone.
    ...(filesAtOnce && { maxWorkers: workerCounts[filesAtOnce], sequence: { groupOrder: index } }),
    server: { deps: { external: [/\/\.compiled\//] } },
    execArgv: v8Flags,
    // Files share what they import. A test that changes something global puts it back.
    isolate: false,
    testTimeout: hangs,
    hookTimeout: hangs,
    env: toolFlags,
  },
})

export default defineConfig({
  test: {
    // By default vitest leaves one core free, which is half of the time on two cores.
    maxWorkers: "100%",
    globalSetup: ["test/setup/temporary-folder.ts", "test/setup/compile.ts"],
    sequence: { sequencer: LongestFirst },
    coverage: {
      provider: "custom",
      customProviderModule: "test/setup/coverage.ts",
      include: [".compiled/{src,tools}/**/*.js"],
      // This is compiled to WebAssembly.
      exclude: ["**/kernel/assembly/**"],
      reporter: ["text-summary", "html", "json"],
      reportOnFailure: true,
    },
    projects: suites.map(toProject),
  },
})
