import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config"
import { compiledImports } from "./test/compile.ts"

const folders = "{src,properties,examples,test}"

/** Tests of which `npm test` runs a part, and the slow suite all. They ask `test/thorough.ts`. */
const runInPart = [
  "properties/published/{kip-966/,}tlc.test.ts",
  "properties/wrong-models/wrong-models.test.ts",
  "properties/zookeeper/{client-history,refinement,zookeeper}.test.ts",
  "src/cli/process/search-threads.test.ts",
  "src/engine/search/kernel/kernel.test.ts",
  "src/engine/random/{explore,priorities}.test.ts",
  "src/engine/search/{fair-runs,reference-generated,threads}.test.ts",
  "src/judge/kafka/agreement.test.ts",
  "src/judge/{register,zookeeper}/{compared,long}.test.ts",
  "src/judge/kafka/simulated.test.ts",
  "src/model/zk-mode/sizes.test.ts",
  "src/model/published/kraft/symmetry.test.ts",
  "src/model/zookeeper/peer/election.test.ts",
  "src/model/published/zab/symmetry.test.ts",
  "src/picture/picture.test.ts",
  "src/spec/fuzz.test.ts",
  "src/survive/table.test.ts",
  "test/reports.test.ts",
]

/** Milliseconds. This limit only ends a test that hangs. A test of speed measures CPU time, with `test/time.ts`. */
const hangs = 1_800_000

const suite = (test: TestProjectInlineConfiguration["test"]): TestProjectInlineConfiguration => ({
  plugins: [compiledImports()],
  test: {
    server: { deps: { external: [/\/\.compiled\//] } },
    testTimeout: hangs,
    hookTimeout: hangs,
    ...test,
  },
})

export default defineConfig({
  test: {
    // By default vitest leaves one core free, which is half of the time on two cores.
    maxWorkers: "100%",
    globalSetup: "test/compile.ts",
    projects: [
      // Files share what they import. A test that changes something global puts it back.
      { name: "unit", include: [`${folders}/**/*.test.ts`], isolate: false },
      { name: "slow", include: [`${folders}/**/*.slow.ts`, ...runInPart], env: { QUORATE_TESTS: "thorough" } },
      { name: "corpus", include: [`${folders}/**/*.corpus.ts`] },
      { name: "engines", include: ["test/engines/*.engines.ts"] },
      { name: "browser", include: ["src/page/**/*.browser.ts"] },
      // Each file starts servers, which need all cores.
      { name: "real", include: ["conformance/**/*.real.ts"], maxWorkers: 1 },
    ].map((test, groupOrder) => suite({ ...test, sequence: { groupOrder } })),
  },
})
