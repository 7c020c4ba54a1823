# Violated: Two servers in the same epoch never know different leaders. Wrong here: half of the servers are a quorum
# The trace has 4 steps.
# See it happen: quorate replay traces/kraft/published/quorum/NeverTwoLeadersInSameEpoch.yaml

format: quorate-trace/2
property: NeverTwoLeadersInSameEpoch
says: "Two servers in the same epoch never know different leaders. Wrong here: half of the servers are a quorum"
model: kraft/published/quorum
baseline: defaults-2026
config:
  servers: 2
  values: 0
  maxElections: 2
  quorum: half
found: { by: random, seed: 1, path: "8:0:0", runs: 49, steps: 561, shrunkFrom: 4, shortest: true }
where: { epoch: 2, leaders: [ 1, 2 ] }
steps:
  - action: RequestVote # 1
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      servers.1.state: Unattached → Candidate
      servers.1.votedFor: none → 1
      servers.1.votesGranted: "[] → [1]"
      messages.RequestVoteRequest 1>2.e2 log 0:0: "absent → {count: 1, message: {mtype: RequestVoteRequest, mepoch: 2, mlastLogEp…"
      electionCtr: 0 → 1
  - action: RequestVote # 2
    choice: { server: 2 }
    changes:
      servers.2.currentEpoch: 1 → 2
      servers.2.state: Unattached → Candidate
      servers.2.votedFor: none → 2
      servers.2.votesGranted: "[] → [2]"
      messages.RequestVoteRequest 2>1.e2 log 0:0: "absent → {count: 1, message: {mtype: RequestVoteRequest, mepoch: 2, mlastLogEp…"
      electionCtr: 1 → 2
  - action: BecomeLeader # 3
    choice: { server: 1 }
    changes:
      servers.1.state: Candidate → Leader
      servers.1.leader: none → 1
      messages.BeginQuorumRequest 1>2.e2: "absent → {count: 1, message: {mtype: BeginQuorumRequest, mepoch: 2, msource: 1…"
  - action: BecomeLeader # 4
    choice: { server: 2 }
    changes:
      servers.2.state: Candidate → Leader
      servers.2.leader: none → 2
      messages.BeginQuorumRequest 2>1.e2: "absent → {count: 1, message: {mtype: BeginQuorumRequest, mepoch: 2, msource: 2…"
