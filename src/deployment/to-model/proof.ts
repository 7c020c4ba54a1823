// The scenarios of `quorate check FILE… --engine exhaustive`. A whole cluster has too many states, so each has one partition
// with the release and the replication settings of some of its topics.

import type { Override } from "../../formats/spec/overrides.ts"
import { omitUndefined } from "../../support/collections.ts"
import { partAt } from "../../support/validate.ts"
import type { ClusterSearch } from "./search.ts"
import type { Settings } from "./settings.ts"

/**
 * The simplest quorum of each model, because it never fails here: KRaft as one log, or one ZooKeeper server whose
 * messages arrive at once.
 */
const quorums: Readonly<Record<string, Settings>> = {
  kraft: { kraft: { grain: "log" } },
  cluster: { zookeeper: { servers: 1 }, prompt: ["zookeeper"] },
}

/** One search for each pair of a replication factor and a minimum. An ensemble alone keeps its search. */
export function planProofs(search: ClusterSearch, overrides: readonly Override[]): readonly ClusterSearch[] {
  const { model, config } = search.document.data as { readonly model: string; readonly config: Settings }
  if (model === "zookeeper") return [search]
  const { topics = {}, brokerIds: _, racks: __, ...kafka } = config.kafka as Settings
  const ownFactor = overrides.findLast(({ path }) =>
    /^kafka\.(default\.replication\.factor|replicationFactor)$/.test(path.join(".")),
  )?.value
  const kinds = Object.entries(topics as Settings).map(([name, topic]) => ({
    name,
    factor: (ownFactor ?? partAt(topic, ["replication.factor"]) ?? kafka["default.replication.factor"]) as
      | number
      | undefined,
    least: partAt(topic, ["min.insync.replicas"]) ?? kafka["min.insync.replicas"],
  }))
  const distinct = [...Map.groupBy(kinds, ({ factor, least }) => `${factor} ${least}`).values()].flatMap((same) =>
    same.slice(0, 1),
  )
  const isEphemeral = search.ephemeral.length > 0
  const own = overrides.some(({ path }) => path[0] === "budgets") ? "the budgets that you set, and otherwise " : ""
  return distinct.map(({ name, factor, least }) => {
    const brokers = Number(factor ?? kafka.brokers)
    const data = {
      model,
      about: `One partition of ${name}, with ${own}one record and one broker crash${isEphemeral ? " that can cost its disk" : ""}. The quorum never fails, and the producer does not retry`,
      config: {
        ...quorums[model],
        kafka: omitUndefined<Settings>({
          ...kafka,
          brokers,
          "default.replication.factor": factor,
          "min.insync.replicas": least,
          topics: { [name]: {} },
          producer: "givesUp",
          acks: ["all"],
          consumer: "idle",
          autoLeaderRebalance: false,
        }),
        start: "settled",
        budgets: { records: 1, brokerCrashes: 1, lostDisks: Number(isEphemeral) },
      },
      otherBudgets: 0,
      properties: ["acknowledged-records-survive", "acknowledged-records-are-durable"],
    }
    const ephemeral = Array.from({ length: isEphemeral ? brokers : 0 }, (_, at) => at + 1)
    return { document: { ...search.document, data }, ephemeral }
  })
}
