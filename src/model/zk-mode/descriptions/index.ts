/**
 * Builds the timeline of a counterexample in the ZooKeeper mode. There are two views, and the details of the violation
 * (`where`) select one. For a Kafka property the timeline shows the brokers, and only the roles of the ZooKeeper
 * servers. For a ZooKeeper property it shows the servers with their transactions.
 */
import type { Story, Summary, Where } from "../../../engine/index.ts"
import { withReplacedProcesses } from "../../broker/descriptions/replaced.ts"
import { fillViolationTemplate } from "../../broker/descriptions/violations.ts"
import { createKafkaTimeline, kafkaStepDescriptions } from "../../broker/index.ts"
import { combineTimelines, describeAction } from "../../timeline-parts.ts"
import { createEnsembleTimeline } from "../../zookeeper/index.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import type { ClusterState } from "../state.ts"
import { describeControlMessages, describeControlRequests } from "./control-messages.ts"
import { controllerColumn, describeControllers } from "./controller.ts"
import { describeSessionMessages, describeSessions } from "./sessions.ts"
import { explainStuckController } from "./stuck-controller.ts"
import { actionDescriptions, violationTemplates } from "./templates.ts"

const called = "ZooKeeper"
const whole = createEnsembleTimeline({ serverLabel: called, detail: "transactions" })
const roles = createEnsembleTimeline({ serverLabel: called, detail: "roles" })

const brokers = combineTimelines<ClusterState>(
  kafkaStepDescriptions,
  {
    happenings: (before, after, step, where) => [
      ...describeAction(actionDescriptions, step),
      ...describeSessions(before, after, step),
      ...describeControllers(before, after, step),
      ...describeControlRequests(before, after, step, where),
    ],
    messages: (state, where) => [...describeControlMessages(state, where), ...describeSessionMessages(state)],
    place: (_state, where, property) => fillViolationTemplate(violationTemplates, where, property),
  },
  createKafkaTimeline<ClusterState>(metadataInZooKeeper),
  {
    summary: controllerColumn,
    reasons: (state, where, _property, isHealed) => (isHealed ? explainStuckController(state, where) : []),
  },
)

const ofKafka = combineTimelines<ClusterState>({ happenings: roles.happenings }, withReplacedProcesses(brokers), {
  summary: (state, where) => keepOutages(roles.summary(state, where)),
})
const ofZooKeeper = combineTimelines<ClusterState>(whole, { happenings: brokers.happenings })

/** Only the properties of ZooKeeper name transactions and servers. */
const selectTimeline = (where: Where): Story<ClusterState> =>
  ["zxid", "zxids", "server"].some((name) => name in where) ? ofZooKeeper : ofKafka

/** A trace of a cluster shows its brokers, or its ensemble where that violates a property. */
export const clusterTimeline: Story<ClusterState> = {
  summary: (state, where) => selectTimeline(where).summary(state, where),
  happenings: (before, after, step, where) => selectTimeline(where).happenings(before, after, step, where),
  messages: (state, where) => selectTimeline(where).messages?.(state, where) ?? [],
  place: (...given) => ofKafka.place?.(...given) ?? ofZooKeeper.place?.(...given),
  reasons: (state, where, ...rest) => selectTimeline(where).reasons?.(state, where, ...rest) ?? [],
  legend: brokers.legend ?? "",
  needlessLegend: (end) => brokers.needlessLegend?.(end) ?? [],
}

/** Blanks the columns of ZooKeeper servers that work, because only their outages matter for a Kafka property. */
const keepOutages = (summary: Summary): Summary =>
  Object.fromEntries(Object.entries(summary).map(([name, role]) => [name, isServingRole(role) ? "" : role]))

const isServingRole = (role: string): boolean => role === "leads" || role === "follows" || role === "observes"
