# Violated: No server attempts an illegal role transition. Wrong here: a server that has voted restarts as a follower without a leader, as published
# The trace has 6 steps.
# See it happen: quorate replay traces/kraft/published/quorum/NoIllegalState.yaml

format: quorate-trace/2
property: NoIllegalState
says: "No server attempts an illegal role transition. Wrong here: a server that has voted restarts as a follower without a leader, as published"
model: kraft/published/quorum
baseline: defaults-2026
config:
  servers: 2
  maxRestarts: 1
found: { by: random, seed: 1, path: "5:0:0", runs: 80, steps: 953, shrunkFrom: 6, shortest: true }
where: { server: 1 }
steps:
  - action: RequestVote # 1
    choice: { server: 2 }
    changes:
      servers.2.currentEpoch: 1 → 2
      servers.2.state: Unattached → Candidate
      servers.2.votedFor: none → 2
      servers.2.votesGranted: "[] → [2]"
      messages.RequestVoteRequest 2>1.e2 log 0:0: "absent → {count: 1, message: {mtype: RequestVoteRequest, mepoch: 2, mlastLogEp…"
      electionCtr: 0 → 1
  - action: HandleRequestVoteRequest # 2
    choice: { server: 1, from: 2, nth: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      servers.1.state: Unattached → Voted
      servers.1.votedFor: none → 2
      messages.RequestVoteResponse 1>2.e2 yes no leader: "absent → {count: 1, message: {mtype: RequestVoteResponse, msource: 1, mdest: 2…"
      messages.RequestVoteRequest 2>1.e2 log 0:0.count: 1 → 0
  - action: Restart # 3
    choice: { server: 1 }
    changes:
      servers.1.state: Voted → Follower
      restartCtr: 0 → 1
  - action: HandleRequestVoteResponse # 4
    choice: { server: 2, from: 1, nth: 1 }
    changes:
      servers.2.votesGranted: "[2] → [1, 2]"
      messages.RequestVoteResponse 1>2.e2 yes no leader.count: 1 → 0
  - action: BecomeLeader # 5
    choice: { server: 2 }
    changes:
      servers.2.state: Candidate → Leader
      servers.2.leader: none → 2
      messages.BeginQuorumRequest 2>1.e2: "absent → {count: 1, message: {mtype: BeginQuorumRequest, mepoch: 2, msource: 2…"
  - action: HandleBeginQuorumRequest # 6
    choice: { server: 1, from: 2, nth: 1 }
    changes:
      servers.1.currentEpoch: 2 → 0
      servers.1.state: Follower → IllegalState
      messages.BeginQuorumResponse 1>2.e2 Ok: "absent → {count: 1, message: {mtype: BeginQuorumResponse, msource: 1, mdest: 2…"
      messages.BeginQuorumRequest 2>1.e2.count: 1 → 0
