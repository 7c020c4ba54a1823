# Violated: Two servers have the same records up to the last one that both know to be committed. Wrong here: a leader accepts fetches from positions that its log does not have
# The trace has 15 steps.
# See it happen: quorate replay traces/kraft/published/quorum/NoLogDivergence.yaml

format: quorate-trace/2
property: NoLogDivergence
says: "Two servers have the same records up to the last one that both know to be committed. Wrong here: a leader accepts fetches from positions that its log does not have"
model: kraft/published/quorum
baseline: defaults-2026
config:
  values: 2
  maxElections: 2
  fetchPosition: unchecked
found: { by: random, seed: 1, path: "153:0:0", runs: 654, steps: 21309, shrunkFrom: 24, searchedTo: 11 }
where: { servers: [ 1, 2 ], offset: 1 }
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
    choice: { server: 3, from: 2, nth: 1 }
    changes:
      servers.3.currentEpoch: 1 → 2
      servers.3.state: Unattached → Voted
      servers.3.votedFor: none → 2
      messages.RequestVoteRequest 2>3.e2 log 0:0.count: 1 → 0
      messages.RequestVoteResponse 3>2.e2 yes no leader: "absent → {count: 1, message: {mtype: RequestVoteResponse, msource: 3, mdest: 2…"
  - action: HandleRequestVoteResponse # 3
    choice: { server: 2, from: 3, nth: 1 }
    changes:
      servers.2.votesGranted: "[2] → [2, 3]"
      messages.RequestVoteResponse 3>2.e2 yes no leader.count: 1 → 0
  - action: BecomeLeader # 4
    choice: { server: 2 }
    changes:
      servers.2.state: Candidate → Leader
      servers.2.leader: none → 2
      messages.{BeginQuorumRequest 2>1,BeginQuorumRequest 2>3}.e2: "absent → {count: 1, message: {mtype: BeginQuorumRequest, mepoch: 2, msource: 2…"
  - action: ClientRequest # 5
    choice: { server: 2, value: v1 }
    changes:
      servers.2.log: "[] → [{epoch: 2, value: v1}]"
      acked.v1: none → false
  - action: HandleBeginQuorumRequest # 6
    choice: { server: 1, from: 2, nth: 1 }
    changes:
      servers.1.currentEpoch: 1 → 2
      servers.1.state: Unattached → Follower
      servers.1.leader: none → 2
      messages.BeginQuorumResponse 1>2.e2 Ok: "absent → {count: 1, message: {mtype: BeginQuorumResponse, msource: 1, mdest: 2…"
      messages.BeginQuorumRequest 2>1.e2.count: 1 → 0
  - action: RequestVote # 7
    choice: { server: 1 }
    changes:
      servers.1.currentEpoch: 2 → 3
      servers.1.state: Follower → Candidate
      servers.1.votedFor: none → 1
      servers.1.leader: 2 → none
      servers.1.votesGranted: "[] → [1]"
      messages.{RequestVoteRequest 1>2,RequestVoteRequest 1>3}.e3 log 0:0: "absent → {count: 1, message: {mtype: RequestVoteRequest, mepoch: 3, mlastLogEp…"
      electionCtr: 1 → 2
  - action: HandleRequestVoteRequest # 8
    choice: { server: 3, from: 1, nth: 1 }
    changes:
      servers.3.currentEpoch: 2 → 3
      servers.3.votedFor: 2 → 1
      messages.RequestVoteRequest 1>3.e3 log 0:0.count: 1 → 0
      messages.RequestVoteResponse 3>1.e3 yes no leader: "absent → {count: 1, message: {mtype: RequestVoteResponse, msource: 3, mdest: 1…"
  - action: HandleRequestVoteResponse # 9
    choice: { server: 1, from: 3, nth: 1 }
    changes:
      servers.1.votesGranted: "[1] → [1, 3]"
      messages.RequestVoteResponse 3>1.e3 yes no leader.count: 1 → 0
  - action: BecomeLeader # 10
    choice: { server: 1 }
    changes:
      servers.1.state: Candidate → Leader
      servers.1.leader: none → 1
      messages.{BeginQuorumRequest 1>2,BeginQuorumRequest 1>3}.e3: "absent → {count: 1, message: {mtype: BeginQuorumRequest, mepoch: 3, msource: 1…"
  - action: ClientRequest # 11
    choice: { server: 1, value: v2 }
    changes:
      servers.1.log: "[] → [{epoch: 3, value: v2}]"
      acked.v2: none → false
  - action: HandleBeginQuorumRequest # 12
    choice: { server: 2, from: 1, nth: 1 }
    changes:
      servers.2.currentEpoch: 2 → 3
      servers.2.state: Leader → Follower
      servers.2.leader: 2 → 1
      messages.BeginQuorumRequest 1>2.e3.count: 1 → 0
      messages.BeginQuorumResponse 2>1.e3 Ok: "absent → {count: 1, message: {mtype: BeginQuorumResponse, msource: 2, mdest: 1…"
  - action: SendFetchRequest # 13
    choice: { server: 2 }
    changes:
      servers.2.pendingFetch: "none → {mtype: FetchRequest, mepoch: 3, mfetchOffset: 1, mlastFetchedEpoch: …"
      messages.FetchRequest 2>1.e3 after 2:1: "absent → {count: 1, message: {mtype: FetchRequest, mepoch: 3, mfetchOffset: 1,…"
  - action: AcceptFetchRequest # 14
    choice: { server: 1, from: 2, nth: 1 }
    changes:
      servers.1.endOffset.2: 0 → 1
      servers.1.highWatermark: 0 → 1
      messages.FetchResponse 1>2.e3 Ok leader 1 committed 1 for e3 after 2:1: "absent → {count: 1, message: {mtype: FetchResponse, mepoch: 3, mleader: 1, mhw…"
      messages.FetchRequest 2>1.e3 after 2:1.count: 1 → 0
      acked.v2: false → true
  - action: HandleSuccessFetchResponse # 15
    choice: { server: 2, from: 1, nth: 1 }
    changes:
      servers.2.pendingFetch: "{mtype: FetchRequest, mepoch: 3, mfetchOffset: 1, mlastFetchedEpoch: … → none"
      servers.2.highWatermark: 0 → 1
      messages.FetchResponse 1>2.e3 Ok leader 1 committed 1 for e3 after 2:1.count: 1 → 0
