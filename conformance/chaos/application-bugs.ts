import { join } from "node:path"
import { packageRoot } from "../../src/support/package-root.ts"
import { testApplication } from "../../tools/chaos/library.ts"
import type { ChaosOptions } from "../../tools/chaos/options/types.ts"
import type { ApplicationProperty, ChaosReport } from "../../tools/chaos/types.ts"
import { installProgram } from "../clients/install.ts"
import { libraries } from "../clients/libraries.ts"

const clean: ChaosOptions = { properties: ["clean-rebalance"] }

/** The bugs in `mistakes.py`, each with the property that it violates, and the options needed to find it. */
export const applicationBugs: Readonly<
  Record<string, readonly [about: string, violates: ApplicationProperty, options?: ChaosOptions]>
> = {
  "goes-on": ["Continues after a record failed", "at-least-once"],
  parallel: ["Commits past a record that is not done", "at-least-once"],
  "poll-interval": ["Works longer than the poll interval", "catches-up"],
  "no-commit-at-revoke": ["Gives up a partition without a commit", "clean-rebalance", clean],
  "refused-commit": ["Stops when a commit is rejected", "catches-up"],
  "unchecked-send": ["Never looks at the result of a send", "at-least-once"],
  "automatic-commit": ["Lets automatic commits run ahead", "at-least-once"],
  latest: ["Starts at `latest`", "at-least-once"],
  "stale-state": ["Uses what it kept from before a rebalance", "catches-up"],
  "own-offset": ["Commits the record's own offset", "clean-rebalance", clean],
  "endless-retry": ["Retries a bad record forever", "catches-up", { faults: ["default", "poison"] }],
  "no-flush": ["Exits without a flush", "at-least-once"],
}

export const applicationBugOptions = (name: string): ChaosOptions => ({
  input: "orders",
  output: ["invoices", "failures"],
  ...applicationBugs[name]?.[2],
})

export function testApplicationBug(name: string, isFixed: boolean, options: ChaosOptions): Promise<ChaosReport> {
  const command = installProgram(libraries.librdkafka, join(packageRoot, "conformance/chaos/mistakes.py"))
  return testApplication([...command, name, ...(isFixed ? ["fixed"] : [])], {
    ...applicationBugOptions(name),
    ...options,
  })
}
