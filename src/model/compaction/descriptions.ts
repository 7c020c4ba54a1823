/**
 * The timeline of the model `compaction`: a column with each broker's log, the text of each step, and a sentence for
 * each violated property. Names in braces are filled in from the step's choice, or from the place of the violation.
 */
import type { Happening, Step, Story } from "../../engine/index.ts"
import { type ActionDescriptions, describeAction, fillTemplate, joinWithAnd, selectWhere } from "../timeline-parts.ts"
import type { KeyedBatch, KeyedRecord } from "./batch.ts"
import { batchesFrom, type CompactedLog } from "./log.ts"
import { brokersOf, type CompactedPartition, logOf } from "./state.ts"

type State = CompactedPartition

const actionDescriptions: ActionDescriptions = {
  CrashBroker: ["broker {broker}", "crashes"],
  RestartBroker: ["broker {broker}", "restarts"],
  RestartBrokerWithoutDisk: ["broker {broker}", "restarts with an empty disk"],
  MoveLeader: ["the controller", "moves the leadership", "minor"],
  Replicate: ["broker {broker}", "fetches", "minor"],
  CatchUp: ["broker {broker}", "fetches", "minor"],
  EndTransaction: ["producer {producer}", "{result}s its transaction"],
  StartConsumer: ["the consumer", "starts at the beginning"],
  Consume: ["the consumer", "fetches", "minor"],
  CleanLog: ["broker {broker}", "compacts its log"],
  CleanLogPartly: ["broker {broker}", "compacts its log until the offset map is full"],
  DeleteOldSegment: ["broker {broker}", "deletes its oldest segment"],
  PassDeleteRetention: ["a time of delete.retention.ms", "passes"],
  ExpireProducer: ["the id of producer {producer}", "expires"],
}

/** For a `CleanLog` that first `rolls` a new segment, so that it cleans the last batch too. */
const afterRoll: ActionDescriptions = { CleanLog: ["broker {broker}", "compacts its whole log"] }

const violationTemplates: Readonly<Record<string, string>> = {
  "latest-values-survive": "{reader} ends up with {found} for {key}, but the latest acknowledged value is {expected}",
  "deleted-keys-stay-deleted": "{reader} ends up with {key}={found}, although {key} was deleted at offset {offset}",
  "replicas-agree-on-keys": "{reader} ends up with {found} for {key}, and {other} with {expected}",
  "aborted-values-stay-hidden": "{reader} receives {key} at offset {offset}, although its transaction is {outcome}",
  "readers-reach-the-end": "{reader} is stuck at offset {offset}, although everything below {end} is committed",
  "producers-are-remembered":
    "broker {broker} would not recognise a retry of producer {producer}'s last batch, at offset {offset}",
  "followers-cross-gaps": "broker {broker} stays at offset {offset}, and its leader's log ends at {end}",
  "markers-outlive-their-records":
    "broker {broker} has removed the marker at offset {offset}, and kept its batch at offset {data}",
  "compaction-frees-space": "broker {broker} has kept the obsolete record at offset {offset}",
}

const formatRecord = ({ key, value }: KeyedRecord): string =>
  value === "abort" || value === "commit" ? value.toUpperCase() : `${key}=${value}`

const formatBatch = ({ records }: KeyedBatch): string => records.map(formatRecord).join("+") || "()"

const recordsOf = ({ batches }: CompactedLog): readonly KeyedRecord[] => batches.flatMap(({ records }) => records)

function describeBroker(before: State, after: State, broker: number, { action }: Step): readonly Happening[] {
  const was = logOf(before, broker)
  const is = logOf(after, broker)
  const who = `broker ${broker}`
  const gone = recordsOf(was).filter(({ offset }) => !recordsOf(is).some((one) => one.offset === offset))
  const [added] = broker === after.leader ? [] : batchesFrom(is, was.end)
  const gap = added && added.first > was.end ? `, after a gap from offset ${was.end}` : ""
  const verb = is.end < was.end && action !== "RestartBrokerWithoutDisk" ? "truncates" : "drops"
  const arrow = { from: `broker ${after.leader}`, to: who, says: "fetch" }
  return selectWhere<Happening>(
    [after.leader === broker && before.leader !== broker, { who, does: "becomes the leader", isTurn: true }],
    [gone.length > 0, { who, does: `${verb} ${joinWithAnd(gone.map(formatRecord))}` }],
    [added, { who, does: `replicates ${added?.records.length ? formatBatch(added) : "an empty batch"}${gap}`, arrow }],
    [after.isr.includes(broker) && !before.isr.includes(broker), { who, does: "joins the ISR" }],
  )
}

function describeClients(before: State, after: State, { action, choice }: Step): readonly Happening[] {
  const known = action === "StartConsumer" ? 0 : before.consumer?.received.length
  const received = after.consumer?.received.slice(known) ?? []
  const sent = after.written.at(-1)
  const does = sent
    ? `writes ${formatBatch(sent)}${sent.producer?.isTransactional ? " in a transaction" : ""}`
    : "writes"
  return [
    ...describeAction({ Produce: ["producer {producer}", does] }, { action, choice }),
    ...selectWhere([
      received.length > 0,
      { who: "the consumer", does: `reads ${joinWithAnd(received.map(formatRecord))}` },
    ]),
  ]
}

export const compactionTimeline: Story<State> = {
  summary: (state) => ({
    leader: `${state.leader}`,
    ISR: state.isr.join(),
    ...Object.fromEntries(
      brokersOf(state).map((broker) => {
        const batches = logOf(state, broker).batches.map((batch) => `${batch.first}:${formatBatch(batch)}`)
        return [`broker ${broker}`, state.down.includes(broker) ? "down" : batches.join(" ") || "empty"]
      }),
    ),
  }),
  happenings: (before, after, step) => [
    ...describeAction((step.choice as { rolls?: boolean }).rolls ? afterRoll : actionDescriptions, step),
    ...describeClients(before, after, step),
    ...brokersOf(after).flatMap((broker) => describeBroker(before, after, broker, step)),
  ],
  place: (_, where, property) => violationTemplates[property] && fillTemplate(violationTemplates[property], where),
  legend: "A log shows offset:key=value for each batch. A null value is a tombstone, and () is an empty batch.",
}
