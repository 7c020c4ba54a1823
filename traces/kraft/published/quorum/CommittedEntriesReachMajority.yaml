# Violated: If any leader has committed records, a majority has all committed records of at least one leader. Wrong here: half of the servers are a quorum
# The trace has 6 steps.
# See it happen: quorate replay traces/kraft/published/quorum/CommittedEntriesReachMajority.yaml

format: quorate-trace/2
property: CommittedEntriesReachMajority
says: "If any leader has committed records, a majority has all committed records of at least one leader. Wrong here: half of the servers are a quorum"
model: kraft/published/quorum
baseline: defaults-2026
config:
  servers: 2
  quorum: half
found: { by: random, seed: 1, path: "0:0:0", runs: 8, steps: 67, shrunkFrom: 10, shortest: true }
where: { leaders: [ 1 ] }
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
  - action: BecomeLeader # 2
    choice: { server: 1 }
    changes:
      servers.1.state: Candidate → Leader
      servers.1.leader: none → 1
      messages.BeginQuorumRequest 1>2.e2: "absent → {count: 1, message: {mtype: BeginQuorumRequest, mepoch: 2, msource: 1…"
  - action: HandleBeginQuorumRequest # 3
    choice: { server: 2, from: 1, nth: 1 }
    changes:
      servers.2.currentEpoch: 1 → 2
      servers.2.state: Unattached → Follower
      servers.2.leader: none → 1
      messages.BeginQuorumRequest 1>2.e2.count: 1 → 0
      messages.BeginQuorumResponse 2>1.e2 Ok: "absent → {count: 1, message: {mtype: BeginQuorumResponse, msource: 2, mdest: 1…"
  - action: ClientRequest # 4
    choice: { server: 1, value: v1 }
    changes:
      servers.1.log: "[] → [{epoch: 2, value: v1}]"
      acked.v1: none → false
  - action: SendFetchRequest # 5
    choice: { server: 2 }
    changes:
      servers.2.pendingFetch: "none → {mtype: FetchRequest, mepoch: 2, mfetchOffset: 0, mlastFetchedEpoch: …"
      messages.FetchRequest 2>1.e2 after 0:0: "absent → {count: 1, message: {mtype: FetchRequest, mepoch: 2, mfetchOffset: 0,…"
  - action: AcceptFetchRequest # 6
    choice: { server: 1, from: 2, nth: 1 }
    changes:
      servers.1.highWatermark: 0 → 1
      messages.FetchResponse 1>2.e2 Ok 2:v1 leader 1 committed 1 for e2 after 0:0: "absent → {count: 1, message: {mtype: FetchResponse, mepoch: 2, mleader: 1, mhw…"
      messages.FetchRequest 2>1.e2 after 0:0.count: 1 → 0
      acked.v1: false → true
