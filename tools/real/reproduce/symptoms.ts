// Recognises a violated property from outside. The model's properties read internal state, which real servers do not
// show. So each supported property has a symptom here: a check that reads only the responses and partition views of the
// rounds, and describes the violation in a sentence.

import type { PartitionView, RecordWrite } from "../../../src/driver/instance/recording.ts"
import { sameData } from "../../../src/engine/data.ts"
import type { Where } from "../../../src/engine/index.ts"
import { indexOf, partitionName, topicOf } from "../../../src/model/broker/index.ts"
import type { ReproductionRound, SymptomDetector } from "./plan.ts"

/** One partition after the last round, and the writes to it since its topic was created. */
interface PartitionHistory extends PartitionView {
  readonly name: string
  readonly minInsyncReplicas: number
  readonly writes: readonly (RecordWrite & { readonly answer: string })[]
}

type PartitionCheck = (partition: PartitionHistory) => string | null

function writesTo(rounds: readonly ReproductionRound[], topic: string, index: number): PartitionHistory["writes"] {
  const created = rounds.findLastIndex(({ requests }) => requests?.[topic]?.is === "create")
  return rounds.slice(created + 1).flatMap(({ requests, answers }) => {
    const request = requests?.[topic]
    const answer = answers?.[topic] ?? ""
    if (request?.is !== "write" || (request.partition ?? 0) !== index) return []
    return [{ ...request, answer: rounds.map(({ late }) => late?.[request.record]).find(Boolean) ?? answer }]
  })
}

/** The last value that Kafka has accepted for a topic. */
function minIsrOf(rounds: readonly ReproductionRound[], topic: string): number {
  let minIsr = 1
  for (const { requests, answers } of rounds) {
    const request = answers?.[topic] === "NONE" ? requests?.[topic] : undefined
    if (request?.is === "create" || request?.is === "configure") minIsr = request.minInsyncReplicas ?? minIsr
  }
  return minIsr
}

/** Looks at the partition that the model names, or at all of them if it names none. */
const inPartition =
  (check: PartitionCheck) =>
  ({ partition }: Where): SymptomDetector =>
  (rounds) =>
    Object.entries(rounds.at(-1)?.topics ?? {})
      .flatMap(([topic, views]) =>
        views.map((view, index) => ({
          ...view,
          name: partitionName(topic, index),
          minInsyncReplicas: minIsrOf(rounds, topic),
          writes: writesTo(rounds, topic, index),
        })),
      )
      .filter(({ name }) => partition === undefined || name === partition)
      .map(check)
      .find((text) => text !== null) ?? null

/** The symptom that a running broker among `holders` lacks an acknowledged record. `role` names them in the text. */
const lacksRecord = (role: string, holders: (view: PartitionView) => readonly number[], acks: 1 | "all" = "all") =>
  inPartition((seen) => {
    const acknowledged = seen.writes.filter((write) => write.answer === "NONE" && (write.acks ?? "all") === acks)
    for (const { record } of acknowledged) {
      const broker = holders(seen).find((holder) => seen.logs[holder]?.includes(record) === false)
      if (broker !== undefined)
        return `Kafka acknowledged record ${record} with acks=${acks}, and broker ${broker}, ${role} of ${seen.name}, does not have it`
    }
    return null
  })

const leaderOf = ({ leader }: PartitionView): readonly number[] => (leader === null ? [] : [leader])

const lostRecord = lacksRecord("the leader", leaderOf)

const noLeader = inPartition(({ name, leader, logs }) =>
  leader === null || logs[leader] === undefined ? `${name} has no leader` : null,
)

const differentLogs = inPartition(({ name, logs }) => {
  const replicas = Object.entries(logs)
  for (const [broker, log] of replicas)
    for (const [other, otherLog] of replicas)
      if (log.length <= otherLog.length && !sameData(log, otherLog.slice(0, log.length)))
        return `Brokers ${broker} and ${other} have different records at the same offset of ${name}`
  return null
})

const invalidIsr = inPartition(({ name, isr, replicas }) =>
  isr.some((broker) => !replicas.includes(broker)) ? `${name} has the ISR ${isr}, but the replicas ${replicas}` : null,
)

const invalidElr = inPartition(({ name, elr, isr, replicas }) => {
  const broker = elr.find((one) => isr.includes(one) || !replicas.includes(one))
  return broker === undefined
    ? null
    : `${name} has broker ${broker} in its ELR, the ISR ${isr} and the replicas ${replicas}`
})

const outOfSync = inPartition(({ name, leader, isr, replicas, logs }) => {
  const broker = replicas.find((one) => logs[one] !== undefined && !isr.includes(one))
  return leader === null || broker === undefined
    ? null
    : `Broker ${broker} is running, but stays out of the ISR of ${name}`
})

const hiddenRecords = inPartition(({ name, leader, isr, logs, end, minInsyncReplicas }) => {
  const stored = leader === null ? 0 : (logs[leader]?.length ?? 0)
  return typeof end === "number" && end < stored && isr.length >= minInsyncReplicas
    ? `${name} has enough replicas in its ISR, but its high watermark stays at ${end}, below its log end ${stored}`
    : null
})

const notCaughtUp =
  (where: Where): SymptomDetector =>
  (rounds) =>
    outOfSync(where)(rounds) ?? hiddenRecords(where)(rounds)

const openReassignment = inPartition(({ name, adding, removing }) =>
  adding.length + removing.length > 0 ? `The reassignment of ${name} does not complete` : null,
)

const notPreferred = inPartition(({ name, leader, isr, replicas: [first] }) =>
  first !== undefined && isr.includes(first) && leader !== first
    ? `Broker ${first} is the preferred replica of ${name} and in sync, but does not lead`
    : null,
)

/** Needs no view of the partition, so it also works without a quorum. */
const refusedWrite = (): SymptomDetector => (rounds) => {
  const { requests = {}, answers = {} } = rounds.at(-1) ?? {}
  for (const [topic, request] of Object.entries(requests))
    if (request.is === "write" && answers[topic] !== "NONE")
      return `A write to ${partitionName(topic, request.partition ?? 0)} with acks=all fails with ${answers[topic]}`
  return null
}

const openDeletion =
  ({ topic }: Where): SymptomDetector =>
  (rounds) => {
    const { answers, topics } = rounds.at(-1) ?? {}
    const name = String(topic)
    return answers?.[name] === "TOPIC_ALREADY_EXISTS" && topics?.[name] === undefined
      ? `The topic ${name} was deleted, but Kafka refuses to create it again, with TOPIC_ALREADY_EXISTS`
      : null
  }

/** The last round has ended a reassignment, and the ISR is smaller than before. */
const shrunkIsr =
  (where: Where): SymptomDetector =>
  (rounds) =>
    inPartition(({ name, isr, replicas, adding, removing }) => {
      const before = rounds.at(-2)?.topics?.[topicOf(name)]?.[indexOf(name)]
      const inSync = before?.isr.filter((broker) => !before.adding.includes(broker)) ?? []
      return adding.length + removing.length === 0 && isr.length < Math.min(inSync.length, replicas.length)
        ? `The reassignment of ${name} has ended with the ISR ${isr}, although ${inSync} were in sync before`
        : null
    })(where)(rounds)

const noLongerEligible =
  (where: Where): SymptomDetector =>
  (rounds) =>
    inPartition(({ name, isr, elr }) => {
      const broker = Number(where.broker)
      // While no broker runs, nobody can describe the cluster.
      const seen = rounds.slice(0, -1).findLast(({ topics }) => topics !== undefined)
      const wasEligible = seen?.topics?.[topicOf(name)]?.[indexOf(name)]?.elr.includes(broker)
      return wasEligible && ![...isr, ...elr].includes(broker)
        ? `Broker ${broker} is no longer eligible to lead ${name}`
        : null
    })(where)(rounds)

const lockedOut = (): SymptomDetector => (rounds) => {
  const [broker] = rounds.at(-1)?.lockedOut ?? []
  return broker === undefined ? null : `Broker ${broker} was started, and cannot register`
}

/** The properties and allowed outcomes whose violation a client can see in a cluster at rest. */
export const symptoms: ReadonlyMap<string, (where: Where) => SymptomDetector> = new Map([
  ["acknowledged-records-survive", lostRecord],
  ["acknowledged-records-are-durable", lostRecord],
  ["an-unclean-election-loses-a-record", lostRecord],
  ["a-lost-disk-costs-an-acknowledged-record", lostRecord],
  ["a-record-with-acks-1-is-lost", lacksRecord("the leader", leaderOf, 1)],
  ["in-sync-replicas-hold-acknowledged-records", lacksRecord("a member of the ISR", ({ isr }) => isr)],
  ["eligible-replicas-are-complete", lacksRecord("a member of the ELR", ({ elr }) => elr)],
  ["eligible-replicas-are-apart", invalidElr],
  ["replicas-agree", differentLogs],
  ["isr-within-replicas", invalidIsr],
  ["replicas-catch-up", notCaughtUp],
  ["preferred-replicas-lead", notPreferred],
  ["brokers-register", lockedOut],
  ["writes-go-on", refusedWrite],
  ["reads-go-on", noLeader],
  ["partitions-are-led", noLeader],
  ["partitions-come-back", noLeader],
  ["partitions-get-leaders", noLeader],
  ["allowed-elections-happen", noLeader],
  ["deletions-complete", openDeletion],
  ["eligible-replicas-stay", noLongerEligible],
  ["reassignments-keep-the-isr", shrunkIsr],
  ["reassignments-end", openReassignment],
  ["reassignments-complete", openReassignment],
  ["reassignments-wait-only-for-new-replicas", openReassignment],
])
