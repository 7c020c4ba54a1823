/** `import { … } from "quorate"`: the library of the core, and the tools. Each tool's functions load its code on first use. */

export * from "../src/index.ts"
export { assertApplication, assertLocks, runFaultPlan, testApplication, testLocks } from "./chaos/library.ts"
export type * from "./chaos/locks/types.ts"
export type { ChaosOptions, InputRecord } from "./chaos/options/types.ts"
export { faultPlans } from "./chaos/plans.ts"
export type * from "./chaos/types.ts"
export * from "./serve/index.ts"
export { surviveLive } from "./survive/survive-live.ts"
export { assertServer, testServer } from "./test/library.ts"
export type { SavedCase, TestOptions, TestProgress } from "./test/options.ts"
export type { Divergence, FeatureResult, RuleResult, TestReport } from "./test/report.ts"
