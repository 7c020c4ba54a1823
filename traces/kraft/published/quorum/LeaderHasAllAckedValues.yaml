# Violated: A leader in the latest epoch has every value that was acknowledged. Wrong here: servers also vote for candidates that lack records
# The trace has 16 steps.
# See it happen: quorate replay traces/kraft/published/quorum/LeaderHasAllAckedValues.yaml

format: quorate-trace/2
property: LeaderHasAllAckedValues
says: "A leader in the latest epoch has every value that was acknowledged. Wrong here: servers also vote for candidates that lack records"
model: kraft/published/quorum
baseline: defaults-2026
config:
  maxElections: 2
  votes: anyLog
found: { by: random, seed: 1, path: "113:0:0", runs: 546, steps: 14876, shrunkFrom: 21, searchedTo: 12 }
where: { leader: 3, value: v1 }
steps:
  - action: RequestVote # 1
    choice: { server: 2 }
    changes:
      servers.2.currentEpoch: 1 → 2
      servers.2.state: Unattached → Candidate
      servers.2.votedFor: none → 2
      servers.2.votesGranted: "[] → [2]"
      messages.{RequestVoteRequest 2>1,RequestVoteRequest 2>3}.e2 log 0:0: "absent → {count: 1, message: {mtype: RequestVoteRequest, mepoch: 2, mlastLogEp…"
      electionCtr: 0 → 1
  - action: HandleRequestVoteRequest # 2
    choice: { server: 1, from: 2, nth: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      servers.1.state: Unattached → Voted
      servers.1.votedFor: none → 2
      messages.RequestVoteResponse 1>2.e2 yes no leader: "absent → {count: 1, message: {mtype: RequestVoteResponse, msource: 1, mdest: 2…"
      messages.RequestVoteRequest 2>1.e2 log 0:0.count: 1 → 0
  - action: HandleRequestVoteResponse # 3
    choice: { server: 2, from: 1, nth: 1 }
    changes:
      servers.2.votesGranted: "[2] → [1, 2]"
      messages.RequestVoteResponse 1>2.e2 yes no leader.count: 1 → 0
  - action: BecomeLeader # 4
    choice: { server: 2 }
    changes:
      servers.2.state: Candidate → Leader
      servers.2.leader: none → 2
      messages.{BeginQuorumRequest 2>1,BeginQuorumRequest 2>3}.e2: "absent → {count: 1, message: {mtype: BeginQuorumRequest, mepoch: 2, msource: 2…"
  - action: HandleBeginQuorumRequest # 5
    choice: { server: 1, from: 2, nth: 1 }
    changes:
      servers.1.state: Voted → Follower
      servers.1.leader: none → 2
      messages.BeginQuorumResponse 1>2.e2 Ok: "absent → {count: 1, message: {mtype: BeginQuorumResponse, msource: 1, mdest: 2…"
      messages.BeginQuorumRequest 2>1.e2.count: 1 → 0
  - action: ClientRequest # 6
    choice: { server: 2, value: v1 }
    changes:
      servers.2.log: "[] → [{epoch: 2, value: v1}]"
      acked.v1: none → false
  - action: HandleBeginQuorumRequest # 7
    choice: { server: 3, from: 2, nth: 1 }
    changes:
      servers.3.currentEpoch: 1 → 2
      servers.3.state: Unattached → Follower
      servers.3.leader: none → 2
      messages.BeginQuorumRequest 2>3.e2.count: 1 → 0
      messages.BeginQuorumResponse 3>2.e2 Ok: "absent → {count: 1, message: {mtype: BeginQuorumResponse, msource: 3, mdest: 2…"
  - action: SendFetchRequest # 8
    choice: { server: 1 }
    changes:
      servers.1.pendingFetch: "none → {mtype: FetchRequest, mepoch: 2, mfetchOffset: 0, mlastFetchedEpoch: …"
      messages.FetchRequest 1>2.e2 after 0:0: "absent → {count: 1, message: {mtype: FetchRequest, mepoch: 2, mfetchOffset: 0,…"
  - action: AcceptFetchRequest # 9
    choice: { server: 2, from: 1, nth: 1 }
    changes:
      messages.FetchRequest 1>2.e2 after 0:0.count: 1 → 0
      messages.FetchResponse 2>1.e2 Ok 2:v1 leader 2 committed 0 for e2 after 0:0: "absent → {count: 1, message: {mtype: FetchResponse, mepoch: 2, mleader: 2, mhw…"
  - action: HandleSuccessFetchResponse # 10
    choice: { server: 1, from: 2, nth: 1 }
    changes:
      servers.1.pendingFetch: "{mtype: FetchRequest, mepoch: 2, mfetchOffset: 0, mlastFetchedEpoch: … → none"
      servers.1.log: "[] → [{epoch: 2, value: v1}]"
      messages.FetchResponse 2>1.e2 Ok 2:v1 leader 2 committed 0 for e2 after 0:0.count: 1 → 0
  - action: RequestVote # 11
    choice: { server: 3 }
    changes:
      servers.3.currentEpoch: 2 → 3
      servers.3.state: Follower → Candidate
      servers.3.votedFor: none → 3
      servers.3.leader: 2 → none
      servers.3.votesGranted: "[] → [3]"
      messages.{RequestVoteRequest 3>1,RequestVoteRequest 3>2}.e3 log 0:0: "absent → {count: 1, message: {mtype: RequestVoteRequest, mepoch: 3, mlastLogEp…"
      electionCtr: 1 → 2
  - action: SendFetchRequest # 12
    choice: { server: 1 }
    changes:
      servers.1.pendingFetch: "none → {mtype: FetchRequest, mepoch: 2, mfetchOffset: 1, mlastFetchedEpoch: …"
      messages.FetchRequest 1>2.e2 after 2:1: "absent → {count: 1, message: {mtype: FetchRequest, mepoch: 2, mfetchOffset: 1,…"
  - action: AcceptFetchRequest # 13
    choice: { server: 2, from: 1, nth: 1 }
    changes:
      servers.2.endOffset.1: 0 → 1
      servers.2.highWatermark: 0 → 1
      messages.FetchRequest 1>2.e2 after 2:1.count: 1 → 0
      messages.FetchResponse 2>1.e2 Ok leader 2 committed 1 for e2 after 2:1: "absent → {count: 1, message: {mtype: FetchResponse, mepoch: 2, mleader: 2, mhw…"
      acked.v1: false → true
  - action: HandleRequestVoteRequest # 14
    choice: { server: 1, from: 3, nth: 1 }
    changes:
      servers.1.currentEpoch: 2 → 3
      servers.1.state: Follower → Voted
      servers.1.votedFor: 2 → 3
      servers.1.leader: 2 → none
      servers.1.pendingFetch: "{mtype: FetchRequest, mepoch: 2, mfetchOffset: 1, mlastFetchedEpoch: … → none"
      messages.RequestVoteResponse 1>3.e3 yes no leader: "absent → {count: 1, message: {mtype: RequestVoteResponse, msource: 1, mdest: 3…"
      messages.RequestVoteRequest 3>1.e3 log 0:0.count: 1 → 0
  - action: HandleRequestVoteResponse # 15
    choice: { server: 3, from: 1, nth: 1 }
    changes:
      servers.3.votesGranted: "[3] → [1, 3]"
      messages.RequestVoteResponse 1>3.e3 yes no leader.count: 1 → 0
  - action: BecomeLeader # 16
    choice: { server: 3 }
    changes:
      servers.3.state: Candidate → Leader
      servers.3.leader: none → 3
      messages.{BeginQuorumRequest 3>1,BeginQuorumRequest 3>2}.e3: "absent → {count: 1, message: {mtype: BeginQuorumRequest, mepoch: 3, msource: 3…"
