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
    sequence: { sequencer: LongestFirst },
    projects: [
      // Files share what they import. A test that changes something global puts it back.
      { name: "unit", include: [`${folders}/**/*.test.ts`], isolate: false, sequence: { groupOrder: 3 } },
      { name: "slow", include: [`${folders}/**/*.slow.ts`, ...runInPart], env: { QUORATE_TESTS: "thorough" } },
      { name: "corpus", include: [`${folders}/**/*.corpus.ts`] },
      { name: "engines", include: ["test/engines/*.engines.ts"] },
      { name: "browser", include: ["src/page/**/*.browser.ts"], sequence: { groupOrder: 1 } },
      // Each file starts servers, which need all cores.
      { name: "real", include: ["conformance/**/*.real.ts"], maxWorkers: 1, sequence: { groupOrder: 2 } },
    ].map(suite),
  },
})
