import { describe, expect, test } from "vitest"
import { withVoters } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { KraftCluster } from "../state.ts"
import type { Voter } from "./voters.ts"

test("a follower refuses a pre-vote for the sake of its leader, until that one says that it resigns", () => {
  const model = withVoters({ controllerStops: 1, controllerCrashes: 1 }, { preVoteAfterResignation: "granted" })
  const asked = (...before: Parameters<typeof run>[2][]) =>
    run(model, model.initial, ...before, ["StandForElection", { voter: 2 }], ["RequestVote", { from: 2, to: 3 }])
  expect(asked(["CrashController", { voter: 1 }], ["RestartController", { voter: 1 }]).quorum[2]?.refusals).toEqual([3])
  expect(asked(["StopLeading", { voter: 1 }]).quorum[2]?.role).toBe("candidate")
})

/**
 * How a controller in epoch 5 responds to another one whose log is as good, and what it is afterwards. The responses are those of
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
  const model = withVoters({}, {}, "cold")
  const voters = model.initial.quorum
  const asked = (role: "prospective" | "candidate", epoch: number, more: Partial<Voter> = {}) => {
    const from = {
      ...voters[3],
      role,
      epoch,
      isEarly: true,
      votes: [3],
      // A response that names a new leader would end the election.
      ...(role === "candidate" ? { votedFor: 3 } : { leader: voter.leader ?? null }),
    } as Voter
    const to = { ...voters[1], epoch: 5, ...voter, ...more } as Voter
    const state = { ...model.initial, quorum: { ...voters, 1: to, 3: from } }
    return run(model, state, ["RequestVote", { from: 3, to: 1 }]).quorum
  }
  const isGranted = (after: KraftCluster["quorum"]) => after[3]?.role === "leader"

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
