import { readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { parse } from "yaml"
import { type Model, propertiesNamed, retrace, type Step } from "../../src/engine/index.ts"
import { withAllowedLosses } from "../../src/formats/spec/allowed-losses.ts"
import type { Rules } from "../../src/model/rules.ts"
import type { ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { run } from "../../test/helpers/clusters/zookeeper.ts"
import { scenarioOf } from "../../test/helpers/properties/exemption-mutants.ts"
import { hasForked } from "../zookeeper/committed.ts"

/** Late notifications can lead a server to a leader whose followers have left. The election in one step leaves them out. */
function withLateNotifications(model: Model<object>): Model<object> {
  const guard = ({ peers }: ZooKeeperState, { leader, learner }: { leader: number; learner: number }) =>
    peers[leader]?.state === "leading" && peers[learner]?.state === "looking"
  const actions = model.actions.map((action) => (action.name === "FindLeader" ? { ...action, guard } : action))
  return { ...model, actions } as Model<object>
}

function buildScenario(...given: Parameters<typeof scenarioOf>) {
  const scenario = scenarioOf(...given)
  return { ...scenario, model: withLateNotifications(scenario.model) }
}

test.each([
  ["a rival that proposes the same epoch does not make up for the lost disk of its leader", "contested-epoch"],
  ["a holder of a write with an old current epoch does not make up for a lost disk", "forgotten-epoch"],
])("%s", (_, name) => {
  const trace = parse(readFileSync(join(packageRoot, `test/helpers/properties/${name}.yaml`), "utf8"))
  const names = [trace.property, "acknowledged-writes-are-durable"]
  const { system, model, properties, allowedLosses } = buildScenario(trace, { properties: names })
  const strict = propertiesNamed(properties, names)
  expect(retrace(model, strict, trace)?.steps.at(-1)).toMatchObject(trace.steps.at(-1))
  const exempted = withAllowedLosses(system, model, strict, allowedLosses)
  for (const property of names) expect(retrace(model, exempted, { ...trace, property })).toBeUndefined()
})

// Steps for five servers, of which server 5 leads epoch 1.
const at = (server: number, ...actions: string[]): Step[] => actions.map((action) => ({ action, choice: { server } }))
const between = (leader: number, learner: number, action: string): Step => ({ action, choice: { leader, learner } })
const leave = (...servers: number[]) => servers.flatMap((server) => at(server, "LearnerTimesOut"))
const connect = (leader: number, id: number) => [
  ...at(id, "ConnectToLeader"),
  between(leader, id, "HandleFollowerInfo"),
]
const accept = (leader: number, id: number) => [
  between(leader, id, "FindLeader"),
  ...connect(leader, id),
  ...at(id, "HandleLeaderInfo"),
]
const promise = (leader: number, id: number) => [...accept(leader, id), between(leader, id, "HandleAckEpoch")]
const synchronise = (leader: number, ...learners: number[]) =>
  learners.flatMap((id) => [
    between(leader, id, "SynchroniseLearner"),
    ...at(id, "HandleHistory", "HandleNewLeader"),
    between(leader, id, "HandleAck"),
  ])
const propose = (leader: number): Step[] => [
  { action: "ElectZooKeeperLeader", choice: { leader, voters: [1, 2, leader] } },
  ...connect(leader, 1),
  ...connect(leader, 2),
  ...leave(1, 2),
]
const acknowledge = (id: number) => [...at(id, "HandleProposal"), between(5, id, "HandleAck")]
const loseDisk = at(1, "CrashServer", "RestartServerWithoutDisk")
const restartOldLeader = at(5, "CrashServer", "RestartServer")
const splitBrain = "no-split-brain-in-zookeeper"

function judge(property: string, parts: readonly Step[][], rules: Rules = {}, settings: object = {}) {
  const config = {
    servers: 5,
    clients: 0,
    zookeeper: {
      grain: "zab",
      election: "oracle",
      electors: "anyQuorum",
      newLeaderSteps: "atOnce",
      snapshotTransfer: "atOnce",
      ...settings,
    },
    budgets: { serverCrashes: 3, serverDiskLosses: 1, timeouts: 12, transactions: 1 },
  }
  const { model, properties } = buildScenario({ model: "zookeeper", config, rules }, { properties: [property] })
  const steps = parts.flat()
  const end = run(model, model.initial, ...steps.map(({ action, choice }) => [action, choice] as const))
  return {
    isViolated: retrace(model, propertiesNamed(properties, [property]), { property, steps }) !== undefined,
    isExempt: hasForked(end as ZooKeeperState),
  }
}

describe("of five servers, 3 and 4 both propose epoch 2, and server 1 follows 3 until it loses its disk", () => {
  const contest = [...leave(1, 2, 3, 4), ...propose(4), ...propose(3)]
  const firstLeader = [contest, promise(3, 1), promise(4, 2), loseDisk, promise(4, 1), synchronise(4, 1, 2)]

  test("the first leader of the epoch exempts nothing", () => {
    expect(judge(splitBrain, firstLeader)).toEqual({ isViolated: false, isExempt: false })
  })

  test("a second one that counts the forgotten promise is exempt", () => {
    const second = [restartOldLeader, promise(3, 5), leave(1), promise(3, 1), synchronise(3, 1, 5)]
    expect(judge(splitBrain, [...firstLeader, ...second])).toEqual({ isViolated: true, isExempt: true })
  })

  test("a second one is not exempt if no server has promised twice", () => {
    const rules: Rules = { zabElectionQuorum: ({ candidate, votes }) => votes.length >= (candidate === 3 ? 2 : 3) }
    const first = [contest, accept(3, 1), restartOldLeader, promise(4, 2), promise(4, 5), synchronise(4, 2, 5)]
    const second = [loseDisk, promise(3, 1), synchronise(3, 1)]
    expect(judge(splitBrain, [...first, ...second], rules)).toEqual({ isViolated: true, isExempt: false })
  })

  test("a write that server 1 then helps the old leader to commit is exempt", () => {
    const write = [{ action: "ProposeWrite", choice: { leader: 5 } }, ...acknowledge(4)]
    const history = [
      between(5, 1, "SynchroniseLearner"),
      ...at(1, "HandleHistory", "HandleProposal", "HandleNewLeader"),
    ]
    const ack = between(5, 1, "HandleAck")
    const commit = [promise(5, 1), history, [ack, ...at(1, "HandleUpToDate"), ack, ack]]
    const lead = [leave(1), promise(3, 1), synchronise(3, 1, 2)]
    const lastPromise = [between(3, 2, "HandleAckEpoch")]
    const parts = [write, contest, promise(3, 1), accept(3, 2), loseDisk, ...commit, lastPromise, ...lead]
    expect(judge("acknowledged-writes-survive", parts)).toEqual({ isViolated: true, isExempt: true })
  })
})

describe("of five servers, one loses its disk, and a majority still remembers its epoch", () => {
  const survive = "acknowledged-writes-survive"
  const exempt = { isViolated: true, isExempt: true }
  const harmless = { isViolated: false, isExempt: false }
  const write = [{ action: "ProposeWrite", choice: { leader: 5 } }]
  const elect = (leader: number, ...others: number[]): Step[] => [
    { action: "ElectZooKeeperLeader", choice: { leader, voters: [leader, ...others].sort() } },
    ...others.flatMap((id) => connect(leader, id)),
  ]
  const answer = (leader: number, ...learners: number[]) =>
    learners.flatMap((id) => [...at(id, "HandleLeaderInfo"), between(leader, id, "HandleAckEpoch")])
  const ack = between(5, 1, "HandleAck")
  const commitWithNewDisk = [
    ...promise(5, 1),
    between(5, 1, "SynchroniseLearner"),
    ...at(1, "HandleHistory", "HandleProposal", "HandleNewLeader"),
    ack,
    ...at(1, "HandleUpToDate"),
    ack,
    ack,
  ]

  // Server 4 acknowledges a write, and accepts epoch 2 from server 3. Server 3 has the promise of 1, and that of 2 is on its way.
  const promised = [
    write,
    acknowledge(4),
    leave(1, 2, 3, 4),
    elect(3, 1, 2),
    answer(3, 1),
    accept(3, 4),
    at(2, "HandleLeaderInfo"),
  ]
  const begin = [between(3, 2, "HandleAckEpoch")]

  test("it commits a write that the leader with its promise lacks: exempt only once that leader begins", () => {
    const committed = [...promised, loseDisk, commitWithNewDisk]
    expect(judge(survive, committed)).toEqual(harmless)
    expect(judge(survive, [...committed, begin])).toEqual(exempt)
  })

  test("that leader has begun before: exempt only once the write is committed", () => {
    const begun = [...promised, begin, loseDisk]
    expect(judge(survive, begun)).toEqual(harmless)
    expect(judge(survive, [...begun, commitWithNewDisk, leave(1), promise(3, 1), synchronise(3, 1, 2)])).toEqual(exempt)
  })

  test("a commit on less than a majority is not exempt", () => {
    const rules: Rules = { zabCommitQuorum: ({ acks }) => acks.length >= 2 }
    const begun = [write, leave(1, 2, 3, 4), elect(3, 1, 2), answer(3, 1, 2), accept(3, 4), loseDisk]
    const serves = [leave(1), promise(3, 1), synchronise(3, 1, 2)]
    expect(judge(survive, [...begun, commitWithNewDisk, ...serves], rules)).toEqual({
      isViolated: true,
      isExempt: false,
    })
  })

  // Server 3 serves epoch 2 with servers 1 and 2, without the write that only server 5 has. Server 4 has accepted that epoch.
  const discarded = [write, leave(1, 2, 3, 4), elect(3, 1, 2), answer(3, 1, 2), synchronise(3, 1, 2), accept(3, 4)]
  const oldLeaderReturns = [loseDisk, leave(4), restartOldLeader, elect(5, 1, 4), answer(5, 1, 4), synchronise(5, 1, 4)]

  test("it elects a leader that brings back a discarded write: exempt only if there is such a write", () => {
    expect(judge(survive, [...discarded, ...oldLeaderReturns])).toEqual(exempt)
    expect(judge(survive, [...discarded.slice(1), ...oldLeaderReturns])).toEqual(harmless)
  })

  test("it elects a leader that outranks another holder of a committed write: exempt only once that leader begins", () => {
    const rival = [
      write,
      acknowledge(4),
      leave(1, 2, 3, 4),
      elect(3, 1, 2),
      answer(3, 1, 2),
      leave(1, 2),
      restartOldLeader,
    ]
    const committed = [elect(5, 1, 2), answer(5, 1, 2), synchronise(5, 1, 2), accept(5, 4), loseDisk]
    const rivalReturns = [leave(4), at(3, "CrashServer", "RestartServer"), elect(3, 1, 4), answer(3, 1, 4)]
    expect(judge(survive, [...rival, ...committed])).toEqual(harmless)
    expect(judge(survive, [...rival, ...committed, ...rivalReturns])).toEqual(exempt)
  })

  test("a new leader counts its acknowledgement, and so commits its history on two disks", () => {
    const lead = [write, leave(1, 2, 3, 4), restartOldLeader, elect(5, 1, 2), answer(5, 1, 2), accept(5, 3)]
    expect(judge(survive, [...lead, synchronise(5, 1), loseDisk, synchronise(5, 2)])).toEqual(exempt)
  })

  test("a leader that a wrong order of votes elects over a holder of the write is not exempt", () => {
    const rules: Rules = { zabVote: ({ received, current }) => received.leader > current.leader }
    const committed = [write, acknowledge(2), acknowledge(3), loseDisk, leave(2, 4)]
    const elected = [{ action: "ElectZooKeeperLeader", choice: { leader: 4, voters: [1, 2, 4] } }]
    const verdict = judge(survive, [...committed, elected], rules, { election: "oracleWithEpoch" })
    expect(verdict).toEqual({ isViolated: true, isExempt: false })
  })

  test("without a lost disk, a leader that gets its last promise after its successor serves may lack a write", () => {
    const waiting = [write, leave(1, 2, 3, 4), elect(3, 1, 2), answer(3, 1), leave(1), restartOldLeader]
    const replaced = [elect(5, 1, 4), answer(5, 1, 4), synchronise(5, 1, 4), answer(3, 2)]
    expect(judge(survive, [...waiting, ...replaced])).toEqual(harmless)
  })
})
