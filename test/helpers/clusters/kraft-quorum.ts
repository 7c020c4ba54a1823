import { type Action, action, type Model } from "../../../src/engine/index.ts"
import {
  type KraftCluster,
  type KraftClusterConfig,
  kraftCluster,
  kraftClusterConfig,
  noKraftBudgets,
} from "../../../src/model/kraft/index.ts"
import { append, newestVersion } from "../../../src/model/kraft/metadata-log.ts"
import { planQuorumSearch } from "../../../src/model/kraft/model.ts"
import { splitWords } from "../../../src/model/schedule.ts"

type Settings = Readonly<Record<string, unknown>>

export interface Quorum {
  readonly kraft: Settings
  readonly start: "cold" | "settled"
  /** Beside those that every quorum has. */
  readonly budgets?: Settings
}

/** No run spends these. */
const plenty = Object.fromEntries(
  splitWords(`controllerCrashes electionTimeouts controllerStops cuts configsAltered controllerTailLosses failedReplays
    removalTimeouts`).map((name) => [name, 99]),
)

/** Stands for every decision of the active controller. */
const appendBatch = action<KraftCluster>("AppendBatch", {
  kind: "workload",
  spends: "configsAltered",
  guard: ({ controller }) => controller.isActive === true,
  effect: (draft) => append(draft, newestVersion(draft).metadata),
})

/** For tests: the controllers alone, with the links between them. `rules` replaces some of the current rules. */
export function buildQuorum(
  { kraft, start, budgets }: Quorum,
  rules: Settings = {},
): { readonly model: Model<KraftCluster>; readonly config: KraftClusterConfig } {
  const voterChanges = kraft.voterIdentity === "number" ? 0 : 99
  const config = kraftClusterConfig.parse({
    kraft: { ...kraft, ...rules },
    kafka: { brokers: 1, clients: 0, topics: { orders: { replicationFactor: 1, minInsyncReplicas: 1 } } },
    start,
    inFlight: "kept",
    budgets: { ...noKraftBudgets, ...plenty, voterChanges, ...budgets },
  })
  const cluster = kraftCluster(config)
  const ofQuorum = planQuorumSearch(config)?.actions ?? []
  const actions = cluster.actions.flatMap((one) => (ofQuorum.includes(one.name) ? one : linksOfControllers(one)))
  return { config, model: { ...cluster, actions: [...actions, appendBatch] } }
}

function linksOfControllers(definition: Action<KraftCluster>): readonly Action<KraftCluster>[] {
  if (definition.name !== "CutLink" && definition.name !== "HealLink") return []
  const links = definition.choices as readonly { readonly from: string; readonly to: string }[]
  return [
    { ...definition, choices: links.filter(({ from, to }) => /^controller\d+ controller\d+$/.test(`${from} ${to}`)) },
  ]
}
