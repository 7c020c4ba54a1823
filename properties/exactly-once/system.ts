import { type System, system } from "../../src/formats/spec/system.ts"
import { exactlyOnceConfig, promptInExactlyOnce } from "../../src/model/groups/exactly-once/config.ts"
import { exactlyOnceSettings } from "../../src/model/groups/exactly-once/known-settings.ts"
import { exactlyOnce } from "../../src/model/groups/exactly-once/model.ts"
import { createExactlyOnceSetup } from "../../src/model/groups/exactly-once/setup.ts"
import { newerGroupFeatures } from "../../src/model/groups/known-settings.ts"
import { exactlyOncePreconditions } from "../preconditions/exactly-once.ts"
import { splitByPreconditions } from "../preconditions/precondition.ts"
import { groupsFitting } from "../trace-fitting.ts"
import { exactlyOnceProperties } from "./index.ts"

/** The one system in which real rebalances meet transactions. */
export const exactlyOnceSystem: System = system({
  name: "exactly-once",
  about:
    "A consume-transform-produce application: a consumer group with its rebalances, and transactions that commit its offsets",
  config: exactlyOnceConfig,
  rulesAt: [["group"], ["transactions"]],
  profileAt: ["kafka"],
  profileDecides: [["group"], ["transactions"]],
  startsWith: { because: "Kafka had no transactions before 0.11" },
  knownSettings: exactlyOnceSettings,
  newerFeatures: newerGroupFeatures,
  model: exactlyOnce,
  assumes: "Clients are assumed to be like Java's.",
  revision: () => 1,
  promptGroups: Object.keys(promptInExactlyOnce),
  storedTraces: groupsFitting,
  sweep: ({ prompt }) => ({
    work: { records: 1, consumerStarts: 1 },
    settings: [{ prompt: [...new Set([...prompt, "log", "requests", "answers", "callbacks", "polls", "writes"])] }],
  }),
  ...splitByPreconditions((config) => exactlyOnceProperties(createExactlyOnceSetup(config)), exactlyOncePreconditions),
})
