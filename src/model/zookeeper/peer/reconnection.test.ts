import { expect, test } from "vitest"
import { scripted } from "../../../../test/helpers/clusters/scripted-ensemble.ts"

const budgets = { serverCrashes: 1, timeouts: 3, transactions: 1 }

test("a learner neither reads nor leaves between the steps of NEWLEADER", () => {
  const { take, settle } = scripted({ budgets })
  take("LearnerTimesOut", { server: 1 })
  settle("PrepareForNewLeader")
  take("ProposeWrite", { leader: 3 })
  for (const action of ["HandleProposal", "LearnerTimesOut"])
    expect(() => take(action, { server: 1 })).toThrow("not enabled")
  for (const action of ["PrepareForNewLeader", "HandleProposal", "LearnerTimesOut"]) take(action, { server: 1 })
})

test("a server does not find a leader that only it could give a quorum", () => {
  const { take } = scripted({ budgets })
  for (const server of [1, 2]) take("LearnerTimesOut", { server })
  expect(() => take("FindLeader", { leader: 3, learner: 1 })).toThrow("not enabled")
})

test("a leader still counts the promise of a learner that has connected again", () => {
  const { take, now } = scripted({ servers: 5, zookeeper: { election: "oracle" }, budgets })
  take("CrashServer", { server: 5 })
  for (const server of [1, 2, 3, 4]) take("LearnerLeaves", { server })
  take("ElectZooKeeperLeader", { leader: 4, voters: [1, 2, 3, 4] })
  for (const learner of [1, 2]) {
    take("ConnectToLeader", { server: learner })
    take("HandleFollowerInfo", { leader: 4, learner })
  }
  for (const server of [1, 2]) take("HandleLeaderInfo", { server })
  take("HandleAckEpoch", { leader: 4, learner: 1 })
  take("LearnerTimesOut", { server: 1 })
  take("FindLeader", { leader: 4, learner: 1 })
  take("ConnectToLeader", { server: 1 })
  take("HandleAckEpoch", { leader: 4, learner: 2 })
  expect(now().peers[4]?.phase).toBe("synchronisation")
})
