import type { Story, Summary, Where } from "../../../engine/index.ts"
import { placeIn } from "../../broker/descriptions/places.ts"
import { withReplacedProcesses } from "../../broker/descriptions/replaced.ts"
import { kafkaDeeds, kafkaStory } from "../../broker/index.ts"
import { combined, deedIn } from "../../story-parts.ts"
import { ensembleStory } from "../../zookeeper/index.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import type { ClusterState } from "../state.ts"
import { controlMessages, controlNews } from "./control-messages.ts"
import { controllerColumn, controllerNews } from "./controller.ts"
import { sessionMessages, sessionNews } from "./sessions.ts"
import { stuckController } from "./stuck-controller.ts"
import { deeds, places } from "./words.ts"

const called = "ZooKeeper"
const whole = ensembleStory({ called, detail: "transactions" })
const roles = ensembleStory({ called, detail: "roles" })

const brokers = combined<ClusterState>(
  kafkaDeeds,
  {
    happenings: (before, after, step, where) => [
      ...deedIn(deeds, step),
      ...sessionNews(before, after, step),
      ...controllerNews(before, after, step),
      ...controlNews(before, after, step, where),
    ],
    messages: (state, where) => [...controlMessages(state, where), ...sessionMessages(state)],
    place: (_state, where, property) => placeIn(places, where, property),
  },
  kafkaStory<ClusterState>(metadataInZooKeeper),
  {
    summary: controllerColumn,
    reasons: (state, where, _property, isHealed) => (isHealed ? stuckController(state, where) : []),
  },
)

const ofKafka = combined<ClusterState>({ happenings: roles.happenings }, withReplacedProcesses(brokers), {
  summary: (state, where) => outages(roles.summary(state, where)),
})
const ofZooKeeper = combined<ClusterState>(whole, { happenings: brokers.happenings })

/** Only the properties of ZooKeeper name transactions and servers. */
const storyFor = (where: Where): Story<ClusterState> =>
  ["zxid", "zxids", "server"].some((name) => name in where) ? ofZooKeeper : ofKafka

/** A trace of a cluster shows its brokers, or its ensemble where that violates a property. */
export const clusterStory: Story<ClusterState> = {
  summary: (state, where) => storyFor(where).summary(state, where),
  happenings: (before, after, step, where) => storyFor(where).happenings(before, after, step, where),
  messages: (state, where) => storyFor(where).messages?.(state, where) ?? [],
  place: (...given) => ofKafka.place?.(...given) ?? ofZooKeeper.place?.(...given),
  reasons: (state, where, ...rest) => storyFor(where).reasons?.(state, where, ...rest) ?? [],
  legend: brokers.legend ?? "",
}

/** The servers that do not serve; while all do, a reader of Kafka need not see them. */
const outages = (summary: Summary): Summary =>
  Object.fromEntries(Object.entries(summary).map(([name, role]) => [name, isAtWork(role) ? "" : role]))

const isAtWork = (role: string): boolean => role === "leads" || role === "follows" || role === "observes"
