import { relative } from "node:path"
import type { Reporter, TestModule } from "vitest/node"

/** Prints where the time of a run went: the seconds of each suite, and of each file. Files run side by side. */
export default class Times implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const seconds = (...some: TestModule[]) =>
      Math.round(some.reduce((sum, one) => sum + one.diagnostic().duration / 1000, 0))
    for (const suite of new Set(modules.map(({ project }) => project))) {
      const files = modules.filter(({ project }) => project === suite).sort((a, b) => seconds(b) - seconds(a))
      console.log(`Time of ${suite.name}: ${seconds(...files)} s in ${files.length} files`)
      for (const file of files) console.log(`  ${seconds(file)} s  ${relative(".", file.moduleId)}`)
    }
  }
}
