import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import type { ServerProperties } from "../../tools/real-servers/server-processes.ts"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import { errorName } from "../../tools/wire/kafka/errors.ts"
import { fetchCommitted } from "../../tools/wire/recorder/kafka/calls/groups.ts"
import { fetchFrom, produce } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import { sendOffset } from "../../tools/wire/recorder/kafka/calls/transactions.ts"
import type { KafkaClient } from "../../tools/wire/recorder/kafka/client.ts"
import { type ControllerLink, openControllerLink } from "./controller-link.ts"
import { type FindingRunOptions, judgeRun, type RecordedFindingResult, type ReproducibleFinding } from "./finding.ts"
import { type KafkaFixture, retryUntilOk, withFixture } from "./fixture.ts"
import { requireOk, ScriptedProducer } from "./scripted-producer.ts"

/** The old coordinator of the group, and the new one. The new one is also the controller, and leads all other partitions. */
const deposed = 1
const current = 2

const group = "shop"
const offsetsTopic = "__consumer_offsets"
const inputs = "orders-0"
const outputs = "payments-0"

/** In milliseconds. No request and no session may time out on a busy machine. */
const timeoutMs = 600_000

const settings: ServerProperties = {
  "min.insync.replicas": 1,
  "transaction.state.log.min.isr": 1,
  "group.initial.rebalance.delay.ms": 0,
  "broker.session.timeout.ms": timeoutMs,
  "replica.lag.time.max.ms": timeoutMs,
}

/** How the coordinator knows the consumer. */
interface Member {
  readonly memberId: string
  readonly generationId: number
}

/** A coordinator that has not heard of its successor answers OffsetFetch, so an application rewinds too far. */
export const staleOffset: ReproducibleFinding<RecordedFindingResult> = {
  says: "Real Kafka gives a consumer an old offset, and an exactly-once application commits two outputs for one input.",
  control: "broker 1 keeps its link to the controller, and sends the consumer to the new coordinator",
  releases: ["kafka-4.4.0"],
  async reproduce(attempt) {
    const link = await openControllerLink()
    const adjust = (server: number, all: ServerProperties): ServerProperties => {
      const address = `127.0.0.1:${link.forwardTo(Number(`${all["controller.quorum.voters"]}`.split(":")[1]))}`
      // A broker uses the address that the controller advertises, once it has learned it.
      if (server === deposed) return { ...all, "controller.quorum.voters": `${current}@${address}` }
      return { ...all, "advertised.listeners": `${all.listeners}`.replace(/(?<=CONTROLLER:\/\/).*/, address) }
    }
    try {
      const plan = { brokers: [deposed, current], controllers: [current], settings, adjust, admin: current }
      return await withFixture(attempt, plan, (fixture) => steps(fixture, link, attempt))
    } finally {
      await link.close()
    }
  },
}

async function steps(
  fixture: KafkaFixture,
  link: ControllerLink,
  { isControl, say }: FindingRunOptions,
): Promise<RecordedFindingResult> {
  const { cluster, admin, history } = fixture
  const client = fixture.client("consumer")
  await admin.createTopic(offsetsTopic, [deposed, current])
  for (const topic of ["__transaction_state", "orders", "payments"]) await admin.createTopic(topic, [current])
  const source = produce(inputs, ["o0", "o1"], { wait: timeoutMs })
  await retryUntilOk("the inputs", () => client.record(current, source))
  const member = await join(cluster)
  say(`the consumer joins its group at broker ${deposed}, in generation ${member.generationId}`)

  if (!isControl) link.cut(deposed)
  await admin.reassign(offsetsTopic, [current])
  await retryUntilOk("the new coordinator", () => client.send(current, fetchCommitted(group, inputs)))
  const heartbeat = async (): Promise<string> =>
    errorName((await cluster.ask(deposed, "Heartbeat", { groupId: group, ...member }))?.errorCode ?? -1)
  if (isControl) await waitFor("broker 1 to resign", async () => (await heartbeat()) === "NOT_COORDINATOR")
  say(
    `broker ${current} becomes the coordinator, and broker ${deposed} ${isControl ? "learns of it" : "is partitioned from the controller"}`,
  )

  const producer = new ScriptedProducer(fixture.client("producer"), group, "KIP-890")
  await requireOk("the producer", producer.init(current))
  let outputCount = 0
  const handle = async (offset: number, how: "commit" | "abort"): Promise<void> => {
    outputCount += 1
    const value = `p${outputCount}`
    await transact(producer, member, { offset, value }, how)
    say(
      `a transaction writes ${value} for o${offset}, sends the offset ${offset + 1} to broker ${current}, and ${how}s`,
    )
  }
  await handle(0, "commit")
  await handle(1, "abort")

  const beat = await heartbeat()
  say(`broker ${deposed} responds to the consumer's heartbeat with ${beat}`)
  const coordinator = beat === "NOT_COORDINATOR" ? current : deposed
  const { offset } = await retryUntilOk("the offset", () => client.record(coordinator, fetchCommitted(group, inputs)))
  say(`the consumer rewinds: broker ${coordinator} has ${offset < 0 ? "no offset" : `the offset ${offset}`}`)
  for (let next = Math.max(0, offset); next < 2; next++) await handle(next, "commit")
  return judgeRun(history, [await readOutputs(client)])
}

/** Makes the only member of a classic group. The coordinator does not read its subscription or its assignment here. */
async function join(cluster: RealKafkaCluster): Promise<Member> {
  const protocols = [{ name: "range" }]
  const joinRequest = {
    groupId: group,
    sessionTimeoutMs: timeoutMs,
    rebalanceTimeoutMs: timeoutMs,
    protocolType: "consumer",
    protocols,
  }
  let memberId = ""
  const member = await waitFor("the consumer to join", async () => {
    const joined = await cluster.ask(deposed, "JoinGroup", { ...joinRequest, memberId }, { timeout: timeoutMs })
    memberId = joined?.memberId || memberId
    return joined?.errorCode === 0 && { memberId, generationId: joined.generationId }
  })
  const sync = {
    groupId: group,
    ...member,
    protocolType: "consumer",
    protocolName: "range",
    assignments: [{ memberId }],
  }
  const synced = await cluster.ask(deposed, "SyncGroup", sync, { timeout: timeoutMs })
  if (synced?.errorCode !== 0) throw new Error(`Kafka did not take the assignment: ${JSON.stringify(synced)}`)
  return member
}

/** One transaction with the output for the input at `offset`, and with the next offset in the name of the member. */
async function transact(
  producer: ScriptedProducer,
  { memberId, generationId }: Member,
  { offset, value }: { readonly offset: number; readonly value: string },
  how: "commit" | "abort",
): Promise<void> {
  await producer.begin()
  const batch = producer.nextBatch(outputs, value)
  const input = { partition: inputs, offset }
  await requireOk(value, producer.ask(current, { ...batch, seen: { ...batch.seen, input } }))
  const next = sendOffset(producer.instance, group, { partition: inputs, offset: offset + 1 })
  const request = { ...next.request, memberId, generationIdOrMemberEpoch: generationId }
  await requireOk("the offset", producer.ask(current, { ...next, request }))
  await requireOk(`the ${how}`, producer.end(current, how))
}

async function readOutputs(client: KafkaClient): Promise<string> {
  const fetch = fetchFrom(outputs, 0, { isolation: "read_committed", final: true })
  await waitFor("the last marker", async () => {
    const response = await client.send(current, fetch)
    return response.type === "ok" && response.lastStable === response.highWatermark
  })
  const { records } = await retryUntilOk("the outputs", () => client.record(current, fetch))
  return `read_committed returns ${records.map(([, value]) => value).join(" ")}`
}
