import { fileURLToPath } from "node:url"
import { defineConfig } from "vitest/config"

/** Examples import what a user does. */
const alias = { quorate: fileURLToPath(new URL("src/index.ts", import.meta.url)) }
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

export default defineConfig({
  test: {
    projects: [
      {
        resolve: { alias },
        test: {
          name: "unit",
          include: [`${folders}/**/*.test.ts`],
          testTimeout: 60_000,
          maxWorkers: "100%",
          // Files share what they import. A test that changes something global puts it back.
          isolate: false,
        },
      },
      {
        resolve: { alias },
        test: {
          name: "slow",
          include: [`${folders}/**/*.slow.ts`, ...runInPart],
          env: { QUORATE_TESTS: "thorough" },
          testTimeout: 1_800_000,
          // By default vitest leaves one core free, which is half of the time on two cores.
          maxWorkers: "100%",
          sequence: { groupOrder: 2 },
        },
      },
      {
        resolve: { alias },
        test: {
          name: "corpus",
          include: [`${folders}/**/*.corpus.ts`],
          testTimeout: 1_800_000,
          // Nothing else runs beside it, so that it may have every core.
          maxWorkers: "100%",
          sequence: { groupOrder: 1 },
        },
      },
      {
        resolve: { alias },
        test: {
          name: "engines",
          include: ["test/engines/*.engines.ts"],
          testTimeout: 1_800_000,
          maxWorkers: "100%",
          sequence: { groupOrder: 5 },
        },
      },
      {
        resolve: { alias },
        test: {
          name: "browser",
          include: ["src/page/**/*.browser.ts"],
          testTimeout: 120_000,
          hookTimeout: 120_000,
          sequence: { groupOrder: 4 },
        },
      },
      {
        resolve: { alias },
        test: {
          name: "real",
          include: ["conformance/**/*.real.ts"],
          testTimeout: 180_000,
          hookTimeout: 180_000,
          // Each file starts servers, which need all cores.
          maxWorkers: 1,
          sequence: { groupOrder: 3 },
        },
      },
    ],
  },
})
