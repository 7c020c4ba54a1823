import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { findTrace } from "../../../src/formats/trace/find-trace.ts"
import { readTrace, type Trace } from "../../../src/formats/trace/read.ts"
import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import {
  fails,
  requirePlan,
  traceOf,
  uncleanElection,
  type WrittenStep,
} from "../../../test/helpers/real-replay/reproduction-traces.ts"
import { describeMove } from "../compare/format.ts"
import type { ReproductionPlan } from "./plan.ts"
import { createPlan } from "./planner.ts"

const shipped = (bug: string): Trace => readTrace(findTrace(bug, packageRoot).path, systems)
const survive = "acknowledged-records-survive"
const unclean = { uncleanElection: "on" }
const movesIn = ({ plannedMoves }: ReproductionPlan): readonly string[] =>
  plannedMoves.map(({ step, move }) => `${step ?? "-"} ${describeMove(move)}`)

test("a plan has the faults and requests of a trace, and names what the real cluster lacks", () => {
  const plan = requirePlan(
    traceOf(survive, uncleanElection, { ...unclean, producer: "retries", retention: "belowLogEnd" }),
  )
  expect(plan.cluster).toEqual({ release: "kafka-4.4.0", mode: "kraft", brokers: 2, quorum: 1 })
  expect(movesIn(plan)).toEqual([
    "- create assignment=[[1,2]] minInsyncReplicas=1 uncleanElection=true",
    "1 kill broker 2",
    "3 write partition=0 record=1",
    "4 kill broker 1",
    "6 start broker 2",
  ])
  expect(plan.notes).toEqual([
    expect.stringMatching(/^Rules .* kafka.retention=belowLogEnd \(real: belowHighWatermark\)\.$/),
    expect.stringMatching(/^Settings .* kafka.producer=retries \(real: givesUp\)\.$/),
  ])
})

test("a plan builds the leaders of the start state, and tries a write that must be refused", () => {
  const topics = {
    orders: { partitions: 2, replicationFactor: 2, minInsyncReplicas: 1 },
    payments: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 1 },
  }
  const plan = requirePlan(traceOf("writes-go-on", fails(1), { topics, profile: "kafka-3.9" }, { start: "restarted" }))
  expect(plan.cluster.release).toBe("kafka-3.9.1")
  expect(movesIn(plan)).toEqual([
    "- create assignment=[[2,1],[2,1]] minInsyncReplicas=1 uncleanElection=false",
    "- create assignment=[[2,1]] minInsyncReplicas=2 uncleanElection=false",
    "- reassign partition=0 replicas=[1,2]",
    "1 kill broker 1",
    "- write partition=0 record=1",
  ])
  expect(plan.plannedMoves.at(-1)?.expected?.answers).toEqual({ payments: "NOT_ENOUGH_REPLICAS" })
})

const cut = (from: string, to: string): WrittenStep => ["CutLink", { from, to, inFlight: "kept" }]

test("one real controller plays a failover, and a controller that no broker reaches", () => {
  const cuts = ["broker1", "broker2"].flatMap((broker) => [cut(broker, "controller"), cut("controller", broker)])
  const { metadataLog } = traceOf("writes-go-on", []).model.initial as KraftCluster
  const steps: readonly WrittenStep[] = [
    ["ChangeController", { keeps: metadataLog.committed }],
    ...cuts,
    ["CrashBroker", { broker: 1 }],
  ]
  expect(movesIn(requirePlan(traceOf("writes-go-on", steps))).slice(1)).toEqual([
    "1 kill quorum server 1",
    "1 start quorum server 1",
    "2 kill quorum server 1",
    "6 kill broker 1",
    "- write partition=0 record=1",
  ])
})

test("a plan cuts off a leader, writes to it after it is deposed, and heals the network", () => {
  const plan = requirePlan(readTrace(`${packageRoot}/test/helpers/real-replay/deposed-leader.yaml`, systems))
  expect(movesIn(plan).slice(1)).toEqual([
    "1 cut broker 1 from the quorum",
    "3 write partition=0 record=1 acks=1 to=1",
    "- heal broker 1",
  ])
  expect(plan.plannedMoves.slice(-2).map(({ expected }) => expected?.topics?.orders?.[0])).toMatchObject([
    { leader: 2, staleLeaders: { 1: 0 }, logs: { 1: [1], 2: [] } },
    { leader: 2, logs: { 1: [], 2: [] } },
  ])
})

test.each([
  {
    what: "a cut link to a client",
    trace: () => traceOf(survive, [cut("broker2", "client1"), ...uncleanElection], unclean),
    step: 1,
    reason: "cuts only links between servers",
  },
  {
    what: "steps that break nothing",
    trace: () => traceOf(survive, uncleanElection),
    step: null,
    reason: "these steps do not reproduce",
  },
  {
    what: "a rule that no release has",
    trace: () => shipped("KAFKA-13198"),
    step: 1,
    reason: "need kraft.removedReplicas=kept (real: stopped)",
  },
  { what: "a race", trace: () => shipped("early-answer"), step: 8, reason: "needs exact timing" },
])("$what cannot be staged", ({ trace, step, reason }) => {
  expect(createPlan(trace())).toMatchObject({
    answer: "cannot-be-staged",
    step,
    reason: expect.stringContaining(reason),
  })
})

test("a plan names the brokers by the ids of the trace", () => {
  const write: WrittenStep = ["Produce", { client: 1, partition: "orders-0", acks: "all" }]
  const returns = ["RestartBroker", "RegisterBroker"].map((action): WrittenStep => [action, { broker: 1001 }])
  const kafka = { ...unclean, spareBrokers: 1, brokerIds: [1001, 0, 7] }
  const plan = requirePlan(traceOf(survive, [...fails(1001), write, ...fails(0), ...returns], kafka))
  expect(plan.cluster).toMatchObject({ brokers: 3, brokerIds: [0, 7, 1001] })
  expect(movesIn(plan)).toEqual([
    "- stop broker 7",
    "- create assignment=[[0,1001]] minInsyncReplicas=1 uncleanElection=true",
    "1 kill broker 1001",
    "3 write partition=0 record=1",
    "4 kill broker 0",
    "6 start broker 1001",
  ])
  expect(plan.notes).toEqual([])
})
