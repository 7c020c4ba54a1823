import type { Happening, Step, Story, Summary, Where } from "../../engine/index.ts"
import { brokerProcess, kafkaStory } from "../broker/index.ts"
import { ensembleStory } from "../zookeeper/index.ts"
import { metadataInZooKeeper } from "./metadata-in-zookeeper.ts"
import type { ClusterState } from "./state.ts"

const brokers = kafkaStory<ClusterState>(metadataInZooKeeper)
const called = "ZooKeeper"
const whole = ensembleStory({ called, detail: "transactions" })
const roles = ensembleStory({ called, detail: "roles" })

/** A trace of a cluster shows its brokers, or its ensemble where that breaks a promise. */
export const clusterStory: Story<ClusterState> = {
  summary: (state, where) =>
    isOfZooKeeper(where)
      ? whole.summary(state, where)
      : { ...brokers.summary(state, where), ...outages(roles.summary(state, where)) },
  happenings: (before, after, step, where) => [
    ...(isOfZooKeeper(where) ? whole : roles).happenings(before, after, step, where),
    ...brokers.happenings(before, after, step, where).map((one) => withServer(before, step, one)),
  ],
}

/** A broker receives from the ZooKeeper server that it is connected to. */
function withServer({ zkClients }: ClusterState, { action, choice }: Step, happening: Happening): Happening {
  if (action !== "HandleZooKeeper" || happening.isMinor !== true) return happening
  const { broker } = choice as { readonly broker: number }
  const server = zkClients[brokerProcess(broker)]?.server
  if (server == null) return happening
  return { ...happening, arrow: { from: `${called} ${server}`, to: happening.who, says: "answer or event" } }
}

/** The servers that do not serve; while all do, a reader of Kafka need not see them. */
const outages = (summary: Summary): Summary =>
  Object.fromEntries(Object.entries(summary).map(([name, role]) => [name, isAtWork(role) ? "" : role]))

const isAtWork = (role: string): boolean => role === "leads" || role === "follows" || role === "observes"

/** Whether a promise of ZooKeeper is broken: only those name transactions and servers. */
const isOfZooKeeper = (where: Where): boolean => ["zxid", "zxids", "server"].some((name) => name in where)
