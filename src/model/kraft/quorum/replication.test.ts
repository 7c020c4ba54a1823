import { expect, test } from "vitest"
import { withVoters } from "../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"

test("a late answer has no records for a follower whose log differs", () => {
  const model = withVoters(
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
