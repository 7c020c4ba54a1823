import { describe, expect, test } from "vitest"
import { goOn, threeReplicas } from "../../../../test/drivers/kraft.ts"
import { canRun, run } from "../../../../test/drivers/zookeeper.ts"
import { heal } from "../../../engine/healing.ts"
import type { KraftCluster } from "../state.ts"
import type { Voter } from "./voters.ts"

const quorum = (budgets: object, kraft: object = {}, start = "settled") =>
  threeReplicas({ ...budgets }, { kraft: { grain: "raft", ...kraft }, start })
const isrOf = ({ metadataLog }: KraftCluster) =>
  metadataLog.versions.at(-1)?.metadata.partitions["orders-0"]?.isr.toSorted()

test("three controllers elect one, and it becomes active", () => {
  const { initial } = quorum({})
  expect(initial.controller).toMatchObject({ isActive: true, epoch: 1 })
  expect(
    Object.values(initial.quorum)
      .map(({ role }) => role)
      .sort(),
  ).toEqual(["follower", "follower", "leader"])
  expect(isrOf(initial)).toEqual([1, 2, 3])
})

describe("when the active controller crashes", () => {
  const model = quorum({ controllerCrashes: 2, sessionExpiries: 1 })
  const first = model.initial.controller.voter as number
  const others = [1, 2, 3].filter((id) => id !== first)

  test("another one takes over", () => {
    const after = goOn(model, run(model, model.initial, ["CrashController", { voter: first }]))
    expect(others).toContain(after.controller.voter)
    expect(after.controller).toMatchObject({ isActive: true, epoch: 2 })
  })

  test("metadata that only it has is lost", () => {
    const asked = run(model, model.initial, ["ExpireSession", { broker: 1 }], ["CrashController", { voter: first }])
    expect(isrOf(asked)).toEqual([2, 3])
    const after = heal(model, asked, 3_000).state
    expect(isrOf(after)).toEqual([1, 2, 3])
    expect(after.quorum[first]).toMatchObject({ role: "follower", leader: after.controller.voter })
  })

  test("and another one too, nothing is decided until a majority is back", () => {
    const down = run(model, model.initial, ...others.map((voter) => ["CrashController", { voter }] as const))
    const alone = goOn(model, down)
    expect(alone.controller.isActive).toBe(false)
    expect(model.actions.find(({ name }) => name === "ExpireSession")?.guard(alone, { broker: 1 })).toBe(false)
    expect(heal(model, alone, 3_000).state.controller.isActive).toBe(true)
  })
})

test("a follower refuses a pre-vote for the sake of its leader, until that one says that it resigns", () => {
  const model = quorum({ controllerStops: 1, controllerCrashes: 1 }, { preVoteAfterResignation: "granted" })
  const asked = (...before: Parameters<typeof run>[2][]) =>
    run(model, model.initial, ...before, ["StandForElection", { voter: 2 }], ["RequestVote", { from: 2, to: 3 }])
  expect(asked(["CrashController", { voter: 1 }], ["RestartController", { voter: 1 }]).quorum[2]?.refusals).toEqual([3])
  expect(asked(["StopLeading", { voter: 1 }]).quorum[2]?.role).toBe("candidate")
})

test("two controllers that have refused each other try again, although the third is down", () => {
  const model = quorum({ controllerCrashes: 1, sessionExpiries: 1 })
  const down = run(
    model,
    model.initial,
    ["ExpireSession", { broker: 1 }],
    ["FetchMetadataLog", { voter: 2, upTo: "newest" }],
    ["CrashController", { voter: 1 }],
    ["StandForElection", { voter: 2 }],
    ["RequestVote", { from: 2, to: 3 }],
    ["StandForElection", { voter: 3 }],
    ["RequestVote", { from: 3, to: 2 }],
  )
  expect(goOn(model, down).controller).toMatchObject({ isActive: true, voter: 2 })
})

test("a late answer has no records for a follower whose log differs", () => {
  const model = quorum(
    { controllerStops: 1, sessionExpiries: 2, electionTimeouts: 1, lateAnswers: 1 },
    { preVoteAfterResignation: "granted" },
  )
  const vote = (from: number, to: number) => ["RequestVote", { from, to }] as const
  const fetch = ["FetchMetadataLog", { voter: 3, upTo: "newest" }] as const
  const led = run(
    model,
    model.initial,
    // Only the first leader has this record.
    ["ExpireSession", { broker: 1 }],
    ["StopLeading", { voter: 1 }],
    ["StandForElection", { voter: 2 }],
    vote(2, 3),
    vote(2, 3),
    ["AnnounceLeader", { from: 2, to: 1 }],
    ["AnnounceLeader", { from: 2, to: 3 }],
    fetch,
    fetch,
    ["ExpireSession", { broker: 2 }],
    ["TimeOutEarly", { voter: 3 }],
    vote(3, 1),
    vote(3, 2),
  )
  expect(led.quorum[1]).toMatchObject({ role: "follower", leader: 2, epoch: 2 })
  expect(led.quorum[2]).toMatchObject({ role: "unattached", epoch: 3 })
  expect(canRun(model, led, "AnswerFetchLate", { from: 2, to: 1 })).toBe(false)
})

test("a removed controller that still stands takes its turn with the others", () => {
  const model = quorum({ voterChanges: 1, controllerStops: 1 }, { grain: "voters" })
  const stopped = run(
    model,
    model.initial,
    ["RemoveVoter", { voter: 1 }],
    ["FetchMetadataLog", { voter: 3, upTo: "newest" }],
    ["StopLeading", { voter: 1 }],
    ["LeaveEpoch", { voter: 1 }],
  )
  expect(heal(model, stopped, 3_000).state.controller.isActive).toBe(true)
})

test("the only voter does not resign because nobody fetches from it, except under evenAlone (KAFKA-16144)", () => {
  const resigns = (kraft: object) => {
    const model = quorum({}, { controllers: 1, ...kraft }, "cold")
    const led = run(model, model.initial, ["StandForElection", { voter: 1 }])
    return canRun(model, led, "ResignWithoutMajority", { voter: 1 })
  }
  expect([resigns({}), resigns({ checkQuorum: "evenAlone" })]).toEqual([false, true])
})

test("a controller that does not know yet that it is a voter votes, and does not stand", () => {
  const standing = (observerElection: string) => {
    const model = quorum(
      { voterChanges: 1, electionTimeouts: 2 },
      { grain: "voters", preVote: "off", observerElection },
    )
    const voted = run(
      model,
      model.initial,
      ["AddVoter", { voter: 4 }],
      ["FetchMetadataLog", { voter: 2, upTo: "newest" }],
      ["TimeOutEarly", { voter: 2 }],
      ["RequestVote", { from: 2, to: 4 }],
    )
    expect(voted.quorum[4]).toMatchObject({ role: "unattached", votedFor: 2 })
    return canRun(model, voted, "TimeOutEarly", { voter: 4 })
  }
  expect([standing("waits"), standing("stands")]).toEqual([false, true])
})

/**
 * How a controller in epoch 5 answers another one whose log is as good, and what it is afterwards. The answers are those of
 * Kafka 4.4.0's own Raft client.
 */
const answers: readonly [what: string, voter: Partial<Voter>, preVote: boolean, vote: boolean][] = [
  ["unattached", { role: "unattached" }, true, true],
  ["unattached, and has voted for 2", { role: "unattached", votedFor: 2 }, true, false],
  ["prospective", { role: "prospective", votes: [1] }, true, true],
  ["a candidate", { role: "candidate", votedFor: 1, votes: [1] }, true, false],
  ["a follower that has not fetched yet", { role: "follower", leader: 2 }, true, false],
  ["a follower that has fetched", { role: "follower", leader: 2, hasFetched: true }, false, false],
  ["the leader", { role: "leader", leader: 1 }, false, false],
  ["a leader that has resigned", { role: "resigned", leader: 1 }, true, false],
]

describe.each(answers)("a controller that is %s", (_, voter, preVote, vote) => {
  const model = quorum({}, {}, "cold")
  const voters = model.initial.quorum
  const asked = (role: "prospective" | "candidate", epoch: number, more: Partial<Voter> = {}) => {
    const from = {
      ...voters[3],
      role,
      epoch,
      isEarly: true,
      votes: [3],
      ...(role === "candidate" && { votedFor: 3 }),
    } as Voter
    const to = { ...voters[1], epoch: 5, ...voter, ...more } as Voter
    const state = { ...model.initial, quorum: { ...voters, 1: to, 3: from } }
    return run(model, state, ["RequestVote", { from: 3, to: 1 }]).quorum
  }
  const isGranted = (after: KraftCluster["quorum"]) => after[3]?.refusals.includes(1) === false

  test("answers a pre-vote of its epoch", () => {
    expect(asked("prospective", 5)[3]?.refusals.includes(1)).toBe(!preVote)
    expect(asked("prospective", 5)[1]).toMatchObject({ epoch: 5, role: voter.role })
  })

  test("answers a vote of its epoch", () => {
    const after = asked("candidate", 5)
    expect(isGranted(after)).toBe(vote)
    if (vote) expect(after[1]).toMatchObject({ votedFor: 3 })
  })

  test("moves to a later epoch first, and votes there for a log that is as good", () => {
    expect(asked("candidate", 6)[1]).toMatchObject({ epoch: 6, votedFor: 3 })
    const { metadata } = model.initial.metadataLog.versions[0] as KraftCluster["metadataLog"]["versions"][0]
    const better = {
      log: [
        { offset: 0, epoch: 0, metadata },
        { offset: 1, epoch: 4, metadata },
      ],
    }
    const refused = asked("candidate", 6, better)
    expect(refused[1]).toMatchObject({ epoch: 6, role: "unattached", votedFor: null })
    expect(isGranted(refused)).toBe(false)
  })

  test("tells an earlier epoch of its own", () => {
    expect(asked("candidate", 4)[3]).toMatchObject({ epoch: 5 })
  })
})
